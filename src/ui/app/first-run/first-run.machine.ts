import { assign, setup } from 'xstate'

/** The state of the world that the first run depends on. */
export interface Glance {
  readonly leader: string | null
  /** The leader's term, or 0 without a leader. */
  readonly term: number
  readonly hasCandidate: boolean
  readonly isCut: boolean
  /** World time in microseconds. */
  readonly at: number
}

export type FirstRunEvent =
  | { readonly type: 'world'; readonly seen: Glance }
  | { readonly type: 'crash'; readonly at: number; readonly committed: Committed }
  | { readonly type: 'split'; readonly seen: Glance }
  | { readonly type: 'end' }

/** What was committed when the leader crashed: the number of entries and their digest. */
export interface Committed {
  readonly size: number
  readonly digest: number
}

/**
 * The current leader and, after the crash, the crashed leader, the time of the crash, and the time of the new
 * leader's election.
 */
export interface Story {
  readonly leader: string | null
  readonly term: number
  readonly crashed: string | null
  readonly crashedAt: number
  readonly committed: Committed
  readonly electedAt: number
  /** The leader that the partition cut off from the majority. */
  readonly rival: string | null
}

type Crash = Pick<Extract<FirstRunEvent, { readonly type: 'crash' }>, 'at' | 'committed'>

const begin: Story = {
  leader: null,
  term: 0,
  crashed: null,
  crashedAt: 0,
  committed: { size: 0, digest: 0 },
  electedAt: 0,
  rival: null,
}

/**
 * The first minutes: the visitor crashes the leader, the election timers run out, the servers vote, and there is
 * a new leader. Then the visitor may cut that leader off, which leads to two leaders until the network is healed.
 * Time runs faster during the timers than during the votes, so that the visitor can follow both.
 */
export const firstRunMachine = setup({
  types: {} as { context: Story; events: FirstRunEvent },
  actions: {
    /** Writes some values, so that there is something that could be lost. */
    writeFirst: () => undefined,
    crashLeader: () => undefined,
    finish: () => undefined,
    splitNetwork: () => undefined,
    /** Sends the cut-off leader a command that it can't commit. */
    writeToRival: () => undefined,
    runDraining: () => undefined,
    runVoting: () => undefined,
    runOn: () => undefined,
    noteLeader: assign((_, { leader, term }: Glance) => ({ leader, term })),
    noteElected: assign((_, { leader, term, at }: Glance) => ({ leader, term, electedAt: at })),
    noteRival: assign(({ context }) => ({ rival: context.leader })),
    noteCrash: assign(({ context }, { at, committed }: Crash) => {
      return { crashed: context.leader, crashedAt: at, committed }
    }),
  },
  guards: {
    hasLeader: (_, seen: Glance) => seen.leader !== null,
    hasNewLeader: ({ context }, seen: Glance) => seen.leader !== null && seen.term > context.term,
    hasCandidate: (_, seen: Glance) => seen.hasCandidate,
    isWhole: (_, seen: Glance) => !seen.isCut,
  },
}).createMachine({
  id: 'firstRun',
  context: begin,
  initial: 'electing',
  on: { end: { target: '.over', actions: 'finish' } },
  states: {
    electing: {
      on: {
        world: {
          guard: { type: 'hasLeader', params: ({ event }) => event.seen },
          target: 'leading',
          actions: [{ type: 'noteLeader', params: ({ event }) => event.seen }, 'writeFirst'],
        },
      },
    },
    leading: {
      on: {
        world: [
          {
            guard: { type: 'hasLeader', params: ({ event }) => event.seen },
            actions: { type: 'noteLeader', params: ({ event }) => event.seen },
          },
          { target: 'electing' },
        ],
        crash: {
          target: 'draining',
          actions: [
            { type: 'noteCrash', params: ({ event }) => event },
            'crashLeader',
            'runDraining',
          ],
        },
      },
    },
    /** There is no leader. The followers have not noticed yet, and their election timers run. */
    draining: {
      on: {
        world: [
          {
            guard: { type: 'hasNewLeader', params: ({ event }) => event.seen },
            target: 'settled',
            actions: [{ type: 'noteElected', params: ({ event }) => event.seen }, 'runOn'],
          },
          {
            guard: { type: 'hasCandidate', params: ({ event }) => event.seen },
            target: 'voting',
            actions: 'runVoting',
          },
        ],
        end: { target: 'over', actions: ['finish', 'runOn'] },
      },
    },
    voting: {
      on: {
        world: {
          guard: { type: 'hasNewLeader', params: ({ event }) => event.seen },
          target: 'settled',
          actions: [{ type: 'noteElected', params: ({ event }) => event.seen }, 'runOn'],
        },
        end: { target: 'over', actions: ['finish', 'runOn'] },
      },
    },
    settled: {
      on: {
        split: {
          target: 'parted',
          // By now, another server may lead.
          actions: [
            { type: 'noteLeader', params: ({ event }) => event.seen },
            'noteRival',
            'splitNetwork',
            'runDraining',
          ],
        },
      },
    },
    /** The leader is cut off from the majority, which has not elected another one yet. */
    parted: {
      on: {
        world: {
          guard: { type: 'hasNewLeader', params: ({ event }) => event.seen },
          target: 'rivals',
          actions: [
            { type: 'noteElected', params: ({ event }) => event.seen },
            'writeToRival',
            'runOn',
          ],
        },
        end: { target: 'over', actions: ['finish', 'runOn'] },
      },
    },
    rivals: {
      on: {
        world: {
          guard: { type: 'isWhole', params: ({ event }) => event.seen },
          target: 'healed',
        },
      },
    },
    healed: {},
    over: { type: 'final' },
  },
})
