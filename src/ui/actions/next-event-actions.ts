import { isServer } from '../../core/server/links'
import type { NextEvent } from '../../core/world/next-events'
import type { World } from '../../core/world/world'
import { offerOf, offersOf, type Action, type Offer } from './action'
import { messageActions } from './message-actions'
import { serverActions } from './server-actions'

/** What the user can do with a timer, a write or a client's retry in the debugger's list of next events. */
export const nextEventActions = {
  timeOut: letHappen('Time out'),
  completeWrite: letHappen('Complete'),
  dropWrite: {
    label: 'Drop',
    hint: ({ peer }) => `Crashes ${peer} before its write completes`,
    requests: ({ peer }) => (isServer(peer) ? [{ type: 'crash', server: peer, fault: null }] : []),
  },
  retry: letHappen('Retry'),
} satisfies Readonly<Record<string, Action<NextEvent>>>

/** All that the user can do with one of the next events, while time is paused. The first offer lets it happen. */
export function nextEventOffers(event: NextEvent, world: World): readonly Offer[] {
  const { timeOut, completeWrite, dropWrite, retry } = nextEventActions
  const { kind, flying, peer, request } = event
  const slot = isServer(peer) ? world.servers[peer] : undefined
  switch (kind) {
    case 'message':
      return flying === null
        ? []
        : offersOf(messageActions, { world, id: flying.id, isPaused: true })
    case 'timer':
      return [offerOf(timeOut, event)]
    case 'write':
      return [offerOf(completeWrite, event), offerOf(dropWrite, event)]
    case 'client':
      return [offerOf(retry, event)]
    case 'server': {
      const { freezeOrThaw, crashOrRestart } = serverActions
      const action = request.type === 'thaw' ? freezeOrThaw : crashOrRestart
      return slot === undefined ? [] : [offerOf(action, { world, slot })]
    }
  }
}

function letHappen(label: string): Action<NextEvent> {
  return { label, whyNot: ({ blocked }) => blocked, requests: ({ request }) => [request] }
}
