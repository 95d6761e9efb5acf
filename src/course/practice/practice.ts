/** One generated question. `mixed` and `service` go through other kinds in turn. */
export interface Practice {
  readonly kind: SingleKind | keyof typeof mixes
  readonly seed: number
}

/** `practice-text.ts` generates the questions. It is apart, because a lesson only needs their names. */
const kinds = {
  majority: { title: 'Are these servers enough?' },
  vote: { title: 'Who grants a vote?' },
  append: { title: 'Does this follower accept?' },
  election: { title: 'Who can win this election?' },
  commit: { title: 'Which entries are committed?' },
  logs: { title: 'Can these logs occur?' },
  retry: { title: 'Does this command count?' },
  read: { title: 'May this server answer?' },
  members: { title: 'Which majority decides?' },
  snapshot: { title: 'Who needs the snapshot?' },
  history: { title: 'Is this history linearizable?' },
}

export type SingleKind = keyof typeof kinds

/** Published addresses depend on these lists, so they never change. */
export const mixes = {
  mixed: {
    title: 'Questions on chapters 1 to 6',
    kinds: ['majority', 'vote', 'append', 'election', 'commit', 'logs'],
  },
  service: {
    title: 'Retries, reads, members and snapshots',
    kinds: ['retry', 'read', 'members', 'snapshot'],
  },
} as const

const all = { ...kinds, ...mixes }

/** The question that a name such as `practice-election-7` stands for; null for any other name. */
export function practiceOf(name: string): Practice | null {
  const [, word = '', seed = '1'] = /^practice-([a-z]+)(?:-(\d{1,9}))?$/u.exec(name) ?? []
  return Object.hasOwn(all, word) ? { kind: word as Practice['kind'], seed: Number(seed) } : null
}

/** Seeds have at most nine digits, and begin again at 0 after that. */
export function practiceName({ kind, seed }: Practice): string {
  return `practice-${kind}-${seed % 1e9}`
}

export function practiceTitle(kind: Practice['kind']): string {
  return all[kind].title
}
