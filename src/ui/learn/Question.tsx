import { useEffect, useRef } from 'react'

import { answerWords, type Question as LessonQuestion } from '../../scenario/lesson/lesson'
import { Icon } from '../parts/Icon'
import { useStores } from '../parts/stores'
import styles from './Lesson.module.css'
import { isMoving, type LessonPlayer } from './lesson-player'
import { isMeant } from './targets'
import { usePlayerState } from './use-player'

interface QuestionProps {
  readonly player: LessonPlayer
  readonly question: LessonQuestion
}

/** A question with its answers, once the picture stands still. What an answer means can be chosen there, too. */
export function Question({ player, question: { text, answers } }: QuestionProps) {
  const stores = useStores()
  const { chosen, isAsking, phase, still } = usePlayerState(player)
  const isWaiting = isMoving({ phase })
  const reason = useRef<HTMLParagraphElement>(null)
  useEffect(() => {
    // After the right answer, the lesson selects what its sentences are about.
    if (!isAsking || isWaiting) return
    return stores.viewStore.subscribe(({ selection }, before) => {
      const { world } = (still ?? stores).clusterStore.getState()
      if (selection === null || selection === before.selection || world === null) return
      const meant = answers.find(
        ({ answer }) => typeof answer !== 'string' && isMeant(answer, selection, world),
      )
      if (meant !== undefined) player.answer(meant)
    })
  }, [stores, still, player, answers, isAsking, isWaiting])
  useEffect(() => {
    // A frame must not scroll the page around it, unless the reader is at work in it.
    if (chosen !== null && document.hasFocus()) reason.current?.scrollIntoView({ block: 'nearest' })
  }, [chosen])
  return (
    <fieldset className={styles.question} data-waiting={isWaiting}>
      <legend>{text}</legend>
      <div
        className={styles.answers}
        data-long={answers.some((each) => answerWords(each).length > 20)}
      >
        {answers.map((each, i) => (
          <button
            key={i}
            type="button"
            aria-pressed={each === chosen}
            data-right={each === chosen ? each.isRight : undefined}
            onClick={() => player.answer(each)}
          >
            {answerWords(each)}
          </button>
        ))}
      </div>
      <p ref={reason} className={styles.why} role="status">
        {chosen !== null && (
          <>
            <b data-right={chosen.isRight}>
              <Icon name={chosen.isRight ? 'ok' : 'bad'} />
              {chosen.isRight ? 'Right.' : 'Not quite.'}
            </b>{' '}
            {chosen.why}
          </>
        )}
      </p>
    </fieldset>
  )
}
