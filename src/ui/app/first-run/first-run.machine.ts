import { assign, setup } from 'xstate'

/** The state of the world that the first run depends on. */
export interface Glance {
  readonly leader: string | null
  /** The leader's term, or 0 without a leader. */
  readonly term: number
  /** Whether a candidate can still win. */
  readonly isVoting: boolean
  /** Whether the leader has committed the first write. */
  readonly isWritten: boolean
}

export type FirstRunEvent =
  | { readonly type: 'world'; readonly seen: Glance }
  | { readonly type: 'crash' | 'renewed' | 'split' | 'heal' | 'end' }

/** The current leader, and those before it. */
export interface Story {
  readonly leader: string | null
  readonly term: number
  readonly crashed: string | null
  /** The leader that the partition cut off from the majority. */
  readonly rival: string | null
}

interface Sighting {
  readonly context: Story
  readonly event: { readonly seen: Glance }
}

const hasLeader = ({ event }: Sighting) => event.seen.leader !== null
const hasNewLeader = ({ context, event: { seen } }: Sighting) =>
  seen.leader !== null && seen.term > context.term
const isVoting = ({ event }: Sighting) => event.seen.isVoting
const isWritten = ({ event }: Sighting) => event.seen.isWritten
const noteLeader = { type: 'noteLeader', params: ({ event }: Sighting) => event.seen } as const
const renewIfNeeded = { guard: 'needsNewServers', target: 'renewing' } as const

/**
 * The first minutes: the visitor crashes the leader, the election timers run out, the servers vote, and there is
 * a new leader. Then the visitor may cut that leader off, which leads to two leaders until the network is healed.
 * Time runs slower during the first votes, so that the visitor can follow them.
 */
export const firstRunMachine = setup({
  types: {} as { context: Story; events: FirstRunEvent },
  actions: {
    /** Starts new servers, and then sends `renewed`. */
    renew: () => undefined,
    crashLeader: () => undefined,
    /** Shows that the new leader can commit. */
    writeFirst: () => undefined,
    splitNetwork: () => undefined,
    /** Sends each of the two leaders a write. */
    writeToBoth: () => undefined,
    healNetwork: () => undefined,
    slowDown: () => undefined,
    runOn: () => undefined,
    finish: () => undefined,
    noteLeader: assign((_, { leader, term }: Glance) => ({ leader, term })),
    noteRival: assign(({ context }) => ({ rival: context.leader })),
    noteCrash: assign(({ context }) => ({ crashed: context.leader })),
  },
  guards: { needsNewServers: () => false },
}).createMachine({
  id: 'firstRun',
  context: { leader: null, term: 0, crashed: null, rival: null },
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
        crash: [renewIfNeeded, { target: 'draining', actions: ['noteCrash', 'crashLeader'] }],
      },
    },
    /** The visitor's own cluster has other settings or has been used. The first leader of new servers is crashed. */
    renewing: { entry: 'renew', on: { renewed: 'renewed' } },
    renewed: {
      on: {
        world: {
          guard: hasLeader,
          target: 'draining',
          actions: [noteLeader, 'noteCrash', 'crashLeader'],
        },
      },
    },
    /** There is no leader, and the election timers run. */
    draining: {
      on: {
        world: [
          { guard: hasNewLeader, target: 'writing', actions: [noteLeader, 'writeFirst'] },
          { guard: isVoting, target: 'voting' },
        ],
      },
    },
    voting: {
      entry: 'slowDown',
      exit: 'runOn',
      on: {
        world: [
          { guard: hasNewLeader, target: 'writing', actions: [noteLeader, 'writeFirst'] },
          { guard: isVoting },
          // The votes are split. The wait for the next timer would be too long at this speed.
          { target: 'draining' },
        ],
      },
    },
    /** The next part is offered only after the commit, or the partition would leave this write waiting. */
    writing: {
      on: {
        world: [
          { guard: isWritten, target: 'settled', actions: noteLeader },
          { guard: hasNewLeader, actions: [noteLeader, 'writeFirst'] },
        ],
      },
    },
    settled: {
      on: {
        world: { guard: hasNewLeader, actions: noteLeader },
        split: { target: 'parted', actions: ['noteRival', 'splitNetwork'] },
      },
    },
    /** The leader is cut off from the majority, which has not elected another one yet. */
    parted: {
      on: {
        world: { guard: hasNewLeader, target: 'rivals', actions: [noteLeader, 'writeToBoth'] },
      },
    },
    rivals: { on: { heal: { target: 'healed', actions: 'healNetwork' } } },
    healed: {},
    over: { type: 'final' },
  },
})
