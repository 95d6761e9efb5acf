import type { ReactNode } from 'react'

import { instructionOf, solutionOf } from '../../../../course/lesson/answers'
import { serversOf } from '../../../../core/world/queries'
import type { World } from '../../../../core/world/world'
import type { Lesson, Question } from '../../../../deck/lesson'
import { queueOf } from '../../../../runtime/cluster/paused'
import { rem } from '../../../parts/text-scale'
import type { Scene } from '../../../picture/scene/scene'
import { SceneProvider } from '../../../picture/scene/SceneProvider'
import { SlidePicture, viewOf } from '../../../picture/slide/SlidePicture'
import { specOf } from '../../../picture/slide/picture-spec'
import { showAside } from '../../../picture/slide/aside'
import styles from './Handout.module.css'
import { Interlude, StepCode } from '../StepText'
import { AnswerText, Reasons } from '../QuestionReasons'
import { slideScenes } from './slide-scenes'

/** Prints a lesson: a picture for each step, its sentences and its question, and all reasons at the end. */
export async function printLesson(lesson: Lesson): Promise<void> {
  const { remove } = await showHandout(lesson)
  addEventListener('afterprint', remove, { once: true })
  print()
}

/** Draws the handout beside the screen. Until it is removed, it is printed instead of the page. */
export async function showHandout(lesson: Lesson): ReturnType<typeof showAside> {
  const steps = await stepsOnPaper(lesson, lesson.steps.length, false)
  return showAside(
    styles.handout,
    <>
      <h1>{lesson.title}</h1>
      {steps}
      {lesson.steps.some(({ question }) => question !== null) && (
        <section>
          <h2>Answers</h2>
          {lesson.steps.map(
            ({ question }, i) =>
              question && <AnswerKey key={i} number={i + 1} question={question} />,
          )}
        </section>
      )}
    </>,
  )
}

/** What a lesson is about, and its first `count` steps, each with its picture below its sentence. */
export async function stepsOnPaper(
  lesson: Lesson,
  count: number,
  isAnswered: boolean,
): Promise<ReactNode> {
  const sceneAt = slideScenes(lesson)
  const stills = await Promise.all(Array.from({ length: count }, (_, i) => sceneAt(i)))
  return (
    <>
      <p>
        {lesson.about} {lesson.source !== '' && `(${lesson.source})`}
      </p>
      <ol>
        {stills.map(({ text, scene }, index) => (
          <li key={index} className={styles.step}>
            <div className={styles.figure}>
              <b>{index + 1}.</b>
              <StepSentence {...{ lesson, index, text }} />
              {!repeatsChart(lesson, index) && <PaperPicture {...{ lesson, index, scene }} />}
            </div>
            <div className={styles.task}>
              <StepTask {...{ lesson, index, isAnswered }} />
            </div>
          </li>
        ))}
      </ol>
    </>
  )
}

/** Only its sliders change the chart of timing, so on paper it is the same in every step. */
function repeatsChart({ steps }: Lesson, index: number): boolean {
  return [steps[index - 1], steps[index]].every((step) => step?.parts.has('timing') === true)
}

/** A picture is drawn as for a laptop, where its labels have room, and printed smaller. */
const paperScale = 2 / 3

function PaperPicture({ lesson, index, scene }: StepProps & { readonly scene: Scene }) {
  const height = pictureHeight({ lesson, index }, scene.world)
  return (
    <div className={styles.picture} style={{ height: rem(height * paperScale) }}>
      <div
        style={{ width: `${100 / paperScale}%`, height: rem(height), scale: String(paperScale) }}
      >
        <StepPicture lesson={lesson} index={index} scene={scene} />
      </div>
    </div>
  )
}

/** So many messages would form a heap in a ring of the usual size. */
const crowd = 4

/** The pixels that a step's picture needs, before it is scaled. */
function pictureHeight({ lesson, index }: StepProps, world: World | null): number {
  const servers = serversOf(world).length
  const { parts, look, supposition } = specOf(lesson, index)
  const view = viewOf(parts)
  const hasInset = parts.has('history') || (parts.has('fields') && look?.type === 'message')
  if (parts.has('timing')) return 400
  if (supposition !== undefined) return 290
  if (hasInset) return view !== 'both' ? 300 : parts.has('history') ? 375 : 440
  if (view === 'logs') return 90 + servers * (parts.has('sessions') ? 60 : 46)
  const messages = world !== null && parts.has('messages') ? queueOf(world).length : 0
  if (messages >= crowd) return servers <= 3 ? 400 : 460
  return servers === 1 ? 170 : servers <= 3 ? 295 : 375
}

interface StepProps {
  readonly lesson: Lesson
  /** Counted from 0. */
  readonly index: number
}

/** The picture of a step, with the parts that the step shows. */
export function StepPicture({ lesson, index, scene }: StepProps & { readonly scene: Scene }) {
  return (
    <SceneProvider value={scene}>
      <SlidePicture spec={specOf(lesson, index)} />
    </SceneProvider>
  )
}

/** All that a step says and asks. With `isAnswered`, the reasons take the place of the choices. */
export function StepWords(
  props: StepProps & { readonly text: string; readonly isAnswered: boolean },
) {
  return (
    <div className={styles.words}>
      <StepSentence {...props} />
      <StepTask {...props} />
    </div>
  )
}

function StepSentence({ lesson, index, text }: StepProps & { readonly text: string }) {
  return (
    <div className={styles.words}>
      <p>
        <Interlude lesson={lesson} index={index} />
        {text}
      </p>
      <StepCode step={lesson.steps[index]} />
    </div>
  )
}

function StepTask({ lesson, index, isAnswered }: StepProps & { readonly isAnswered: boolean }) {
  const question = lesson.steps[index]?.question ?? null
  const goal = index === 0 && lesson.goal !== null && <b>Your goal: {lesson.goal.text}</b>
  return (
    <>
      <div className={styles.words}>
        {isAnswered && goal}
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
      {!isAnswered && question !== null && (
        <p className={styles.stop}>Decide first, and cover what follows. It may show the answer.</p>
      )}
      {/* The goal would give an open prediction away, so it comes after that line. */}
      {!isAnswered && goal && (
        <>
          <div className={styles.words}>{goal}</div>
          <p className={styles.stop}>
            Find your own run first. A solution follows below this line.
          </p>
        </>
      )}
    </>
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
