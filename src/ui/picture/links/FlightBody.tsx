import { memo, useLayoutEffect, useRef, type RefObject } from 'react'

import { useFrameStore } from '../../parts/use-frame-store'
import styles from './Flights.module.css'
import { TaggedShape } from './MessageShape'
import { headingOf, laneUntil } from '../layout/lane'
import type { RingFlight } from '../layout/ring-model'
import { useStage } from '../layout/stage-context'
import { reachOf, type Standing } from './standing'
import { useFlying, useGlidingIn, usePlayedWay } from './use-flying'

interface FlightBodyProps {
  readonly flight: RingFlight
  /** Whether the message is the list's tab stop. */
  readonly isFirst: boolean
  /** Its place, unless it flies. */
  readonly standing: Standing | undefined
  readonly glides: boolean
  readonly perMille: number
}

/** One message in flight. While it is hovered or focused its name is shown. */
export const FlightBody = memo(function FlightBody(props: FlightBodyProps) {
  const { flight, isFirst, standing, glides, perMille } = props
  const { ring, layout, divide } = useStage()
  const element = useRef<HTMLLIElement>(null)
  const lane = layout.lane(flight.from, flight.to)
  const reach = lane === null || flight.loss !== 'cut' ? 1 : reachOf(flight, lane, divide)
  useKeptFocus(element)
  useFlying(element, flight, lane && !standing ? laneUntil(lane, reach) : null, reach, perMille)
  useGlidingIn(element, glides ? standing : undefined)
  usePlayedWay(element, flight, standing)
  const isSelected = useFrameStore(ring, ({ selection }) => {
    if (selection === undefined) return undefined
    return selection?.type === 'message' && selection.id === flight.id
  })
  if (lane === null) return null
  const { term, isReply, tags, tip, mark, number } = flight
  const tag = standing === undefined ? (tags.at(-1) ?? null) : standing.tag
  const heading = standing === undefined ? headingOf(lane) : undefined
  const shape = <TaggedShape {...{ term, isReply, tag, heading }} />
  return (
    <li
      ref={element}
      className={styles.flight}
      style={standing && { left: standing.at.x, top: standing.at.y }}
      data-message={flight.type}
      data-id={flight.id}
      data-tip={tag?.title === tip ? undefined : tip}
      data-selected={isSelected}
      data-mark={mark}
      data-word={tag !== null}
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
