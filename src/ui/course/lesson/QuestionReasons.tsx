import { Fragment } from 'react'

import { byReason } from '../../../course/lesson/answers'
import { answerWords, type Answer } from '../../../deck/lesson'
import { LogCells } from '../../picture/logs/LogCells'
import { Icon } from '../../parts/Icon'
import styles from './Question.module.css'

interface AnswerTextProps {
  readonly answer: Answer
  /** All answers of its question. Entries that are all of one server don't repeat its name. */
  readonly among?: readonly Answer[] | undefined
}

/** An answer as words, or a log as cells. It reads no store, so it can stand on paper too. */
export function AnswerText({ answer: whole, among = [] }: AnswerTextProps) {
  const { answer } = whole
  if (typeof answer === 'string') return answer
  if (answer.type === 'log') return <LogCells terms={answer.terms} />
  if (answer.type !== 'entry' || among.length < 2) return answerWords(whole)
  const isOneLog = among.every(
    ({ answer: other }) =>
      typeof other !== 'string' && other.type === 'entry' && other.server === answer.server,
  )
  return isOneLog ? `Entry ${answer.index}` : answerWords(whole)
}

/** Why each of these answers is right or wrong. A reason that several share is given once. */
export function Reasons({
  answers,
  among = answers,
}: {
  readonly answers: readonly Answer[]
  readonly among?: readonly Answer[]
}) {
  return (
    <ul className={styles.reasons}>
      {byReason(answers).map(({ answers: same, why, isRight }, place) => (
        <li key={place}>
          {same[0]?.place !== undefined ? (
            <b>{same[0].place}. </b>
          ) : (
            <span role="img" aria-label={isRight ? 'Right:' : 'Wrong:'} data-right={isRight}>
              <Icon name={isRight ? 'ok' : 'bad'} />
            </span>
          )}
          <b>
            {same.map((answer, i) => (
              <Fragment key={i}>
                {i > 0 && ' · '}
                <AnswerText answer={answer} among={among} />
              </Fragment>
            ))}
            {same[0]?.place === undefined && ':'}
          </b>{' '}
          {why}
        </li>
      ))}
    </ul>
  )
}
