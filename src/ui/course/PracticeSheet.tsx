import { entriesBetween, firstIndex, lastIndex } from '../../raft/index'
import { courseText, readLesson } from '../../scenario/lesson/course'
import { answerWords, type Question } from '../../scenario/lesson/lesson'
import { practiceName, practiceOf, practiceTitle } from '../../scenario/practice/practice'
import { lessonMoments } from '../../scenario/run/lesson-moments'
import { logOf } from '../../world/queries'
import type { World } from '../../world/world'
import { tintOf } from '../parts/server-view'
import { showAside } from '../present/still'
import styles from './PracticeSheet.module.css'

const questionsPerSheet = 6
const letters = 'abcd'

interface SheetQuestion extends Question {
  readonly name: string
  readonly situation: string
  readonly world: World
}

/** Prints a practice question and those of the next seeds. The answer key begins on a page of its own. */
export async function printPractice(name: string): Promise<void> {
  const practice = practiceOf(name)
  if (practice === null) throw new Error(`${name} is no practice question.`)
  const { kind, seed } = practice
  const questions = await Promise.all(
    Array.from({ length: questionsPerSheet }, (_, i) =>
      sheetQuestion(practiceName({ kind, seed: seed + i })),
    ),
  )
  const sheet = (
    <PracticeSheet title={`Raft, sheet ${seed}: ${practiceTitle(kind)}`} questions={questions} />
  )
  const { remove } = await showAside(styles.sheet, sheet)
  addEventListener('afterprint', remove, { once: true })
  print()
}

async function sheetQuestion(name: string): Promise<SheetQuestion> {
  const { scenario, steps } = readLesson({ name, text: courseText(name) ?? '' })
  const [step] = steps
  const [world] = await lessonMoments(scenario, 1)
  if (step?.question == null || world === undefined) throw new Error(`${name} asks nothing.`)
  return { ...step.question, name, situation: step.say.text, world }
}

function PracticeSheet({
  title,
  questions,
}: {
  readonly title: string
  readonly questions: readonly SheetQuestion[]
}) {
  return (
    <>
      <section aria-label="Questions">
        <h1>{title}</h1>
        {questions.map(({ name, situation, text, answers, world }, i) => (
          <article key={name} className={styles.question}>
            <p>
              <b>{i + 1}.</b> {situation} <b>{text}</b>
            </p>
            <ServerTable world={world} />
            <ol>
              {answers.map(answerWords).map((words, place) => (
                <li key={words}>
                  ({letters[place]}) {words}
                </li>
              ))}
            </ol>
          </article>
        ))}
      </section>
      <section aria-label="Answer key" className={styles.key}>
        <h1>Answer key</h1>
        <p>{title}</p>
        {questions.flatMap(({ name, answers }, i) =>
          answers.map(
            (answer, place) =>
              answer.isRight && (
                <p key={name}>
                  <b>
                    {i + 1}. ({letters[place]}) {answerWords(answer)}.
                  </b>{' '}
                  {answer.why}
                  <small>{`${location.origin}${location.pathname}#/learn/${name}`}</small>
                </p>
              ),
          ),
        )}
      </section>
    </>
  )
}

function ServerTable({ world }: { readonly world: World }) {
  const slots = Object.values(world.servers)
  const length = Math.max(...slots.map((slot) => lastIndex(logOf(slot))))
  return (
    <table>
      {length > 0 && <caption>Each box is a log entry with its term, below its index.</caption>}
      <thead>
        <tr>
          <th>Server</th>
          <th>Term</th>
          <th>Vote</th>
          {Array.from({ length }, (_, i) => (
            <th key={i}>{i + 1}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {slots.map(({ id, server, disk }) => {
          const { currentTerm, votedFor, log } = server?.raft ?? disk
          return (
            <tr key={id}>
              <th>
                {id} {server?.raft.role.type ?? 'crashed'}
              </th>
              <td>{currentTerm}</td>
              <td>{votedFor ?? 'none'}</td>
              {entriesBetween(log, firstIndex(log), lastIndex(log)).map(({ term }, i) => (
                <td key={i} data-tint={tintOf(term)}>
                  {term}
                </td>
              ))}
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
