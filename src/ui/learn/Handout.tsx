import { answerWords, type Lesson, type LessonStep } from '../../scenario/lesson/lesson'
import { StoresContext } from '../parts/stores'
import { SlidePicture } from '../present/SlidePicture'
import { specOf } from '../present/picture-spec'
import { showAside } from '../present/still'
import styles from './Handout.module.css'
import { Interlude } from './Interlude'
import { rehearse, type RehearsedStep } from './rehearsal'

/** Prints a lesson: a picture for each step, its sentences and its question, and the answers at the end. */
export async function printLesson(lesson: Lesson): Promise<void> {
  const rehearsed = rehearse(lesson)
  const stills = await Promise.all(
    lesson.steps.map(async (step, i) => ({ ...(await rehearsed(i)), step })),
  )
  const handout = <Handout lesson={lesson} stills={stills} />
  const { remove } = await showAside(styles.handout, handout)
  addEventListener('afterprint', remove, { once: true })
  print()
}

interface HandoutProps {
  readonly lesson: Lesson
  readonly stills: readonly Still[]
}

function Handout({ lesson, stills }: HandoutProps) {
  return (
    <>
      <h1>{lesson.title}</h1>
      <p>
        {lesson.about} {lesson.source !== '' && `(${lesson.source})`}
      </p>
      <ol>
        {stills.map(({ text, step: { question }, stores }, i) => (
          <li key={i} data-asks={question !== null || (i === 0 && lesson.goal !== null)}>
            <StoresContext value={stores}>
              <SlidePicture spec={specOf(lesson, i)} />
            </StoresContext>
            <p>
              <Interlude lesson={lesson} index={i} />
              {text}
            </p>
            {i === 0 && lesson.goal !== null && (
              <p>
                <b>Your goal: {lesson.goal.text}</b>
              </p>
            )}
            {question !== null && (
              <div className={styles.question}>
                <b>{question.text}</b>
                {question.answers.map((answer, nth) => (
                  <p key={nth}>
                    {letterOf(nth)}) {answerWords(answer)}
                  </p>
                ))}
              </div>
            )}
          </li>
        ))}
      </ol>
      <Answers stills={stills} />
    </>
  )
}

function Answers({ stills }: { readonly stills: readonly Still[] }) {
  const answers = stills.flatMap(({ step: { question } }, i) => {
    const right = question?.answers.find(({ isRight }) => isRight)
    if (question === null || right === undefined) return []
    return [{ number: i + 1, letter: letterOf(question.answers.indexOf(right)), right }]
  })
  if (answers.length === 0) return null
  return (
    <section>
      <h2>Answers</h2>
      {answers.map(({ number, letter, right }) => (
        <p key={number}>
          {number}.{' '}
          <b>
            {letter}) {answerWords(right)}.
          </b>{' '}
          {right.why}
        </p>
      ))}
    </section>
  )
}

/** A step with its sentences and everything that draws its picture. */
interface Still extends RehearsedStep {
  readonly step: LessonStep
}

function letterOf(answer: number): string {
  return String.fromCodePoint(65 + answer)
}
