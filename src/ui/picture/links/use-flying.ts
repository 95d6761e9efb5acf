import { useLayoutEffect, useMemo, useState, type RefObject } from 'react'

import { useFrameStore } from '../../parts/use-frame-store'
import { useMedia } from '../../parts/use-media'
import { partGone } from '../layout/detail'
import { divideOf } from '../layout/divide'
import { distance, nearestOn, pointAt, type Lane, type Point } from '../layout/lane'
import type { RingFlight } from '../layout/ring-model'
import { useStage } from '../layout/stage-context'
import type { StageLayout } from '../layout/stage-layout'
import { crossingOf, placeFlights, sceneOf, type Obstacles, type Placed } from './place-flights'
import { leadOf, sizeOf, standingPart, translation } from './standing'

/** While time stands still, a message glides to its new place in this time. */
const glideMs = 180
/** How often places are checked while the compositor doesn't move the messages. */
export const stillIntervalMs = 50

/** A message with its element. `lead` is its head start on those behind it in the queue, as a part of its lane. */
interface Body {
  readonly flight: RingFlight
  readonly lane: Lane
  readonly lead: number
  readonly element: HTMLElement
  readonly trail: Element | null
  /** Whether it is lost, and so stands still even while time runs. */
  readonly isStruck: boolean
  /** Whether it has a later tag than the one that is drawn. */
  readonly canShrink: boolean
}

/** The list of the messages in flight, which the lost ones follow as its siblings, and the drawing with a trail for each. */
interface Elements {
  readonly list: RefObject<HTMLElement | null>
  readonly trails: RefObject<SVGSVGElement | null>
}

/** How many tags of these messages have found no room in this scene. */
interface Cramped {
  readonly scene: Obstacles
  readonly flights: readonly RingFlight[]
  readonly count: number
}

/**
 * Moves the items of the list, one for each flight. While time runs, each gets one animation for its whole way, which
 * the compositor plays at the display's rate. While time stands still, they are placed so that they cover nothing.
 * Returns the index of the first of their tags for which the stage has room.
 */
export function useFlying(
  { list, trails }: Elements,
  flights: readonly RingFlight[],
  hasStruck: boolean,
): number {
  const { ring, layout, loop } = useStage()
  const isCalm = useMedia('(prefers-reduced-motion: reduce)')
  const perMille = useFrameStore(ring, (model) => model.perMille)
  const scene = useScene(perMille === 0 || hasStruck)
  const [cramped, setCramped] = useState<Cramped | null>(null)
  // The messages that a stage begins with were sent before, so they don't glide out of their senders.
  const [first] = useState(flights)
  const tagIndex = cramped?.scene === scene && cramped.flights === flights ? cramped.count : 0
  useLayoutEffect(() => {
    const all = bodiesOf(flights, { list, trails }, layout, tagIndex)
    const flying = all.filter(({ isStruck }) => perMille > 0 && !isCalm && !isStruck)
    for (const { element, trail, flight, lane, lead } of flying) {
      const { lostAt = 1 } = flight
      const end = lostAt < 1 ? Math.min(lostAt, crossingOf(lane, scene.divide)) : 1
      const way = { lane, start: Math.min(lead, 0.3, end), end }
      fly(element, flight, way, { now: ring.getState().now(), perMille })
      trail?.removeAttribute('d')
    }
    const bodies = all.filter((body) => !flying.includes(body))
    if (bodies.length === 0) return
    const partOf = ({ flight, lead, isStruck }: Body, now: number) =>
      flight.part ?? (isStruck ? 0.5 : standingPart(partGone(flight, now), lead, isCalm))
    const sized = bodies.map((body) => ({ ...body, ...sizeOf(body.element) }))
    const glides = !isCalm && flights !== first
    return loop.add((now) => {
      const boxes = sized.map((body) => ({ ...body, part: partOf(body, now) }))
      const points = placeFlights(boxes, scene)
      if (needShorterTags(bodies, points, layout))
        setCramped({ scene, flights, count: tagIndex + 1 })
      else bodies.forEach((body, i) => stand(body, points[i] ?? body.lane.from, now, glides))
    }, stillIntervalMs)
  }, [list, trails, flights, first, tagIndex, layout, loop, isCalm, perMille, scene, ring])
  return tagIndex
}

function bodiesOf(
  flights: readonly RingFlight[],
  { list, trails }: Elements,
  layout: StageLayout,
  tagIndex: number,
): readonly Body[] {
  const elements = list.current?.parentElement?.querySelectorAll('[data-message], [data-lost]')
  return flights.flatMap((flight, i) => {
    const [lane, element] = [layout.lane(flight.from, flight.to), elements?.[i]]
    if (lane === null || !(element instanceof HTMLElement)) return []
    const canShrink = tagIndex < flight.tags.length - 1
    const lead = leadOf(flight, flights, lane, { font: layout.font, areNamed: canShrink })
    const trail = trails.current?.children[i] ?? null
    return { flight, lane, lead, element, trail, isStruck: 'lost' in element.dataset, canShrink }
  })
}

/** Whether a message with a long tag or a mark has no good place, and shorter tags would make room. */
function needShorterTags(
  bodies: readonly Body[],
  points: readonly Placed[],
  { font }: StageLayout,
): boolean {
  if (!bodies.some(({ canShrink }) => canShrink)) return false
  return bodies.some(({ flight, lane, canShrink }, i) => {
    const point = points[i]
    if (point === undefined) return false
    if (!canShrink && flight.mark == null) return false
    if (flight.part === undefined) return point.isCramped
    // A trace's message never moves, so it must stay near its own link to be read correctly.
    const isNear = (end: Point) => distance(point, nearestOn(end, lane.bend, point)) <= 2.5 * font
    return point.isCramped || !(isNear(lane.from) || isNear(lane.to))
  })
}

/** What standing messages keep clear of. Labels change often while time runs, so they count only if some message stands. */
export function useScene(isAnyStanding: boolean): Obstacles {
  const { layout, notes, sides } = useStage()
  const labels = useFrameStore(notes, (boxes) => (isAnyStanding ? boxes : null))
  return useMemo(
    () => sceneOf(layout, labels ?? [], divideOf(sides, layout)?.points ?? []),
    [layout, labels, sides],
  )
}

/** A part of a lane. A message that stops before the end of its lane disappears there. */
interface Way {
  readonly lane: Lane
  readonly start: number
  readonly end: number
}

const animations = new WeakMap<Element, { readonly key: string; readonly animation: Animation }>()

/** Starts the animation of a message, unless the same one is running. */
export function fly(
  element: HTMLElement,
  { sentAt, due }: RingFlight,
  { lane, start, end }: Way,
  { now, perMille }: { readonly now: number; readonly perMille: number },
): void {
  const key = JSON.stringify([lane, end, due, perMille])
  const running = animations.get(element)
  if (running?.key === key) return
  running?.animation.cancel()
  // Several points, because a lane may be bent.
  const frames = [0, 0.2, 0.4, 0.6, 0.8, 0.97, 1].map((offset) => ({
    offset,
    transform: translation(pointAt(lane, start + (end - start) * offset)),
    opacity: offset === 1 && end < 1 ? 0 : 1,
  }))
  const timing = { duration: (end * (due - sentAt)) / perMille, delay: (sentAt - now) / perMille }
  element.style.transform = ''
  element.style.visibility = ''
  animations.set(element, { key, animation: element.animate(frames, { ...timing, fill: 'both' }) })
}

/** Puts a message at a point. It glides there from where it stood, except on paper or after a jump in time. */
function stand(body: Body, point: Point, now: number, glides: boolean): void {
  const { element, trail, flight, lane, isStruck } = body
  const { style } = element
  const [before, transform] = [style.transform, translation(point)]
  const isGone = partGone(flight, now) >= (flight.lostAt ?? Infinity)
  style.visibility = isGone ? 'hidden' : ''
  const hasTrail = !isGone && flight.tags.some((tag) => tag !== null)
  trail?.setAttribute('d', hasTrail ? trailTo(point, lane) : '')
  if (before === transform) return
  const running = animations.get(element)
  running?.animation.cancel()
  animations.delete(element)
  style.transform = transform
  const hasFlown = before === '' && running !== undefined
  if (!glides || hasFlown || isStruck || element.closest('[inert], [data-jump=true]')) return
  const frames = { transform: [before || translation(lane.from), transform] }
  animations.set(element, { key: '', animation: element.animate(frames, glideMs) })
}

/** A lane begins a little outside its sender's timer, and so does the trail. */
function trailTo({ x, y }: Point, { from }: Lane): string {
  return `M${Math.round(from.x)} ${Math.round(from.y)}L${Math.round(x)} ${Math.round(y)}`
}
