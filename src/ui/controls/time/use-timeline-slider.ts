import { useRef, useState, useCallback, type HTMLAttributes, type PointerEvent } from 'react'

import { countThrough } from '../../../playground/story/timeline/event-list'
import type { TimelineMark } from '../../../playground/story/timeline/mark'
import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import { grouped } from '../../../core/explain/words'
import { slice } from '../../../core/lib/persistent-list'
import { addNotice } from '../../../playground/store/cluster-store'
import { useStores } from '../../parts/stores'
import { problemText } from '../../parts/use-request'
import { useShownSentence } from './shown-sentence'
import { eventAtX, eventsIn, exactEventAtX, xOf, type View } from './timeline-view'
import { useMoveKeys } from './use-move-keys'
import { useShown, type Shown } from '../../actions/playback/use-shown'

/** The pointer goes to the end if it is at most this many pixels away from it. */
const atEnd = 4

/** How many pixels the pointer has to move for a drag. */
const leastDrag = 3

interface TimelineSlider {
  readonly props: HTMLAttributes<HTMLDivElement>
  /** The pointer's position above the timeline in pixels. Null if it is elsewhere, or dragging. */
  readonly hover: number | null
}

/** Makes the timeline a slider over the events of the run. A click near a mark goes to the mark's event. */
export function useTimelineSlider(
  timeline: Timeline,
  view: View,
  width: number,
  scrub: Scrub,
): TimelineSlider {
  const shown = useShown(250)
  const { text } = useShownSentence()
  const { event, last, earliest } = shown
  const { props, hover } = useDrag({ timeline, view, width, shown }, scrub)
  const onKeyDown = useMoveKeys()
  const words = `Event ${grouped(event)}: ${text}`
  return {
    hover,
    props: {
      role: 'slider',
      tabIndex: 0,
      'aria-label': 'Timeline',
      'aria-valuemin': earliest,
      'aria-valuemax': last,
      'aria-valuenow': event,
      'aria-valuetext': words,
      ...props,
      onKeyDown,
    },
  }
}

/** The state that the timeline shows. */
interface Picture {
  readonly timeline: Timeline
  readonly view: View
  readonly width: number
  readonly shown: Pick<Shown, 'event' | 'earliest' | 'last' | 'isLive'>
}

/** Goes to where the pointer is, as long as its button is down. */
export function useDrag(picture: Picture, scrub: Scrub): TimelineSlider {
  const down = useRef<{ readonly x: number; readonly isDrag: boolean } | null>(null)
  const [hover, setHover] = useState<number | null>(null)
  const xIn = (pointer: PointerEvent<HTMLDivElement>) =>
    pointer.clientX - pointer.currentTarget.getBoundingClientRect().left
  const end = (pointer: PointerEvent<HTMLDivElement>) => {
    if (down.current === null) return
    const { event, isEnd } = targetOf(picture, xIn(pointer), down.current.isDrag)
    down.current = null
    scrub.letGo(event, isEnd && picture.shown.isLive)
  }
  const props: TimelineSlider['props'] = {
    onPointerDown(pointer) {
      if (pointer.button !== 0) return
      const x = xIn(pointer)
      down.current = { x, isDrag: false }
      setHover(null)
      pointer.currentTarget.setPointerCapture(pointer.pointerId)
      scrub.to(targetOf(picture, x, false).event)
    },
    onPointerMove(pointer) {
      const x = xIn(pointer)
      if (down.current === null) {
        if (pointer.pointerType === 'mouse') setHover(x)
        return
      }
      const isDrag = down.current.isDrag || Math.abs(x - down.current.x) >= leastDrag
      down.current = { x: down.current.x, isDrag }
      if (isDrag) scrub.to(targetOf(picture, x, true).event)
    },
    onPointerUp: end,
    onPointerCancel: end,
    onPointerLeave: () => setHover(null),
  }
  return { props, hover }
}

/** The event that the pointer goes to, and whether it is the end of the run. */
function targetOf({ timeline, view, width, shown }: Picture, x: number, isDrag: boolean) {
  const { earliest, last } = shown
  const mark = isDrag ? null : markNear(timeline, view, width, x)
  if (mark !== null) return { event: mark.event, isEnd: mark.event >= last }
  const event = Math.min(Math.max(eventAtX(view, width, x), earliest), last)
  const isEnd = event >= last || (x >= width - atEnd && eventsIn(view).last >= last)
  return { event: isEnd ? last : event, isEnd }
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

/** Moves through the run while the pointer is dragged. Positions that are already outdated are skipped. */
interface Scrub {
  /** The pointer's position during a drag, else null. */
  readonly at: number | null
  readonly to: (event: number) => void
  /** Ends the drag at an event. At the end of the live branch, the present is shown again. */
  readonly letGo: (event: number, isPresent: boolean) => void
}

export function useScrub(): Scrub {
  const { cluster, clusterStore } = useStores()
  const [place, setPlace] = useState<number | null>(null)
  const wanted = useRef<number | null>(null)
  const isGoing = useRef(false)
  const go = useCallback(async () => {
    if (isGoing.current) return
    isGoing.current = true
    try {
      while (wanted.current !== null) {
        const event = wanted.current
        wanted.current = null
        await cluster.goTo(event)
      }
    } catch (error) {
      wanted.current = null
      addNotice(clusterStore, problemText(error))
    } finally {
      isGoing.current = false
    }
  }, [cluster, clusterStore])
  const to = useCallback(
    (event: number) => {
      setPlace(event)
      wanted.current = event
      void go()
    },
    [go],
  )
  const letGo = useCallback(
    (event: number, isPresent: boolean) => {
      wanted.current = isPresent ? null : event
      const gone = isPresent ? cluster.backToPresent() : go()
      void gone.finally(() => setPlace(null))
    },
    [cluster, go],
  )
  return { at: place, to, letGo }
}
