import { useRef, useState, type HTMLAttributes, type PointerEvent } from 'react'

import { countThrough } from '../../../../playground/story/timeline/event-list'
import type { TimelineMark } from '../../../../playground/story/timeline/mark'
import type { Timeline } from '../../../../playground/story/timeline/timeline-data'
import { slice } from '../../../../core/lib/persistent-list'
import type { EventPlayer } from '../../../../ui/controls/time/player'
import {
  eventAtX,
  eventsIn,
  exactEventAtX,
  xOf,
  type View,
} from '../../../../ui/controls/time/timeline-view'

/** The pointer goes to the end if it is at most this many pixels away from it. */
const atEnd = 4

/** How many pixels the pointer has to move for a drag. */
const leastDrag = 3

interface TimelineDrag {
  readonly props: HTMLAttributes<HTMLDivElement>
  /** The pointer's position above the timeline in pixels. Null if it is elsewhere, or dragging. */
  readonly hover: number | null
}

/** The part of a run that the timeline shows, and its width in pixels. */
interface Picture {
  readonly player: EventPlayer
  readonly view: View
  readonly width: number
}

/** Goes to where the pointer is, as long as its button is down. A click near a mark goes to the mark's event. */
export function useTimelineDrag(picture: Picture, onHold: (isHeld: boolean) => void): TimelineDrag {
  const { player } = picture
  const down = useRef<{ readonly x: number; readonly isDrag: boolean } | null>(null)
  const [hover, setHover] = useState<number | null>(null)
  const xIn = (pointer: PointerEvent<HTMLDivElement>) =>
    pointer.clientX - pointer.currentTarget.getBoundingClientRect().left
  const end = (pointer: PointerEvent<HTMLDivElement>) => {
    if (down.current === null) return
    const event = targetOf(picture, xIn(pointer), down.current.isDrag)
    down.current = null
    onHold(false)
    player.goToEvent(event)
  }
  const props: TimelineDrag['props'] = {
    onPointerDown(pointer) {
      if (pointer.button !== 0) return
      const x = xIn(pointer)
      down.current = { x, isDrag: false }
      setHover(null)
      onHold(true)
      pointer.currentTarget.setPointerCapture(pointer.pointerId)
      player.goToEvent(targetOf(picture, x, false))
    },
    onPointerMove(pointer) {
      const x = xIn(pointer)
      if (down.current === null) {
        if (pointer.pointerType === 'mouse') setHover(x)
        return
      }
      const isDrag = down.current.isDrag || Math.abs(x - down.current.x) >= leastDrag
      down.current = { x: down.current.x, isDrag }
      if (isDrag) player.goToEvent(targetOf(picture, x, true))
    },
    onPointerUp: end,
    onPointerCancel: end,
    onPointerLeave: () => setHover(null),
  }
  return { props, hover }
}

/** The event that the pointer goes to. */
function targetOf({ player, view, width }: Picture, x: number, isDrag: boolean): number {
  const { timeline, earliest, last } = player
  const mark = isDrag ? null : markNear(timeline, view, width, x)
  if (mark !== null) return mark.event
  const event = Math.min(Math.max(eventAtX(view, width, x), earliest), last)
  const isEnd = x >= width - atEnd && eventsIn(view).last >= last
  return isEnd ? last : event
}

/** How near to a mark the pointer has to be, in pixels. */
const reach = 4
/** If more marks than this are drawn on top of each other, a click goes to none of them. */
const mostOnOneAnother = 64

/** The mark that the pointer is at: a violation if there is one, else the nearest change or fault, else null. */
export function markNear(
  timeline: Timeline,
  view: View,
  width: number,
  x: number,
): TimelineMark | null {
  const from = exactEventAtX(view, width, x - reach)
  const to = exactEventAtX(view, width, x + reach)
  const violation = timeline.violations.find(({ event }) => event >= from && event <= to)
  if (violation !== undefined) return violation
  const { marks } = timeline
  const first = countThrough(marks, from)
  const end = countThrough(marks, to)
  if (end - first > mostOnOneAnother) return null
  const away = ({ event }: TimelineMark) => Math.abs(xOf(view, width, event) - x)
  return slice(marks, first, end).toSorted((a, b) => away(a) - away(b))[0] ?? null
}
