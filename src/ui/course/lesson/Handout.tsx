import { instructionOf, solutionOf } from '../../../course/lesson/answers'
import type { Lesson, Question } from '../../../course/lesson/lesson'
import { isBreakIt } from '../../../course/lesson/puzzle'
import { StoresContext, type Stores } from '../../parts/stores'
import { SlidePicture } from '../../picture/slide/SlidePicture'
import { specOf } from '../../picture/slide/picture-spec'
import { showAside } from '../../picture/slide/still'
import { StepCode } from './StepCode'
import styles from './Handout.module.css'
import { Interlude } from './Interlude'
import { AnswerText, Reasons } from './QuestionReasons'
import { rehearse, type RehearsedStep } from './rehearsal'

/** Prints a lesson: a picture for each step, its sentences and its question, and all reasons at the end. */
export async function printLesson(lesson: Lesson): Promise<void> {
  const rehearsed = rehearse(lesson)
  const stills = await Promise.all(lesson.steps.map((_, i) => rehearsed(i)))
  const { remove } = await showAside(styles.handout, <Handout lesson={lesson} stills={stills} />)
  addEventListener('afterprint', remove, { once: true })
  print()
}

function Handout({
  lesson,
  stills,
}: {
  readonly lesson: Lesson
  readonly stills: readonly RehearsedStep[]
}) {
  return (
    <>
      <h1>{lesson.title}</h1>
      <p>
        {lesson.about} {lesson.source !== '' && `(${lesson.source})`}
      </p>
      <ol>
        {stills.map(({ text, stores }, i) => (
          <li
            key={i}
            data-asks={lesson.steps[i]?.question != null || (i === 0 && lesson.goal !== null)}
          >
            <StepPicture lesson={lesson} index={i} stores={stores} />
            <div className={styles.step}>
              <b>{i + 1}.</b>
              <StepWords lesson={lesson} index={i} text={text} />
            </div>
          </li>
        ))}
      </ol>
      {lesson.steps.some(({ question }) => question !== null) && (
        <section>
          <h2>Answers</h2>
          {lesson.steps.map(
            ({ question }, i) =>
              question && <AnswerKey key={i} number={i + 1} question={question} />,
          )}
        </section>
      )}
    </>
  )
}

interface StepProps {
  readonly lesson: Lesson
  /** Counted from 0. */
  readonly index: number
}

/** The picture of a rehearsed step, with the parts that the step shows. */
export function StepPicture({ lesson, index, stores }: StepProps & { readonly stores: Stores }) {
  return (
    <StoresContext value={stores}>
      <SlidePicture spec={specOf(lesson, index)} />
    </StoresContext>
  )
}

/** All that a step says and asks. With `isAnswered`, the reasons take the place of the choices. */
export function StepWords({
  lesson,
  index,
  text,
  isAnswered = false,
}: StepProps & { readonly text: string; readonly isAnswered?: boolean }) {
  const question = lesson.steps[index]?.question ?? null
  // The goal would give an open prediction away.
  const goalStep = isBreakIt(lesson) && !isAnswered ? 1 : 0
  return (
    <div className={styles.words}>
      <p>
        <Interlude lesson={lesson} index={index} />
        {text}
      </p>
      <StepCode step={lesson.steps[index]} />
      {index === goalStep && lesson.goal !== null && <b>Your goal: {lesson.goal.text}</b>}
      {question !== null && (
        <b>
          {question.text} {!isAnswered && instructionOf(question)}
        </b>
      )}
      {question !== null && isAnswered && <Reasons answers={question.answers} />}
      {!isAnswered &&
        question?.answers.map((answer, nth) => (
          <p key={nth} className={styles.choice}>
            {letterOf(nth)}) <AnswerText answer={answer} among={question.answers} />
          </p>
        ))}
    </div>
  )
}

function AnswerKey({ number, question }: { readonly number: number; readonly question: Question }) {
  const { text, answers } = question
  const letters = solutionOf(question).map((answer) => letterOf(answers.indexOf(answer)))
  return (
    <div className={styles.key}>
      <p>
        <b>
          {number}. {letters.join(', ')}.
        </b>{' '}
        {text}
      </p>
      <Reasons answers={answers} />
    </div>
  )
}

function letterOf(answer: number): string {
  return String.fromCodePoint(65 + answer)
}
