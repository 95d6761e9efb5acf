import { useEffect, useRef, useState } from 'react'

import {
  builtAnswer,
  inOrder,
  instructionOf,
  mistakesIn,
  solutionOf,
} from '../../../course/lesson/answers'
import { answerWords, type Answer, type Question } from '../../../deck/lesson'
import { speak } from '../../../playground/store/spoken-store'
import { Icon } from '../../parts/Icon'
import type { Scene } from '../../picture/scene/scene'
import styles from './Question.module.css'
import { AnswerText, Reasons } from './QuestionReasons'
import { useMarks, usePictureAnswers } from './targets'

interface QuestionFormProps {
  readonly question: Question
  /** The answer whose reason is shown. */
  readonly chosen: Answer | null
  /** Whether the learner has asked to see `chosen`, instead of finding it. */
  readonly isRevealed?: boolean
  /** waiting: it has its room, but is not shown yet. closed: it takes no more answers, and shows all reasons. */
  readonly state: 'waiting' | 'open' | 'closed'
  /** The picture, unless it is the cluster's. */
  readonly still: Scene | null
  readonly onAnswer: (answer: Answer) => void
}

/** A question with its answers and their reasons. What an answer means can be clicked in the picture, too. */
export function QuestionForm(props: QuestionFormProps) {
  const { question, chosen, state, still, onAnswer } = props
  const { text, answers, isBuilt, isOrdered = false } = question
  const [marked, setMarked] = useState<readonly Answer[]>([])
  const [hasHint, setHasHint] = useState(false)
  const isOpen = state === 'open'
  useEffect(() => {
    // A frame stays silent while the reader is elsewhere in its article.
    if (!isOpen || !document.hasFocus()) return undefined
    speak(text, 'question')
    return () => speak('', 'question')
  }, [isOpen, text])
  function choose(answer: Answer): void {
    if (!isOpen) return
    if (!isBuilt) return onAnswer(answer)
    setHasHint(false)
    setMarked((old) => toggled(question, old, answer))
  }
  function check(): void {
    // An author may ask a question to which none of the answers applies.
    if (marked.length === 0 && solutionOf(question).length > 0) setHasHint(true)
    else onAnswer(builtAnswer(question, marked))
  }
  usePictureAnswers(isOpen ? question : null, still, choose)
  useMarks(isOpen ? marked : null, still)
  const given = chosen === null ? null : partsOf(question, chosen)
  const pressed = isBuilt && isOpen ? marked : (given ?? [])
  const shown = isOrdered && state === 'closed' ? inOrder(answers) : answers
  return (
    <fieldset className={styles.question} data-waiting={state === 'waiting'}>
      <legend>
        {text} {isBuilt && <small>{instructionOf(question)}</small>}
      </legend>
      <div className={styles.answers} data-layout={layoutOf(question)}>
        {shown.map((each) => (
          <button
            key={answers.indexOf(each)}
            type="button"
            aria-label={typeof each.answer === 'string' ? undefined : answerWords(each)}
            aria-pressed={pressed.includes(each)}
            aria-disabled={!isOpen}
            data-right={
              given === null ? undefined : judge(each, { given, pressed, isOpen, isOrdered })
            }
            onClick={() => choose(each)}
          >
            {isOrdered && <b className={styles.place}>{pressed.indexOf(each) + 1 || ''}</b>}
            <AnswerText answer={each} among={answers} />
          </button>
        ))}
        {isOrdered && (
          <FormButton
            label="Undo"
            isEnabled={isOpen && marked.length > 0}
            onClick={() => setMarked(marked.slice(0, -1))}
          />
        )}
        {isBuilt && <FormButton label="Check" isEnabled={isOpen} onClick={check} />}
      </div>
      <Feedback {...props} hasHint={hasHint && isOpen} />
    </fieldset>
  )
}

interface FormButtonProps {
  readonly label: 'Undo' | 'Check'
  readonly isEnabled: boolean
  readonly onClick: () => void
}

/** It keeps the focus when it becomes disabled. */
function FormButton({ label, isEnabled, onClick }: FormButtonProps) {
  return (
    <button
      type="button"
      className={label === 'Check' ? styles.check : styles.undo}
      aria-disabled={!isEnabled}
      onClick={isEnabled ? onClick : undefined}
    >
      {label}
    </button>
  )
}

function toggled(question: Question, marked: readonly Answer[], answer: Answer): readonly Answer[] {
  const next = marked.includes(answer)
    ? marked.filter((each) => each !== answer)
    : [...marked, answer]
  return question.isOrdered === true ? next : question.answers.filter((each) => next.includes(each))
}

interface Attempt {
  /** The answers that were checked last, and those that are pressed now. */
  readonly given: readonly Answer[]
  readonly pressed: readonly Answer[]
  readonly isOpen: boolean
  readonly isOrdered: boolean
}

/** Whether an answer is drawn as right or wrong. Undefined if it has not been checked as it stands now. */
function judge(
  answer: Answer,
  { given, pressed, isOpen, isOrdered }: Attempt,
): boolean | undefined {
  const at = given.indexOf(answer)
  if (!isOpen) return at >= 0 || answer.isRight ? answer.isRight : undefined
  if (at < 0 || !pressed.includes(answer)) return undefined
  if (!isOrdered) return answer.isRight
  const followsMistake = given.slice(0, at).some(({ place }, i) => place !== i + 1)
  return followsMistake || pressed[at] !== answer ? undefined : answer.place === at + 1
}

interface FeedbackProps extends QuestionFormProps {
  /** Whether Check was pressed with nothing marked. */
  readonly hasHint: boolean
}

/** The verdict and the reasons. A slide gives them a fixed height, so that its picture keeps its size. */
function Feedback({ question, chosen, isRevealed = false, state, hasHint }: FeedbackProps) {
  const { answers, isBuilt, isOrdered = false } = question
  const given = chosen === null ? [] : partsOf(question, chosen)
  const explained = isBuilt ? mistakesIn(question, given) : given
  const verdict = useRef<HTMLParagraphElement>(null)
  useEffect(() => {
    // A frame must not scroll the page around it, unless the reader is at work in it.
    if ((chosen !== null || hasHint) && document.hasFocus())
      verdict.current?.scrollIntoView({ block: 'nearest' })
  }, [chosen, hasHint])
  return (
    <div data-feedback={isOrdered ? 'short' : 'long'}>
      <p ref={verdict} className={styles.why} role="status">
        {hasHint && 'Nothing is marked yet. Choose at least one answer, then press Check.'}
        {chosen !== null && !hasHint && (
          <>
            {isRevealed ? (
              <b>The answer is marked.</b>
            ) : (
              <b data-right={chosen.isRight}>
                <Icon name={chosen.isRight ? 'ok' : 'bad'} />
                {chosen.isRight ? 'Right.' : 'Not quite.'}
              </b>
            )}{' '}
            {isBuilt && chosen.isRight ? '' : chosen.why}
          </>
        )}
      </p>
      {chosen !== null && (
        <details
          key={state}
          className={styles.others}
          ref={state !== 'open' && !isOrdered ? openIfItFits : undefined}
          onToggle={({ currentTarget: details }) => {
            // Reasons that open by themselves must not push the verdict out of view.
            if (details.matches(':focus-within')) details.scrollIntoView({ block: 'nearest' })
          }}
        >
          <summary>All reasons</summary>
          <Reasons
            answers={answers.filter((each) => isOrdered || !explained.includes(each))}
            among={answers}
          />
        </details>
      )}
    </div>
  )
}

/** Opens the reasons, unless the box that they scroll in would cut them off. */
function openIfItFits(details: HTMLDetailsElement | null): void {
  if (details === null) return
  let box = details.parentElement
  while (box !== null && getComputedStyle(box).overflowY !== 'auto') box = box.parentElement
  details.open = true
  if (box !== null && box.scrollHeight > box.clientHeight) details.open = false
}

/** What the chosen answer consists of. The player names the solution of a built question by its first part. */
function partsOf(question: Question, chosen: Answer): readonly Answer[] {
  return question.isBuilt ? (chosen.marked ?? solutionOf(question)) : [chosen]
}

function layoutOf({
  answers,
  isBuilt,
  isOrdered,
}: Question): 'order' | 'logs' | 'marks' | 'long' | 'short' {
  if (isOrdered === true) return 'order'
  if (answers.some(({ answer }) => typeof answer !== 'string' && answer.type === 'log'))
    return 'logs'
  const longest = answers.length > 3 && !isBuilt ? 12 : 20
  if (answers.some((each) => answerWords(each).length > longest)) return 'long'
  return isBuilt ? 'marks' : 'short'
}
