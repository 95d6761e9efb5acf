import { seedOf } from '../../core/lib/seed-of'
import { statementsOf } from '../../runtime/scenario/language/syntax'
import { createRandom, type Random } from '../practice/exercise'
import { practiceName, type Practice } from '../practice/practice'
import { practiceText } from '../practice/practice-text'
import { builtAnswer } from './answers'
import { readLesson } from './course'
import { courseText } from './course-text'
import type { Answer, Lesson, Question } from '../../deck/lesson'
import { inPrintedOrder, withRetiredAnswer } from './published-answers'

/**
 * A number names a test of the first edition, and `b7` one of the second. A class shares a seed, and answers are stored
 * under it, so an edition's lists never change.
 */
export type ExamSeed = number | `b${number}`

/** A question of the final test: the first step of a practice question, or of a lesson about a changed rule. */
export interface ExamQuestion {
  /** The name under which it can be opened and run. */
  readonly name: string
  readonly lesson: Lesson
  readonly question: Question
  /** An answer's id is its position in the question's text. Unlike the order on the screen, it survives rewording. */
  readonly answersById: readonly Answer[]
  /** The name of the lesson that teaches it, or whose argument carries over to it. */
  readonly teaching: string
}

/** For each question's name, the ids of what was chosen or marked. */
export type Responses = Readonly<Record<string, readonly number[]>>

/** The kinds in the order of the course, and the lesson of each. */
const topics = {
  majority: 'majority',
  vote: 'terms',
  append: 'consistency-check',
  election: 'failover',
  commit: 'figure-8',
  logs: 'possible-logs',
  retry: 'sessions',
  read: 'readindex',
  members: 'one-at-a-time',
  snapshot: 'snapshot',
} as const satisfies Partial<Record<Practice['kind'], string>>

/** The first edition's exercises of *Break it*, grouped by what fails: elections, logs, progress, nothing. Each group is as likely. */
const changes = [
  ['many-votes', 'old-votes', 'forget-vote'],
  ['fewer-copies', 'no-check', 'always-delete', 'trust-commit', 'any-log', 'count-old-copies'],
  ['better-log'],
  ['vote-back', 'jump-back', 'one-by-one'],
]

/**
 * The second edition asks one change of each group: majorities and replies, the order of saving, clients, and snapshots
 * and members. No lesson answers them. Each stands with the lesson whose argument carries over.
 */
const unseenChanges: readonly Readonly<Record<string, string>>[] = [
  {
    'half-commits': 'failover',
    'half-elects': 'split-vote',
    'silent-check': 'next-index',
    'silent-repeat': 'reordered',
  },
  {
    'send-first': 'reply-first',
    'term-first': 'two-saves',
    'followers-save': 'reply-first',
    'save-if-longer': 'lost-vote',
  },
  { 'late-heartbeat-reply': 'readindex', 'follower-reads': 'readindex', 'new-session': 'sessions' },
  {
    'snapshot-without-sessions': 'sessions',
    'snapshot-without-members': 'one-at-a-time',
    'switch-off-early': 'one-at-a-time',
  },
]

/** The questions of the test with this seed. Answers are built wherever a kind allows it. */
export function examQuestions(seed: ExamSeed): readonly ExamQuestion[] {
  return typeof seed === 'number'
    ? firstEdition(createRandom(seedOf(seed, 'exam')))
    : secondEdition(createRandom(seedOf(Number(seed.slice(1)), 'exam b')))
}

function firstEdition(random: Random): readonly ExamQuestion[] {
  const generated = drawTopics(random)
  const first = random.pick(changes)
  const changed = [first, random.pick(changes.filter((group) => group !== first))].map((group) => {
    const name = random.pick(group)
    return examQuestion(name, courseText(name) ?? '', name)
  })
  return [...generated, ...changed]
}

function secondEdition(random: Random): readonly ExamQuestion[] {
  const generated = [...drawTopics(random), drawQuestion('history', 'readindex', random)]
  const changed = unseenChanges
    .map((group) => random.pick(Object.entries(group)))
    .map(([change, teaching]) => {
      const name = `what-if-${change}`
      // A group has few changes, so a fixed order would give a question the same right letter in most tests.
      return examQuestion(name, courseText(name) ?? '', teaching, (written) =>
        shuffled(written, random),
      )
    })
  return [...generated, ...changed]
}

function shuffled(answers: readonly Answer[], random: Random): readonly Answer[] {
  return answers.reduce<readonly Answer[]>(
    (mixed, answer) => mixed.toSpliced(random.integer(0, mixed.length), 0, answer),
    [],
  )
}

function drawTopics(random: Random): readonly ExamQuestion[] {
  const kinds = Object.keys(topics) as (keyof typeof topics)[]
  return kinds.map((kind) => drawQuestion(kind, topics[kind], random))
}

function drawQuestion(kind: Practice['kind'], teaching: string, random: Random): ExamQuestion {
  const practice = { kind, seed: random.integer(1, 999_999) }
  const drawn = examQuestion(practiceName(practice), practiceText(practice, 'pick'), teaching)
  // These kinds lack their built form only if all marks are right, so the other form would give the answer away.
  const isUnfit = (kind === 'vote' || kind === 'commit') && !drawn.question.isBuilt
  return isUnfit ? drawQuestion(kind, teaching, random) : drawn
}

function examQuestion(
  name: string,
  text: string,
  teaching: string,
  order = (written: readonly Answer[]) => inPrintedOrder(name, written),
): ExamQuestion {
  const lesson = readLesson({ name, text })
  const [first] = lesson.steps
  if (first?.question == null) throw new Error(`${name} asks nothing.`)
  const { question } = first
  const written = statementsOf(lesson.scenario, 'right', 'wrong').map(({ answer }) => answer)
  const inOrder = question.answers.toSorted(
    (a, b) => written.indexOf(a.answer) - written.indexOf(b.answer),
  )
  const asked = { ...question, answers: order(inOrder) ?? question.answers }
  const steps = lesson.steps.with(0, { ...first, question: asked })
  const answersById = withRetiredAnswer(name, inOrder)
  return { name, lesson: { ...lesson, steps }, question: asked, answersById, teaching }
}

/** What is stored of an answer: the ids of what was chosen or marked. */
export function answerIds({ answersById }: ExamQuestion, answer: Answer): number[] {
  return (answer.marked ?? [answer]).map((each) => answersById.indexOf(each))
}

/** The answer that was given. Null if there is none, or if the stored one is unknown: the question is then open. */
export function answerTo(asked: ExamQuestion, responses: Responses): Answer | null {
  const { name, question, answersById } = asked
  const found = responses[name]?.map((id) => answersById[id])
  if (found === undefined || found.includes(undefined)) return null
  const given = question.answers.filter((each) => found.includes(each))
  return question.isBuilt ? builtAnswer(question, given) : (found[0] ?? null)
}
