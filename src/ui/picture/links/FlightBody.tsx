import { memo, useLayoutEffect, useRef, type RefObject } from 'react'

import { spokenFlight, termOf } from '../../../core/explain/messages'
import { select } from '../../../playground/store/selection-store'
import type { InFlight } from '../../../core/world/world'
import { MessageGlyph, reachOf } from '../../parts/MessageGlyph'
import { usePicture } from '../../parts/picture-context'
import { tintOf } from '../../parts/server-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { FlightTag } from './FlightTag'
import styles from './Flights.module.css'
import { labelOf, type Detail } from '../layout/detail'
import { tagOf } from './tag'
import { headingOf } from '../layout/lane'
import { useStage } from '../layout/stage-context'

interface FlightBodyProps {
  readonly flight: InFlight
  readonly detail: Detail
  /** Whether the message is the list's tab stop. */
  readonly isFirst: boolean
  readonly isNamed: boolean
}

/** One message in flight. While it is hovered or focused its name is shown. */
export const FlightBody = memo(function FlightBody({
  flight,
  detail,
  isFirst,
  isNamed,
}: FlightBodyProps) {
  const { viewStore } = useStores()
  const { layout, isOnSlide } = useStage()
  const { parts } = usePicture()
  const element = useRef<HTMLLIElement>(null)
  useKeptFocus(element)
  const isSelected = useFrameStore(viewStore, ({ selection }) => {
    return selection?.type === 'message' && selection.id === flight.id
  })
  const { message } = flight
  const lane = layout.lane(flight.from, flight.to)
  if (lane === null) return null
  const heading = headingOf(lane)
  const term = isOnSlide && parts.has('terms') ? termOf(message) : null
  const spoken = parts.has('terms')
    ? spokenFlight(flight)
    : `${tagOf(message, parts).title}, ${flight.from} to ${flight.to}`
  return (
    <li
      ref={element}
      className={styles.flight}
      data-message={message.type}
      data-id={flight.id}
      data-tip={isNamed ? undefined : labelOf(message)}
      data-selected={isSelected}
    >
      <button
        type="button"
        className={styles.body}
        tabIndex={isFirst ? 0 : -1}
        aria-label={spoken}
        aria-pressed={isSelected}
        onClick={() => select(viewStore, isSelected ? null : { type: 'message', id: flight.id })}
      >
        {isNamed ? (
          <FlightTag message={message} heading={heading} />
        ) : (
          <svg viewBox="-20 -20 40 40" aria-hidden="true">
            {isSelected && <circle className={styles.halo} r="19" />}
            {detail === 'full' && <Arrow heading={heading} reach={reachOf(message)} />}
            <MessageGlyph message={message} />
          </svg>
        )}
        {!isNamed && term !== null && (
          <span className={styles.term} data-tint={tintOf(term)}>
            {term}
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

/** An arrowhead before the shape and a tail behind it. */
export function Arrow({ heading, reach }: { readonly heading: number; readonly reach: number }) {
  return (
    <g transform={`rotate(${heading.toFixed(1)})`}>
      <path className={styles.tail} d={`M${-reach - 3} 0H${-reach - 20}`} />
      <path className={styles.point} d={`M${reach + 13} 0l-9.5-3.4v6.8z`} />
    </g>
  )
}
