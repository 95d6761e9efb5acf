import { seedOf } from '../../core/lib/seed-of'
import { createRandom, type Random } from '../practice/exercise'
import { practiceName, type Practice } from '../practice/practice'
import { practiceText } from '../practice/practice-text'
import { builtAnswer } from './answers'
import { readLesson } from './course'
import { courseText } from './course-text'
import type { Answer, Lesson, Question } from './lesson'
import { findPublishedAnswer, withRetiredAnswer } from './published-answers'

/** A question of the final test: the first step of a practice question or of a *Break it*. */
export interface ExamQuestion {
  /** The name under which it can be opened and run. */
  readonly name: string
  readonly lesson: Lesson
  readonly question: Question
  /** An answer's id is its position in the question's text. Unlike the order on the screen, it survives rewording. */
  readonly answersById: readonly Answer[]
  /** The name of the lesson that teaches it. */
  readonly teaching: string
}

/** For each question's name, the ids of what was chosen or marked. The first release of the test stored words. */
export type Responses = Readonly<Record<string, readonly (number | string)[]>>

/** The kinds in the order of the course, and the lesson of each. A class shares a seed, so the list stays as it is. */
const topics = {
  majority: 'majority',
  vote: 'terms',
  append: 'consistency-check',
  election: 'failover',
  commit: 'figure-8',
  logs: 'possible-logs',
  retry: 'sessions',
  read: 'readindex',
  members: 'remove-server',
  snapshot: 'snapshot',
} as const satisfies Partial<Record<Practice['kind'], string>>

type Topic = keyof typeof topics

/** Changes to Figure 2, grouped by what fails: elections, logs, progress, nothing. Each group is as likely. */
const changes = [
  ['many-votes', 'old-votes', 'forget-vote'],
  ['fewer-copies', 'no-check', 'always-delete', 'trust-commit', 'any-log', 'count-old-copies'],
  ['better-log'],
  ['vote-back', 'jump-back', 'one-by-one'],
]

/** The questions of the test with this seed. Answers are built wherever a kind allows it. */
export function examQuestions(seed: number): readonly ExamQuestion[] {
  const random = createRandom(seedOf(seed, 'exam'))
  const generated = (Object.keys(topics) as Topic[]).map((kind) => drawQuestion(kind, random))
  const first = random.pick(changes)
  const changed = [first, random.pick(changes.filter((group) => group !== first))].map((group) => {
    const name = random.pick(group)
    return examQuestion(name, courseText(name) ?? '', name)
  })
  return [...generated, ...changed]
}

function drawQuestion(kind: Topic, random: Random): ExamQuestion {
  const practice = { kind, seed: random.integer(1, 999_999) }
  const drawn = examQuestion(practiceName(practice), practiceText(practice, 'pick'), topics[kind])
  // These kinds lack their built form only if all marks are right, so the other form would give the answer away.
  const isUnfit = (kind === 'vote' || kind === 'commit') && !drawn.question.isBuilt
  return isUnfit ? drawQuestion(kind, random) : drawn
}

function examQuestion(name: string, text: string, teaching: string): ExamQuestion {
  const lesson = readLesson({ name, text })
  const question = lesson.steps[0]?.question
  if (question == null) throw new Error(`${name} asks nothing.`)
  const written = lesson.scenario.lines.flatMap(({ statement }) =>
    statement?.type === 'right' || statement?.type === 'wrong' ? [statement.answer] : [],
  )
  const inOrder = question.answers.toSorted(
    (a, b) => written.indexOf(a.answer) - written.indexOf(b.answer),
  )
  return { name, lesson, question, answersById: withRetiredAnswer(name, inOrder), teaching }
}

/** What is stored of an answer: the ids of what was chosen or marked. */
export function answerIds({ answersById }: ExamQuestion, answer: Answer): number[] {
  return (answer.marked ?? [answer]).map((each) => answersById.indexOf(each))
}

/** The answer that was given. Null if there is none, or if the stored one is unknown: the question is then open. */
export function answerTo(asked: ExamQuestion, responses: Responses): Answer | null {
  const { name, question, answersById } = asked
  const found = responses[name]?.map((stored) =>
    typeof stored === 'number'
      ? answersById[stored]
      : findPublishedAnswer(name, answersById, stored),
  )
  if (found === undefined || found.includes(undefined)) return null
  const given = question.answers.filter((each) => found.includes(each))
  return question.isBuilt ? builtAnswer(question, given) : (found[0] ?? null)
}
