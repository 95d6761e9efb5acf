import { seedOf } from '../../lib/seed-of'
import { electionExercise, logsExercise, voteExercise } from './election-exercises'
import { createRandom, type Exercise, type ExerciseGenerator } from './exercise'
import { appendExercise, commitExercise, majorityExercise } from './replication-exercises'

/** One generated question. `mixed` goes through the other kinds in turn. */
export interface Practice {
  readonly kind: keyof typeof kinds | 'mixed'
  readonly seed: number
}

const kinds = {
  majority: { title: 'Are these servers enough?', source: '§2', generate: majorityExercise },
  vote: { title: 'Who grants a vote?', source: '§5.1, §5.2', generate: voteExercise },
  append: { title: 'Does this follower accept?', source: '§5.3', generate: appendExercise },
  election: { title: 'Who can win this election?', source: '§5.4.1', generate: electionExercise },
  commit: { title: 'Which entries are committed?', source: '§5.4.2', generate: commitExercise },
  logs: { title: 'Can these logs occur?', source: '§5.3, §5.4.1', generate: logsExercise },
} satisfies Record<string, { title: string; source: string; generate: ExerciseGenerator }>

const kindNames = Object.keys(kinds) as readonly (keyof typeof kinds)[]

/** The question that a name such as `practice-election-7` stands for; null for any other name. */
export function practiceOf(name: string): Practice | null {
  const [, word, seed = '1'] = /^practice-([a-z]+)(?:-(\d{1,9}))?$/u.exec(name) ?? []
  const kind = [...kindNames, 'mixed' as const].find((each) => each === word)
  return kind === undefined ? null : { kind, seed: Number(seed) }
}

/** Seeds have at most nine digits, and begin again at 0 after that. */
export function practiceName({ kind, seed }: Practice): string {
  return `practice-${kind}-${seed % 1e9}`
}

export function practiceTitle(kind: Practice['kind']): string {
  return kind === 'mixed' ? 'Questions of every kind' : kinds[kind].title
}

/** The question as the text of a lesson. Its first step asks, and the others run the answer. */
export function practiceText({ kind, seed }: Practice): string {
  const name = kind === 'mixed' ? (kindNames[seed % kindNames.length] ?? 'logs') : kind
  const { title, source, generate } = kinds[name]
  const { opening, situation, question, right, wrong, solution } = firstExercise(
    generate,
    seedOf(seed, name),
  )
  return [
    `title "${title}"`,
    `about "Practice question ${seed}."`,
    'minutes 1',
    `source "${source}"`,
    ...opening,
    `say "${situation}"`,
    `ask "${question}"`,
    `right "${right.text}" "${right.why}"`,
    ...wrong.map(({ text, why }) => `wrong "${text}" "${why}"`),
    ...solution,
    '',
  ].join('\n')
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
