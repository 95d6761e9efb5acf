import { memo, useLayoutEffect, useRef, type RefObject } from 'react'

import { useFrameStore } from '../../parts/use-frame-store'
import styles from './Flights.module.css'
import { TaggedShape } from './MessageShape'
import { headingOf } from '../layout/lane'
import type { RingFlight } from '../layout/ring-model'
import { useStage } from '../layout/stage-context'

interface FlightBodyProps {
  readonly flight: RingFlight
  /** Whether the message is the list's tab stop. */
  readonly isFirst: boolean
  /** The tag that is drawn, or else its last one. */
  readonly tagIndex: number
}

/** One message in flight. While it is hovered or focused its name is shown. */
export const FlightBody = memo(function FlightBody({ flight, isFirst, tagIndex }: FlightBodyProps) {
  const { ring, layout } = useStage()
  const element = useRef<HTMLLIElement>(null)
  useKeptFocus(element)
  const isSelected = useFrameStore(ring, ({ selection }) => {
    if (selection === undefined) return undefined
    return selection?.type === 'message' && selection.id === flight.id
  })
  const lane = layout.lane(flight.from, flight.to)
  if (lane === null) return null
  const { term, isReply, tags, tip, mark, number } = flight
  const tag = tags[Math.min(tagIndex, tags.length - 1)] ?? null
  const shape = <TaggedShape {...{ term, isReply, tag }} heading={headingOf(lane)} />
  return (
    <li
      ref={element}
      className={styles.flight}
      data-message={flight.type}
      data-id={flight.id}
      data-tip={flight.isNamed === true && tagIndex === 0 ? undefined : tip}
      data-selected={isSelected}
      data-mark={mark}
    >
      <button
        type="button"
        className={styles.body}
        tabIndex={isFirst ? 0 : -1}
        aria-label={flight.spoken}
        aria-pressed={isSelected}
        onClick={() => flight.onPick(isSelected === true)}
      >
        {mark == null ? (
          shape
        ) : (
          <span className={styles.marked}>
            {shape}
            {number != null && <b>{number}</b>}
          </span>
        )}
      </button>
    </li>
  )
})

/** When a focused message arrives and disappears, moves the focus to the list. */
function useKeptFocus(element: RefObject<HTMLLIElement | null>): void {
  useLayoutEffect(() => {
    const { current } = element
    return () => {
      if (current?.contains(document.activeElement)) current.parentElement?.focus()
    }
  }, [element])
}
