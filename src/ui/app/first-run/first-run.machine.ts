import { assign, setup } from 'xstate'

import type { ServerId } from '../../../core/raft/index'

export type FirstRunEvent =
  | { readonly type: 'world'; readonly leader: ServerId | null }
  | { readonly type: 'crash' | 'renewed' | 'end' }

interface Leaders {
  readonly leader: ServerId | null
  /** The leader that the visitor has crashed. */
  readonly crashed: ServerId | null
}

interface Sighting {
  readonly context: Leaders
  readonly event: { readonly leader: ServerId | null }
}

const hasLeader = ({ event }: Sighting) => event.leader !== null
/** The crashed server still leads in the worlds that are shown before its crash arrives. */
const hasNewLeader = ({ context, event: { leader } }: Sighting) =>
  leader !== null && leader !== context.crashed
const noteLeader = { type: 'noteLeader', params: ({ event }: Sighting) => event.leader } as const
const renewIfNeeded = { guard: 'needsNewServers', target: 'renewing' } as const

/** The first page: the servers elect a leader, the visitor crashes it, and the others replace it. */
export const firstRunMachine = setup({
  types: {} as { context: Leaders; events: FirstRunEvent },
  actions: {
    /** Starts new servers, and then sends `renewed`. */
    renew: () => undefined,
    crashLeader: () => undefined,
    finish: () => undefined,
    noteLeader: assign((_, leader: ServerId | null) => ({ leader })),
    noteCrash: assign(({ context }) => ({ crashed: context.leader })),
  },
  guards: { needsNewServers: () => false },
}).createMachine({
  id: 'firstRun',
  context: { leader: null, crashed: null },
  initial: 'electing',
  on: { end: { target: '.over', actions: 'finish' } },
  states: {
    electing: {
      on: {
        world: { guard: hasLeader, target: 'leading', actions: noteLeader },
        crash: renewIfNeeded,
      },
    },
    leading: {
      on: {
        world: [{ guard: hasLeader, actions: noteLeader }, { target: 'electing' }],
        crash: [renewIfNeeded, { target: 'crashed' }],
      },
    },
    /** The visitor's own cluster has other settings or has been used. The first leader of new servers is crashed. */
    renewing: { entry: 'renew', on: { renewed: 'renewed' } },
    renewed: { on: { world: { guard: hasLeader, target: 'crashed', actions: noteLeader } } },
    crashed: {
      entry: ['noteCrash', 'crashLeader'],
      on: { world: { guard: hasNewLeader, target: 'replaced' } },
    },
    replaced: {},
    over: { type: 'final' },
  },
})
