import { lookAtEvent } from '../../../playground/store/selection-store'
import { rove } from '../../parts/roving'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './EventList.module.css'
import { isSelected, type EventRow } from './event-rows'

export interface EventListProps {
  readonly rows: readonly EventRow[]
  /** Leaves out each sentence's subject, because the heading names it. */
  readonly isOfOne: boolean
  /** The event that is shown. Its row is marked and leads to _Why_, and later rows are dimmed. */
  readonly cursor?: number | null
  /** The rows are given newest first, and listed so unless this is set. */
  readonly isOldestFirst?: boolean
  readonly onChoose: (event: number) => void
}

/** Events as sentences with their numbers. The list is one tab stop, and the up and down keys go through it. */
export function EventList(props: EventListProps) {
  const { rows, isOfOne, cursor = null, isOldestFirst = false, onChoose } = props
  const { viewStore } = useStores()
  const selection = useFrameStore(viewStore, (state) => state.selection)
  const chosen = selection?.type === 'event' ? selection.event : null
  const current = cursor === null ? undefined : rows.find(({ event }) => event <= cursor)
  return (
    <ol className={styles.list} onKeyDown={(pressed) => rove(pressed, pressed.currentTarget)}>
      {(isOldestFirst ? rows.toReversed() : rows).map((row) => {
        const { key, event, sentence, more } = row
        const { about, subject, text, section, isMilestone } = sentence
        return (
          <li
            key={key}
            aria-current={row === current ? 'step' : undefined}
            data-later={cursor !== null && event > cursor && row !== current}
            data-milestone={isMilestone}
            data-selected={event === chosen || (!isOfOne && isSelected(about, selection))}
          >
            <button
              type="button"
              className={styles.row}
              tabIndex={row === (current ?? rows[0]) ? 0 : -1}
              onClick={() => onChoose(event)}
            >
              <span className={styles.event}>{event}</span>
              <span>
                {!isOfOne && <b>{subject}</b>} {text}{' '}
                {section !== null && <small className="fine-print">{section}</small>}{' '}
                {more > 0 && <small className="fine-print">and {more} like it before</small>}
              </span>
            </button>
            {row === current && event <= (cursor ?? 0) && (
              <button
                type="button"
                className={styles.why}
                tabIndex={-1}
                onClick={() => lookAtEvent(viewStore, event)}
              >
                Why
              </button>
            )}
          </li>
        )
      })}
    </ol>
  )
}
