import { unreachable } from '../core/lib/assert'
import { digestText } from '../core/lib/digest'
import { draw, randomFrom } from '../core/lib/random'
import type { ServerId } from '../core/raft/index'
import { defaultLinkRule, defaultLinks, type LinkRules } from '../core/server/links'
import type { Predicate } from '../core/world/predicate/predicate'
import { invariantNames } from '../runtime/scenario/language/expectation'
import { parsePredicate } from '../core/world/predicate/predicate-parse'
import type { Request } from '../core/world/request'
import { changeLinks } from '../runtime/cluster/links-change'
import { parseScenario } from '../runtime/scenario/language/parse'
import { nameOfCode } from '../runtime/scenario/language/pattern'
import type { ScenarioError } from '../runtime/scenario/language/reading'
import {
  firstServers,
  initialStateOf,
  statementsOf,
  type InitialServer,
  type LogAnswer,
  type Scenario,
  type ScenarioLine,
  type Statement,
  type Supposition,
  type Target,
} from '../runtime/scenario/language/syntax'
import { usualParts, type PicturePart } from '../runtime/scenario/language/picture-parts'
import { defaultParts } from './default-parts'

/** A scenario with words in it: what the learner reads, is asked, and sees between the sentences. */
export interface Lesson extends LessonHead {
  readonly scenario: Scenario
  /** The lines up to the first sentence. They make the first picture. */
  readonly opening: readonly ScenarioLine[]
  readonly steps: readonly LessonStep[]
  /** Null unless it is a puzzle, whose first picture the learner changes. The steps are a solution. */
  readonly goal: Goal | null
}

/** What the learner brings about. The condition is true as soon as the goal is reached, and never before. */
export interface Goal extends Condition {
  /** Once one of these has held, the goal can't be reached any more. */
  readonly lost: readonly Condition[]
  /** The moves of the solution, if a `par` line states them. */
  readonly par?: number
  /** The most moves that the learner has. Infinity without a `moves` line. */
  readonly mostMoves: number
  /** From the gentlest to the most direct. */
  readonly hints: readonly string[]
}

interface Condition {
  readonly text: string
  readonly condition: Predicate
}

interface LessonHead {
  readonly title: string
  readonly about: string
  /** From 1, for beginners, to 5. */
  readonly level: number
  readonly minutes: number
  /** The most seconds that a step's motion takes. Null if each event gets its time. */
  readonly pace: number | null
  /** Sections of the paper (§) or the thesis. */
  readonly source: string
}

/** One picture with its sentences. */
export interface LessonStep {
  readonly say: Extract<Statement, { readonly type: 'say' }>
  /** Its name in addresses; null if it only has its position. */
  readonly name: string | null
  /** The numbers under which it was published. */
  readonly was: readonly number[]
  /** The name of the section that begins with this step, if one does. */
  readonly section: string | null
  /** The parts of the picture that are drawn. */
  readonly parts: ReadonlySet<PicturePart>
  /** The faults that `label` lines give the links. Absent before the first such line. */
  readonly linkLabels?: LinkRules | undefined
  /** What happened unseen on the way to this picture. The `skip` line is among the lines of the step before. */
  readonly skip: string | null
  /** Lines of a program, shown below the text. As in a diff, `-` begins a removed line and `+` an added one. */
  readonly code: readonly string[]
  readonly look: Target | null
  readonly supposition?: Supposition
  readonly question: Question | null
  /** The lines that lead to the next picture. */
  readonly lines: readonly ScenarioLine[]
}

/** What happens next? */
export interface Question {
  readonly text: string
  /** Whether the learner marks all right answers, instead of choosing one. */
  readonly isBuilt: boolean
  /** Whether the order of the marks counts, too. */
  readonly isOrdered?: boolean
  /** In an order that is the same on every screen and on paper. */
  readonly answers: readonly Answer[]
}

export interface Answer {
  readonly answer: string | LogAnswer | Target
  readonly why: string
  readonly isRight: boolean
  /** Its place in the solution of an ordered question, counted from 1. */
  readonly place?: number
  /** What the learner has marked, if this answer is built from others. */
  readonly marked?: readonly Answer[]
}

/** An answer as text. It may also be something in the picture. */
export function answerWords({ answer }: Answer): string {
  if (typeof answer === 'string') return answer
  switch (answer.type) {
    case 'log':
      return answer.terms.join(' ') || 'An empty log'
    case 'server':
      return answer.server
    case 'link':
      return `${answer.a}–${answer.b}`
    case 'entry':
      return `Entry ${answer.index} of ${answer.server}`
    case 'message':
      return `${answer.from}→${answer.to} ${nameOfCode(answer.code)}`
    default:
      return unreachable(answer)
  }
}

/** Whether a scenario has sentences, and so is a lesson. */
export function isLesson({ lines }: Scenario): boolean {
  return lines.some(({ statement }) => statement?.type === 'say')
}

/** Reads a lesson, or says what is wrong with its text. */
export function parseLesson(text: string): Lesson | readonly ScenarioError[] {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') return parsed.errors
  const lesson = lessonOf(parsed.scenario)
  if (lesson.steps.length > 0) return lesson
  return [{ line: 1, column: 1, sentence: 'Expected a lesson, with at least one `say` line.' }]
}

/** Any scenario as a lesson. Without a `say` line, it has no steps. */
export function lessonOf(scenario: Scenario): Lesson {
  const first = scenario.lines.findIndex(({ statement }) => statement?.type === 'say')
  const opening = scenario.lines.slice(0, first + 1)
  return {
    ...headOf(scenario),
    scenario,
    opening,
    steps: stepsOf(scenario),
    goal: goalOf(scenario),
  }
}

function headOf(scenario: Scenario): LessonHead {
  const head = { title: 'A lesson', about: '', level: 1, minutes: 3, source: '' }
  for (const { type, text } of statementsOf(scenario, 'title', 'about', 'source')) head[type] = text
  for (const { type, count } of statementsOf(scenario, 'level', 'minutes')) head[type] = count
  return { ...head, pace: statementsOf(scenario, 'pace').at(-1)?.count ?? null }
}

/** Null unless the scenario has a `goal` line. */
export function goalOf(scenario: Scenario): Goal | null {
  const conditions = (type: 'goal' | 'lost') =>
    statementsOf(scenario, type).flatMap(({ text, condition }) => {
      const parsed = parsePredicate(condition, invariantNames)
      return parsed.type === 'parsed' ? [{ text, condition: parsed.predicate }] : []
    })
  const goal = conditions('goal').at(-1)
  if (goal === undefined) return null
  const par = statementsOf(scenario, 'par').at(-1)?.count
  const mostMoves = statementsOf(scenario, 'moves').at(-1)?.count ?? Infinity
  const hints = statementsOf(scenario, 'hint').map(({ text }) => text)
  return { ...goal, lost: conditions('lost'), hints, mostMoves, ...(par !== undefined && { par }) }
}

function stepsOf(scenario: Scenario): readonly LessonStep[] {
  const steps: LessonStep[] = []
  let parts: ReadonlySet<PicturePart> = new Set([...usualParts, ...defaultParts(scenario)])
  let linkLabels: LinkRules | undefined
  let skip: string | null = null
  let section: string | null = null
  for (const line of scenario.lines) {
    const { statement } = line
    const last = steps.at(-1)
    if (statement?.type === 'skip') skip = statement.text
    if (statement?.type === 'section') section = statement.text
    if (statement?.type === 'show') parts = new Set([...parts, ...statement.parts])
    if (statement?.type === 'hide')
      parts = new Set([...parts].filter((part) => !statement.parts.includes(part)))
    if (statement?.type === 'label') {
      const { which } = statement
      const rule = statement.rule && { ...defaultLinkRule, ...statement.rule }
      linkLabels = changeLinks(linkLabels ?? defaultLinks, { type: 'link', which, rule })
    }
    if (statement?.type === 'say') {
      steps.push({
        say: statement,
        name: null,
        was: [],
        section,
        parts,
        linkLabels,
        skip,
        code: [],
        look: null,
        question: null,
        lines: [],
      })
      skip = null
      section = null
    } else if (last !== undefined)
      steps[steps.length - 1] = withLine({ ...last, parts, linkLabels }, line)
  }
  return steps.map(withMixedAnswers)
}

/**
 * The position of the step that an address names, counted from 1, or null. A number that no `was` claims is a
 * position, and `step_3` is always the third step.
 */
export function findStep({ steps }: Lesson, label: string | number): number | null {
  const index = steps.findIndex(({ name, was }) => name === label || was.some((n) => n === label))
  if (index >= 0) return index + 1
  const position = typeof label === 'number' ? label : Number(/^step_(\d+)$/u.exec(label)?.[1])
  return position >= 1 && position <= steps.length ? position : null
}

/** What an address calls the step at a position. `findStep` is the way back. */
export function stepLabel(lesson: Lesson, position: number): string | number {
  const isClaimed = (findStep(lesson, position) ?? position) !== position
  return lesson.steps[position - 1]?.name ?? (isClaimed ? `step_${position}` : position)
}

/** The lines that lead to a step, counted from 0. Those up to the last `fork` or `skip` run unseen. */
export function linesTo(
  { opening, steps }: Lesson,
  step: number,
): Record<'unseen' | 'played', readonly ScenarioLine[]> {
  const lines = steps[step - 1]?.lines
  if (lines === undefined) return { unseen: opening, played: [] }
  const first =
    lines.findLastIndex(
      ({ statement }) => statement?.type === 'fork' || statement?.type === 'skip',
    ) + 1
  return { unseen: lines.slice(0, first), played: lines.slice(first) }
}

/** Whether the way to a step, counted from 0, goes back in time. */
export function isRewind({ steps }: Lesson, step: number): boolean {
  return steps[step - 1]?.lines.some(({ statement }) => statement?.type === 'fork') === true
}

/** Whether a request of a step's lines is an event that the learner sees. */
export function movesPicture({ type }: Request): boolean {
  return type !== 'setOptions' && type !== 'setRule' && type !== 'setDisk'
}

/**
 * The order depends on the texts alone: not on the order in the file, nor on which answer is right. Answers that
 * differ only in a number are in rising order.
 */
function withMixedAnswers(step: LessonStep): LessonStep {
  const { question } = step
  if (question === null) return step
  const number = /\d+(?:,\d{3})*(?:\.\d+)?/u
  const words = question.answers.map(answerWords)
  const forms = new Set(words.map((each) => each.replace(number, '#').replaceAll(/s\b/gu, '')))
  const areNumbers = forms.size === 1 && words.every((each) => number.test(each))
  const rank = (answer: Answer) =>
    areNumbers
      ? Number(number.exec(answerWords(answer))?.[0].replaceAll(',', ''))
      : draw(randomFrom(digestText(step.say.text + question.text + answerWords(answer)))).fraction
  const answers = question.answers.toSorted((a, b) => rank(a) - rank(b))
  // An ordered question must not begin solved.
  if (answers.every(({ place }, i) => place === i + 1)) answers.push(...answers.splice(0, 1))
  return { ...step, question: { ...question, answers } }
}

function withLine(step: LessonStep, line: ScenarioLine): LessonStep {
  const { statement } = line
  switch (statement?.type) {
    case 'step':
      return { ...step, name: statement.name, was: statement.was }
    case 'section':
    case 'show':
    case 'hide':
    case 'label':
      return step
    case 'code':
      return { ...step, code: [...step.code, statement.text] }
    case 'look':
      return { ...step, look: statement.at }
    case 'suppose':
      return { ...step, supposition: statement }
    case 'order':
      return {
        ...step,
        question: { text: statement.text, isBuilt: true, isOrdered: true, answers: [] },
      }
    case 'ask':
    case 'pick': {
      const isBuilt = statement.type === 'pick'
      return { ...step, question: { text: statement.text, isBuilt, answers: [] } }
    }
    case 'right':
    case 'wrong': {
      const { answer, why, type } = statement
      const question = step.question ?? { text: '', isBuilt: false, answers: [] }
      const isRight = type === 'right'
      const place = question.answers.filter((each) => each.isRight).length + 1
      const added = {
        answer,
        why,
        isRight,
        ...(isRight && question.isOrdered === true && { place }),
      }
      return { ...step, question: { ...question, answers: [...question.answers, added] } }
    }
    default:
      return { ...step, lines: [...step.lines, line] }
  }
}

/** The servers of a scenario as they begin. */
export function serversOf(
  scenario: Scenario,
): readonly (InitialServer & { readonly id: ServerId })[] {
  return firstServers(scenario, 'cluster', 'spare').map((id) => ({
    id,
    ...initialStateOf(scenario, id),
  }))
}
