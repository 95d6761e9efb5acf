import { seedOf } from '../../core/lib/seed-of'
import { electionExercise, logsExercise, voteExercise } from './election-exercises'
import { createRandom, type Exercise, type ExerciseGenerator } from './exercise'
import { appendExercise, commitExercise, majorityExercise } from './replication-exercises'
import { membersExercise, readExercise, retryExercise, snapshotExercise } from './service-exercises'

/** One generated question. `mixed` and `service` go through other kinds in turn. */
export interface Practice {
  readonly kind: keyof typeof kinds | keyof typeof mixes
  readonly seed: number
}

interface Kind {
  readonly title: string
  readonly source: string
  readonly generate: ExerciseGenerator
  /** The parts of the picture that it doesn't need, or that its chapter has not taught yet. */
  readonly hide: string
}

const ring = 'timers members verdict'
const logs = `ring values ${ring}`

// prettier-ignore
const kinds = {
  majority: { title: 'Are these servers enough?', source: '§2', generate: majorityExercise, hide: `logs roles terms links commit values ${ring}` },
  vote: { title: 'Who grants a vote?', source: '§5.1, §5.2', generate: voteExercise, hide: `logs commit values ${ring}` },
  append: { title: 'Does this follower accept?', source: '§5.3', generate: appendExercise, hide: `commit ${logs}` },
  election: { title: 'Who can win this election?', source: '§5.4.1', generate: electionExercise, hide: `commit ${logs}` },
  commit: { title: 'Which entries are committed?', source: '§5.4.2', generate: commitExercise, hide: logs },
  logs: { title: 'Can these logs occur?', source: '§5.3, §5.4.1', generate: logsExercise, hide: `commit ${logs}` },
  retry: { title: 'Does this command count?', source: '§8, thesis §6.3', generate: retryExercise, hide: `ring ${ring}` },
  read: { title: 'May this server answer?', source: '§8, thesis §6.4', generate: readExercise, hide: ring },
  members: { title: 'Which majority decides?', source: 'thesis §4.1, thesis §4.2', generate: membersExercise, hide: 'ring values timers verdict' },
  snapshot: { title: 'Who needs the snapshot?', source: '§7', generate: snapshotExercise, hide: logs },
} satisfies Record<string, Kind>

/** Published addresses depend on these lists, so they never change. */
const mixes = {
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

/**
 * The question as the text of a lesson. Its first step asks, and the others run the answer. It is asked in the
 * preferred form if it has that one.
 */
export function practiceText({ kind, seed }: Practice, preferred: 'ask' | 'pick' = 'ask'): string {
  const name =
    kind === 'mixed' || kind === 'service'
      ? inTurn<keyof typeof kinds>(mixes[kind].kinds, seed)
      : kind
  const { title, source, generate, hide } = kinds[name]
  const exercise = firstExercise(generate, seedOf(seed, name))
  return [
    `title "${title}"`,
    `about "Practice question ${seed}."`,
    `level ${name === 'majority' ? 1 : name === 'vote' ? 2 : 3}`,
    'minutes 1',
    `source "${source}"`,
    `hide ${hide}`,
    ...exercise.opening,
    `say "${exercise.situation}"`,
    ...(exercise[preferred] ?? exercise.ask ?? exercise.pick ?? []),
    ...exercise.solution,
    '',
  ].join('\n')
}

function inTurn<T>(items: readonly [T, ...T[]], seed: number): T {
  return items[seed % items.length] ?? items[0]
}

function firstExercise(generate: ExerciseGenerator, seed: number): Exercise {
  const random = createRandom(seed)
  const variant = random.integer(0, 3)
  for (let attempt = 0; attempt < 2000; attempt++) {
    const exercise = generate(random, variant)
    if (exercise !== null) return exercise
  }
  throw new Error('This seed gives no question. Try the next one.')
}
