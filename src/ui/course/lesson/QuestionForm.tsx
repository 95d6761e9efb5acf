import { useEffect, useRef, useState } from 'react'

import { builtAnswer, mistakesIn } from '../../../course/lesson/answers'
import { answerWords, type Answer, type Question } from '../../../course/lesson/lesson'
import { Icon } from '../../parts/Icon'
import type { Stores } from '../../parts/stores'
import styles from './Question.module.css'
import { AnswerText, Reasons } from './QuestionReasons'
import { useMarks, usePictureAnswers } from './targets'

interface QuestionFormProps {
  readonly question: Question
  /** The answer whose reason is shown. */
  readonly chosen: Answer | null
  /** waiting: it has its room, but is not shown yet. closed: it takes no more answers, and shows all reasons. */
  readonly state: 'waiting' | 'open' | 'closed'
  /** The picture, unless it is the cluster's. */
  readonly still: Stores | null
  readonly onAnswer: (answer: Answer) => void
}

/** A question with its answers and their reasons. What an answer means can be clicked in the picture, too. */
export function QuestionForm({ question, chosen, state, still, onAnswer }: QuestionFormProps) {
  const { text, answers, isBuilt } = question
  const [marked, setMarked] = useState<readonly Answer[]>([])
  const isOpen = state === 'open'
  function choose(answer: Answer): void {
    if (!isOpen) return
    if (!isBuilt) return onAnswer(answer)
    setMarked((old) => answers.filter((each) => old.includes(each) !== (each === answer)))
  }
  usePictureAnswers(isOpen ? question : null, still, choose)
  useMarks(isOpen ? marked : null, still)
  const given = chosen === null ? null : partsOf(question, chosen)
  const pressed = isBuilt && isOpen ? marked : (given ?? [])
  const isJudged = (each: Answer) =>
    given !== null &&
    (isOpen ? given.includes(each) && pressed.includes(each) : given.includes(each) || each.isRight)
  const explained = isBuilt ? mistakesIn(question, given ?? []) : given
  return (
    <fieldset className={styles.question} data-waiting={state === 'waiting'}>
      <legend>
        {text} {isBuilt && <small>Mark all that apply.</small>}
      </legend>
      <div className={styles.answers} data-layout={layoutOf(question)}>
        {answers.map((each, i) => (
          <button
            key={i}
            type="button"
            aria-label={typeof each.answer === 'string' ? undefined : answerWords(each)}
            aria-pressed={pressed.includes(each)}
            aria-disabled={!isOpen}
            data-right={isJudged(each) ? each.isRight : undefined}
            onClick={() => choose(each)}
          >
            <AnswerText answer={each} among={answers} />
          </button>
        ))}
        {isBuilt && (
          <button
            type="button"
            className={styles.check}
            aria-disabled={!isOpen}
            onClick={() => isOpen && onAnswer(builtAnswer(question, marked))}
          >
            Check
          </button>
        )}
      </div>
      <Verdict chosen={chosen} why={isBuilt && chosen?.isRight === true ? '' : chosen?.why} />
      {chosen !== null && (
        <details key={state} className={styles.others} open={!isOpen}>
          <summary>All reasons</summary>
          <Reasons
            answers={answers.filter((each) => explained?.includes(each) !== true)}
            among={answers}
          />
        </details>
      )}
    </fieldset>
  )
}

/** What the chosen answer consists of. The player names the solution of a built question by its first part. */
function partsOf({ answers, isBuilt }: Question, chosen: Answer): readonly Answer[] {
  return isBuilt ? (chosen.marked ?? answers.filter(({ isRight }) => isRight)) : [chosen]
}

function layoutOf({ answers, isBuilt }: Question): 'logs' | 'marks' | 'long' | 'short' {
  if (answers.some(({ answer }) => typeof answer !== 'string' && answer.type === 'log'))
    return 'logs'
  const longest = answers.length > 3 && !isBuilt ? 12 : 20
  if (answers.some((each) => answerWords(each).length > longest)) return 'long'
  return isBuilt ? 'marks' : 'short'
}

function Verdict({
  chosen,
  why,
}: {
  readonly chosen: Answer | null
  readonly why: string | undefined
}) {
  const element = useRef<HTMLParagraphElement>(null)
  useEffect(() => {
    // A frame must not scroll the page around it, unless the reader is at work in it.
    if (chosen !== null && document.hasFocus())
      element.current?.scrollIntoView({ block: 'nearest' })
  }, [chosen])
  return (
    <p ref={element} className={styles.why} role="status">
      {chosen !== null && (
        <>
          <b data-right={chosen.isRight}>
            <Icon name={chosen.isRight ? 'ok' : 'bad'} />
            {chosen.isRight ? 'Right.' : 'Not quite.'}
          </b>{' '}
          {why}
        </>
      )}
    </p>
  )
}
