import { memo, useLayoutEffect, useRef, useState, type RefObject } from 'react'

import { spokenFlight } from '../../../core/explain/messages'
import { select } from '../../../playground/store/selection-store'
import type { InFlight } from '../../../core/world/world'
import { usePicture, type Parts } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './Flights.module.css'
import { MessageShape } from './MessageShape'
import { slideName, tagOf } from './tag'
import { isLateReply, isQuiet } from '../layout/detail'
import { headingOf } from '../layout/lane'
import { useStage } from '../layout/stage-context'

interface FlightBodyProps {
  readonly flight: InFlight
  /** Whether the message is the list's tab stop. */
  readonly isFirst: boolean
  readonly isNamed: boolean
}

/** One message in flight. While it is hovered or focused its name is shown. */
export const FlightBody = memo(function FlightBody({ flight, isFirst, isNamed }: FlightBodyProps) {
  const { clusterStore, viewStore } = useStores()
  const { layout } = useStage()
  const { parts } = usePicture()
  const element = useRef<HTMLLIElement>(null)
  useKeptFocus(element)
  const isSelected = useFrameStore(viewStore, ({ selection }) => {
    return selection?.type === 'message' && selection.id === flight.id
  })
  // A heartbeat stays a dot on the way.
  const [isDot] = useState(() => isQuiet(flight, clusterStore.getState().world))
  // The mark of a late reply could contradict the outcome on the command's card.
  const isLate = useFrameStore(clusterStore, ({ world }) => isLateReply(flight, world))
  const { message } = flight
  const lane = layout.lane(flight.from, flight.to)
  if (lane === null) return null
  const spoken = parts.has('terms')
    ? spokenFlight(flight)
    : `${unnumberedName(flight, parts)}, ${flight.from} to ${flight.to}`
  const form = isDot || isLate ? 'quiet' : 'brief'
  return (
    <li
      ref={element}
      className={styles.flight}
      data-message={message.type}
      data-id={flight.id}
      data-tip={isNamed ? undefined : slideName(message)}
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
        <MessageShape message={message} heading={headingOf(lane)} form={isNamed ? 'named' : form} />
      </button>
    </li>
  )
})

/** What a message is called in a lesson that has not come to terms. */
function unnumberedName({ message }: InFlight, parts: Parts): string {
  const { title, cells } = tagOf(message, parts)
  return title || cells.map(({ text }) => text).join(', ') || 'reply'
}

/** When a focused message arrives and disappears, moves the focus to the list. */
function useKeptFocus(element: RefObject<HTMLLIElement | null>): void {
  useLayoutEffect(() => {
    const { current } = element
    return () => {
      if (current?.contains(document.activeElement)) current.parentElement?.focus()
    }
  }, [element])
}
