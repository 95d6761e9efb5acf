import type { ReactNode } from 'react'

import { entriesOf, lastIndex } from '../../../../core/raft/index'
import { courseLesson } from '../../../../course/lesson/course-text'
import type { Lesson, LessonStep, Question } from '../../../../deck/lesson'
import { practiceName, practiceOf, practiceTitle } from '../../../../course/practice/practice'
import { lessonLink } from '../../../../route'
import { logOf } from '../../../../core/world/queries'
import { diskOf } from '../../../../core/world/disk-of'
import type { World } from '../../../../core/world/world'
import { loadHistoryReader } from '../../../playground/scene/scene-source'
import { AnswerText, Reasons } from '../QuestionReasons'
import { slideScenes } from './slide-scenes'
import { EntryCell } from '../../../picture/logs/EntryCell'
import { showAside } from '../../../picture/slide/aside'
import { TableHead } from '../../../parts/TableHead'
import { StepCode } from '../StepText'
import styles from './PracticeSheet.module.css'

const questionsPerSheet = 6
const letters = 'abcdefghijklmnop'

/** A lesson whose first step asks a question, and its name in addresses. */
interface Asking {
  readonly name: string
  readonly lesson: Lesson
}

interface SheetQuestion extends Question {
  readonly name: string
  readonly step: LessonStep
  /** The servers, or what their clients saw if the question is about that. Null if it is about a rule. */
  readonly figure: ReactNode
}

/** Prints a practice question and those of the next seeds. */
export async function printPractice(first: string): Promise<void> {
  const practice = practiceOf(first)
  if (practice === null) throw new Error(`${first} is no practice question.`)
  const { kind, seed } = practice
  const lessons = Array.from({ length: questionsPerSheet }, (_, i) => {
    const name = practiceName({ kind, seed: seed + i })
    return { name, lesson: courseLesson(name) }
  })
  await printSheet(`Raft, sheet ${seed}: ${practiceTitle(kind)}`, lessons)
}

/** Prints the first question of each lesson. The answer key begins on a page of its own. */
export async function printSheet(title: string, lessons: readonly Asking[]): Promise<void> {
  const questions = await Promise.all(lessons.map(sheetQuestion))
  const { remove } = await showAside(
    styles.sheet,
    <>
      <Questions title={title} questions={questions} />
      <AnswerKey title={title} questions={questions} />
    </>,
  )
  addEventListener('afterprint', remove, { once: true })
  print()
}

async function sheetQuestion({ name, lesson }: Asking): Promise<SheetQuestion> {
  const [step] = lesson.steps
  if (step?.question == null) throw new Error(`${name} asks nothing.`)
  const figure = practiceOf(name) === null ? null : await figureOf(lesson, step)
  return { ...step.question, name, step, figure }
}

async function figureOf(lesson: Lesson, { parts }: LessonStep): Promise<ReactNode> {
  const { cluster, scene } = await slideScenes(lesson)(0)
  const { world } = scene
  if (world === null) return null
  if (!parts.has('history')) return serverTable(world, parts)
  const [{ HistoryOnPaper }, { historyAt }] = await Promise.all([
    import('../../../picture/history/SlideHistory'),
    loadHistoryReader(),
  ])
  const history = await historyAt(cluster, world)
  return history && <HistoryOnPaper history={history} />
}

interface SheetProps {
  readonly title: string
  readonly questions: readonly SheetQuestion[]
}

function Questions({ title, questions }: SheetProps) {
  return (
    <section aria-label="Questions">
      <h1>{title}</h1>
      <p className={styles.name}>Name:</p>
      {questions.map(({ name, step, text, isBuilt, answers, figure }, i) => (
        <article key={name} className={styles.question}>
          <p>
            <b>{i + 1}.</b> {step.say.text} <b>{text}</b> {isBuilt && 'Mark all that apply.'}
          </p>
          <StepCode step={step} />
          {figure}
          <ol data-built={isBuilt}>
            {answers.map((answer, place) => (
              <li key={place}>
                ({letters[place]}) <AnswerText answer={answer} among={answers} />
              </li>
            ))}
          </ol>
        </article>
      ))}
    </section>
  )
}

function AnswerKey({ title, questions }: SheetProps) {
  return (
    <section aria-label="Answer key" className={styles.key}>
      <h1>Answer key</h1>
      <p>{title}</p>
      {questions.map(({ name, answers }, i) => (
        <div key={name}>
          <b>
            {i + 1}.
            {answers.map(
              (answer, place) =>
                answer.isRight && (
                  <span key={place}>
                    {' '}
                    ({letters[place]}) <AnswerText answer={answer} among={answers} />
                  </span>
                ),
            )}
          </b>
          <Reasons answers={answers} />
          <small>{location.origin + location.pathname + lessonLink(name)}</small>
        </div>
      ))}
    </section>
  )
}

function serverTable(world: World, parts: LessonStep['parts']): ReactNode {
  const slots = Object.values(world.servers)
  const length = Math.max(...slots.map((slot) => lastIndex(logOf(slot))))
  const hasTerms = parts.has('terms')
  const indexes = Array.from({ length }, (_, i) => `${i + 1}`)
  return (
    <table>
      {length > 0 && <caption>Each box is a log entry with its term, below its index.</caption>}
      <TableHead columns={['Server', ...(hasTerms ? ['Term', 'Vote'] : []), ...indexes]} />
      <tbody>
        {slots.map((slot) => {
          const { id, server } = slot
          const { currentTerm, votedFor, log } = server?.raft ?? diskOf(slot)
          return (
            <tr key={id}>
              <th>
                {id}{' '}
                {server === null ? 'crashed' : parts.has('roles') ? server.raft.role.type : 'runs'}
              </th>
              {hasTerms && <td>{currentTerm}</td>}
              {hasTerms && <td>{votedFor ?? 'none'}</td>}
              {log.baseIndex > 0 && (
                <td colSpan={log.baseIndex} className={styles.entry}>
                  <span className={styles.snapshot}>snapshot</span>
                </td>
              )}
              {entriesOf(log).map(({ term }, i) => (
                <td key={i} className={styles.entry}>
                  <EntryCell term={term} text="" form="flat" isCommitted={false} />
                </td>
              ))}
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
