import { useEffect, useRef } from 'react'

import { lookAtEvent, type Selection } from '../../../playground/store/selection-store'
import { rove } from '../../parts/roving'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './Feed.module.css'
import { currentRow, isSelected, type FeedRow } from './feed-rows'

export interface FeedListProps {
  readonly rows: readonly FeedRow[]
  /** Leaves out each sentence's subject, because the heading names it. */
  readonly isOfOne: boolean
  /** The event that is shown. Its row is marked and leads to _Why_, and later rows are dimmed. */
  readonly cursor?: number | null
  readonly onChoose: (event: number) => void
}

/** Events as sentences with their numbers. The list is one tab stop, and the up and down keys go through it. */
export function FeedList({ rows, isOfOne, cursor = null, onChoose }: FeedListProps) {
  const { viewStore } = useStores()
  const selection = useFrameStore(viewStore, (state) => state.selection)
  const list = useRef<HTMLOListElement>(null)
  const current = cursor === null ? undefined : currentRow(rows, cursor)
  const currentKey = current?.key
  useEffect(() => {
    if (currentKey !== undefined) scrollToCurrent(list.current)
  }, [currentKey])
  return (
    <ol ref={list} className={styles.list} onKeyDown={(pressed) => rove(pressed, list.current)}>
      {rows.map((row) => {
        const { key, event, sentence, more, group, isNested } = row
        const { about, subject, text, section, isMilestone } = sentence
        return (
          <li
            key={key}
            aria-current={row === current ? 'step' : undefined}
            data-later={cursor !== null && event > cursor && row !== current}
            data-nested={isNested}
            data-milestone={isMilestone}
            data-selected={isChosen(event, selection) || (!isOfOne && isSelected(about, selection))}
          >
            <button
              type="button"
              className={styles.row}
              tabIndex={row === (current ?? rows[0]) ? 0 : -1}
              onClick={() => onChoose(event)}
            >
              <span className={styles.event}>{event}</span>
              <span>
                {!isOfOne && <b>{subject}</b>} {text} {section !== null && <small>{section}</small>}{' '}
                {more > 0 && <small>and {more} like it before</small>}
              </span>
            </button>
            {row === current && event <= (cursor ?? 0) && (
              <button type="button" tabIndex={-1} onClick={() => lookAtEvent(viewStore, event)}>
                Why
              </button>
            )}
            {group !== undefined && (
              <button
                type="button"
                tabIndex={-1}
                aria-expanded={group.isOpen}
                onClick={group.toggle}
              >
                {group.label}
              </button>
            )}
          </li>
        )
      })}
    </ol>
  )
}

/** Scrolls the list's own pane and never the page, where a lesson's picture would move out of view. */
function scrollToCurrent(list: HTMLElement | null): void {
  const pane = list?.parentElement
  const row = list?.querySelector('[aria-current]')?.getBoundingClientRect()
  if (pane == null || row === undefined) return
  const { top, bottom } = pane.getBoundingClientRect()
  pane.scrollTop += Math.min(0, row.top - top) + Math.max(0, row.bottom - bottom)
}

function isChosen(event: number, selection: Selection | null): boolean {
  return selection?.type === 'event' && selection.event === event
}
