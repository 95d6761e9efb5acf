import { useEffect, useRef, useState, useEffectEvent } from 'react'

import type { Diagram } from './space-time'
import { columnsOf } from './space-time-layout'

/** The shown moment, and the first and last event of the branch. */
export interface BranchPosition {
  readonly branch: string
  readonly version: string
  /** The event at which the diagram opens: the shown moment, or the nearest event that is more than a heartbeat. */
  readonly news: number
  /** The last event that was more than a heartbeat. */
  readonly latest: number
  /** Skips heartbeats: returns the other end of the quiet stretch beside an event. */
  readonly across: (event: number, way: -1 | 1) => number
  /** The shown event of the past, or null in the present. */
  readonly moment: number | null
  readonly first: number
  readonly last: number
}

/** How many pixels of scrolling move the diagram by one event. */
const notch = 12

/**
 * Scrolls the diagram by wheel or touch, one event at a time, and keeps the page from scrolling. Touch goes in
 * the opposite direction, because the finger drags the picture.
 */
export function usePan(
  element: { readonly current: HTMLElement | null },
  isDown: boolean,
  roll: (events: number) => void,
): void {
  const rest = useRef(0)
  const finger = useRef<number | null>(null)

  function add(pixels: number): void {
    rest.current += pixels
    const events = Math.trunc(rest.current / notch)
    if (events === 0) return
    rest.current -= events * notch
    roll(events)
  }

  const onWheel = useEffectEvent((event: WheelEvent) => {
    const { scrollHeight = 0, clientHeight = 0 } = element.current ?? {}
    const scrollsLanes =
      scrollHeight > clientHeight && Math.abs(event.deltaY) > Math.abs(event.deltaX)
    if (event.ctrlKey || scrollsLanes) return
    event.preventDefault()
    add(Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.deltaY)
  })
  const onPointer = useEffectEvent((event: PointerEvent) => {
    if (event.pointerType !== 'touch') return
    const at = isDown ? event.clientY : event.clientX
    const before = finger.current
    finger.current = event.type === 'pointerdown' || event.type === 'pointermove' ? at : null
    if (event.type === 'pointermove' && before !== null) add(before - at)
  })
  useEffect(() => {
    const listening = new AbortController()
    const options = { passive: false, signal: listening.signal }
    element.current?.addEventListener('wheel', (event) => onWheel(event), options)
    for (const name of ['pointerdown', 'pointermove', 'pointerup', 'pointercancel'] as const)
      element.current?.addEventListener(name, (event) => onPointer(event), options)
    return () => listening.abort()
  }, [element])
}

/** The numbers of visible events at each zoom. */
const zooms = [16, 24, 32, 44, 60, 84, 116, 150]
/** The least width of an event in pixels, unless the user has zoomed out. */
const leastPitch = 11.5

/** The event in the middle of the diagram, and the number of visible events. */
export interface SpaceView {
  readonly centre: number
  readonly columns: number
  /** Half of them, but at least one: how far a press of a button moves. */
  readonly half: number
  /** The first visible column. */
  readonly from: (model: Diagram) => number
  /** Stops following the newest events. */
  readonly stay: (model: Diagram) => void
  /** Moves by a number of columns. At the end, the view follows the newest events again. */
  readonly move: (model: Diagram, by: number) => void
  readonly zoom: (by: number) => void
  readonly canZoom: (by: number) => boolean
}

/** Follows the shown moment or the newest events, until the user scrolls or zooms. */
export function useSpaceView(
  { branch, moment, news, across }: Pick<BranchPosition, 'branch' | 'moment' | 'news' | 'across'>,
  length: number,
): SpaceView {
  const [chosen, setZoom] = useState<number | null>(null)
  const fitting = zooms.findLastIndex((columns) => columns * leastPitch <= length)
  const zoom = chosen ?? Math.min(4, Math.max(0, fitting))
  const [looked, setLooked] = useState<{ readonly at: string; readonly middle: number } | null>(
    null,
  )
  const key = `${branch} ${moment ?? 'present'}`
  const middle = looked?.at === key ? looked.middle : null
  const columns = zooms[zoom] ?? 44
  const centre = middle ?? news

  function from({ points }: Diagram): number {
    const newest = Math.max(0, points.length - columns)
    const column = Math.floor(columnsOf(points)(centre))
    const wished =
      middle !== null
        ? column - Math.floor(columns / 2)
        : moment === null
          ? newest
          : // By quarters, so that a step on moves the moment and not the picture.
            Math.round((column - columns * 0.62) / (columns / 4)) * Math.floor(columns / 4)
    return Math.min(newest, Math.max(0, wished))
  }

  function look(model: Diagram, by: number): void {
    const column = Math.round(from(model) + columns / 2 + by)
    const { points } = model
    if (moment === null && column + columns / 2 > points.length && by > 0) return setLooked(null)
    const point = points[Math.min(points.length - 1, Math.max(0, column))]
    if (point === undefined) return
    // No event of note may be near the edge, so this skips quiet stretches.
    const way = column <= 0 ? -1 : column >= points.length - 1 ? 1 : null
    const isEdge = way !== null && by !== 0
    setLooked({ at: key, middle: isEdge ? across(point.event, way) : point.event })
  }

  return {
    centre,
    columns,
    half: Math.max(1, Math.floor(columns / 2)),
    from,
    stay: (model) => look(model, 0),
    move: look,
    zoom: (by) => setZoom(zoom + by),
    canZoom: (by) => zooms[zoom + by] !== undefined,
  }
}
