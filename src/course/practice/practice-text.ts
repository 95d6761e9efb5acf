import { seedOf } from '../../core/lib/seed-of'
import { electionExercise, logsExercise, voteExercise } from './election-exercises'
import { createRandom, type Exercise, type ExerciseGenerator } from './exercise'
import { historyExercise } from './history-exercise'
import { mixes, practiceTitle, type Practice, type SingleKind } from './practice'
import { appendExercise, commitExercise, majorityExercise } from './replication-exercises'
import { membersExercise, readExercise, retryExercise, snapshotExercise } from './service-exercises'

interface Kind {
  readonly source: string
  readonly generate: ExerciseGenerator
  /** The parts of the picture that it doesn't need, or that its chapter has not taught yet. */
  readonly hide: string
}

const ring = 'timers members verdict'
const logs = `ring values ${ring}`

// prettier-ignore
const kinds = {
  majority: { source: '§2', generate: majorityExercise, hide: `logs terms links commit values ${ring}` },
  vote: { source: '§5.1, §5.2', generate: voteExercise, hide: `logs commit values ${ring}` },
  append: { source: '§5.3', generate: appendExercise, hide: `commit ${logs}` },
  election: { source: '§5.4.1', generate: electionExercise, hide: `commit ${logs}` },
  commit: { source: '§5.4.2', generate: commitExercise, hide: logs },
  logs: { source: '§5.3, §5.4.1', generate: logsExercise, hide: `commit ${logs}` },
  retry: { source: '§8, thesis §6.3', generate: retryExercise, hide: `ring ${ring}` },
  read: { source: '§8, thesis §6.4', generate: readExercise, hide: ring },
  members: { source: 'thesis §4.1, thesis §4.2', generate: membersExercise, hide: 'ring values timers verdict' },
  snapshot: { source: '§7', generate: snapshotExercise, hide: logs },
  history: { source: '§8, thesis §6.3', generate: historyExercise, hide: `logs ${logs}` },
} satisfies Record<SingleKind, Kind>

/**
 * The question as the text of a lesson. Its first step asks, and the others run the answer. It is asked in the
 * preferred form if it has that one.
 */
export function practiceText({ kind, seed }: Practice, preferred: 'ask' | 'pick' = 'ask'): string {
  const name =
    kind === 'mixed' || kind === 'service' ? inTurn<SingleKind>(mixes[kind].kinds, seed) : kind
  const { source, generate, hide } = kinds[name]
  const exercise = firstExercise(generate, seedOf(seed, name))
  const situation = preferred === 'pick' ? exercise.pickSituation : undefined
  return [
    `title "${practiceTitle(name)}"`,
    `about "Practice question ${seed}."`,
    `level ${name === 'majority' ? 1 : name === 'vote' ? 2 : 3}`,
    'minutes 1',
    `source "${source}"`,
    `hide ${hide}`,
    ...exercise.opening,
    `say "${situation ?? exercise.situation}"`,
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
