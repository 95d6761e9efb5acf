/** A prepared run that answers one question. The file `NAME.raft` has its moves, and a `say` line for each slide of its talk. */
export interface Demo {
  readonly name: string
  readonly title: string
  readonly question: string
  /** The lesson that goes deeper. */
  readonly lesson: string
  /** Other names of its topic, for the search. */
  readonly words?: string
}

export const demos: readonly Demo[] = [
  {
    name: 'election',
    title: 'An election',
    question: 'How do equal servers choose a leader, and replace it?',
    lesson: 'first-leader',
  },
  {
    name: 'split-vote',
    title: 'A split vote',
    question: 'What if two servers want to lead at the same time?',
    lesson: 'split-vote',
  },
  {
    name: 'write',
    title: 'A write',
    question: 'When is a write committed?',
    lesson: 'commit',
    words: 'log replication',
  },
  {
    name: 'lost-message',
    title: 'A lost message',
    question: 'What if a follower never gets its copy?',
    lesson: 'next-index',
  },
  {
    name: 'leader-crash',
    title: 'The leader crashes during a write',
    question: 'A majority has the write. Does it survive?',
    lesson: 'failover',
    words: 'failover',
  },
  {
    name: 'partition',
    title: 'A partition',
    question: 'With a leader on each side, whose write counts?',
    lesson: 'minority-leader',
    words: 'network split brain',
  },
  {
    name: 'who-can-win',
    title: 'Who can win?',
    question: 'The logs differ. Does the longest one win?',
    lesson: 'figure-7',
    words: 'election restriction up-to-date',
  },
  {
    name: 'log-repair',
    title: 'A log is repaired',
    question: 'What happens to entries that the new leader doesn’t have?',
    lesson: 'conflict-repair',
    words: 'conflict nextindex backtracking',
  },
  {
    name: 'retry',
    title: 'A retry that runs once',
    question: 'A client sends its command again. Does it count twice?',
    lesson: 'sessions',
    words: 'exactly once idempotent',
  },
  {
    name: 'stale-read',
    title: 'A stale read',
    question: 'Why can’t a leader answer from its memory?',
    lesson: 'readindex',
    words: 'linearizability',
  },
  {
    name: 'figure-8',
    title: 'Figure 8',
    question: 'Can an entry be on a majority, and still be lost?',
    lesson: 'figure-8',
  },
  {
    name: 'snapshot',
    title: 'A snapshot',
    question: 'How does a server catch up once the entries are gone?',
    lesson: 'snapshot',
    words: 'log compaction',
  },
  {
    name: 'new-member',
    title: 'A new member',
    question: 'How does a server join a cluster that runs?',
    lesson: 'one-at-a-time',
    words: 'membership change reconfiguration',
  },
]

export function findDemo(name: string | null): Demo | undefined {
  return demos.find((demo) => demo.name === name)
}

/** The id of a demo's run. */
export function runOfDemo({ name }: Demo): string {
  return `demo-${name}`
}
