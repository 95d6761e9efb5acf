import { boardActions } from './board-actions'
import { clusterActions, lossActions } from './cluster-actions'
import { branchActions, breakpointActions, debuggerActions, hitActions } from './debugger-actions'
import { entryActions } from './entry-actions'
import { eventActions, eventMessageActions } from './event-actions'
import { diskActions, faultActions } from './fault-actions'
import { linkActions } from './link-actions'
import { messageActions } from './message-actions'
import { nextEventActions } from './next-event-actions'
import { pageActions } from './page-actions'
import { serverActions } from './server-actions'
import { timeActions } from './time-actions'
import { toolActions } from './tool-actions'

/**
 * The table of everything that the user can do, grouped by what it is done to. Keys, the search, the help, menus and
 * panels all read it, so they agree on what an action is called, when it applies and what it does.
 *
 * A menu for a server is this:
 *
 *     const { perform } = usePerform('notice')
 *     offersOf(serverActions, { world, slot }).map((offer) => <ActionButton offer={offer} perform={perform} />)
 *
 * A control imports only the group that it shows, so that its page doesn't download the others.
 */
export const actions = {
  time: timeActions,
  server: serverActions,
  link: linkActions,
  message: messageActions,
  nextEvent: nextEventActions,
  event: eventActions,
  eventMessage: eventMessageActions,
  entry: entryActions,
  disk: diskActions,
  fault: faultActions,
  debugger: debuggerActions,
  breakpoint: breakpointActions,
  hit: hitActions,
  branch: branchActions,
  cluster: clusterActions,
  loss: lossActions,
  tool: toolActions,
  board: boardActions,
  page: pageActions,
}
