import { messageName } from '../../core/explain/messages'
import { peerName } from '../../core/explain/words'
import { RequestError } from '../../core/lib/request-error'
import type { InFlight } from '../../core/world/world'
import { findArrival, findSend } from '../../playground/debug/moves/find-message'
import type { Mistake } from '../../playground/debug/debugger'
import { shownBranch } from '../../playground/store/debug-store'
import { select } from '../../playground/store/selection-store'
import type { Stores } from '../parts/stores'
import type { Action } from './action'
import { showPanel } from './page-actions'

export interface EventSubject {
  readonly event: number
  /** Whether the screen shows the moment of this event. */
  readonly isShown: boolean
  /** Whether the event is known to come from a request of the user. */
  readonly isRequested: boolean
}

/** What the user can do with an event of the shown branch. */
export const eventActions = {
  goTo: {
    label: ({ isShown }) => (isShown ? 'Shown now' : 'Go to this event'),
    searchLabel: ({ event }) => `Go to event ${event}`,
    whyNot: ({ isShown }) => (isShown ? 'This event is shown.' : null),
    run: ({ cluster }, { event }) => cluster.goTo(event),
  },
  fork: {
    label: ({ event }) => `Branch at ${event}`,
    run: async ({ cluster }, { event }) => {
      await cluster.goTo(event)
      await cluster.fork()
    },
  },
  replayWithout: {
    label: 'Replay without this event',
    whyNot: ({ isRequested }) => (isRequested ? null : 'You did not cause this event.'),
    run: (page, { event }) => replayWithout(page, event),
  },
} satisfies Readonly<Record<string, Action<EventSubject>>>

/** What the user can do with the mistake at the end of a chain of causes. */
export const mistakeActions = {
  replayMended: {
    label: ({ rule }) => (rule === null ? 'Replay with the disk whole' : 'Replay with the rule on'),
    run: (page, mistake) => replayWithout(page, mistake.from, mistake),
  },
} satisfies Readonly<Record<string, Action<Mistake>>>

async function replayWithout(
  { cluster, viewStore }: Stores,
  event: number,
  mistake?: Mistake,
): Promise<void> {
  await cluster.replayWithout(event, mistake)
  // The list of branches shows the result. The event doesn't exist in the new branch.
  showPanel(viewStore, 'branches')
  viewStore.setState({ selection: null })
}

export interface EventMessageSubject {
  readonly event: number
  readonly flying: InFlight
  /** Whether the panel offers the same action for other messages. */
  readonly hasOthers?: boolean
}

/** What the user can do with a message that an event received or sent. */
export const eventMessageActions = {
  goToSending: {
    label: ({ flying, hasOthers = false }) =>
      hasOthers ? `Go to sending, ${peerName(flying.from)}` : 'Go to sending',
    searchLabel: ({ flying }) =>
      `Go to the sending of ${messageName(flying.message)} from ${peerName(flying.from)}`,
    run: async (page, { event, flying }) => {
      const found = await findSend(page.cluster, flying.id, event - 1)
      if (found === null)
        throw new RequestError('The event that sent it was not found. It may be too old.')
      await goToEvent(page, found.event)
    },
  },
  goToArrival: {
    label: 'Go to arrival',
    searchLabel: ({ flying }) =>
      `Go to the arrival of ${messageName(flying.message)} to ${peerName(flying.to)}`,
    run: async (page, { event, flying }) => {
      const { length } = shownBranch(page.cluster.state())
      const found = await findArrival(page.cluster, flying.id, event + 1, length)
      if (found === null) throw new RequestError('The arrival was not found.')
      await goToEvent(page, found.event)
    },
  },
} satisfies Readonly<Record<string, Action<EventMessageSubject>>>

/** Goes to an event and selects it, so that the whole screen shows it. */
export async function goToEvent({ cluster, viewStore }: Stores, event: number): Promise<void> {
  await cluster.goTo(event)
  select(viewStore, { type: 'event', event })
}
