import { useLayoutEffect, useMemo, useState, type RefObject } from 'react'

import { isCut } from '../../../core/server/links'
import type { InFlight, World } from '../../../core/world/world'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useMedia } from '../../parts/use-media'
import { cutPart, isSwallowed, partGone, shownPerMille } from '../layout/detail'
import { pointAt, type Lane, type Point } from '../layout/lane'
import { useStage } from '../layout/stage-context'
import type { StageLayout } from '../layout/stage-layout'
import { crossingOf, placeFlights, sceneOf, type Obstacles } from './place-flights'
import { leadOf, sizeOf, standingPart, translation } from './standing'

/** While time stands still, a message glides to its new place in this time. */
const glideMs = 180
/** How often places are checked while the compositor doesn't move the messages. */
export const stillIntervalMs = 50

/** A message with its element. `lead` is its head start on those behind it in the queue, as a part of its lane. */
interface Body {
  readonly flight: InFlight
  readonly lane: Lane
  readonly lead: number
  readonly element: HTMLElement
}

/** Messages whose names have found no room in this scene. */
interface Cramped {
  readonly scene: Obstacles
  readonly flights: readonly InFlight[]
}

/**
 * Moves the items of the list, one for each flight. While time runs, each gets one animation for its whole way, which
 * the compositor plays at the display's rate. While time stands still, they are placed so that they cover nothing.
 * Returns whether they are drawn with their names: if that is wanted, and the stage has room for it.
 */
export function useFlying(
  list: RefObject<HTMLElement | null>,
  flights: readonly InFlight[],
  wantsNames: boolean,
): boolean {
  const { cluster, clusterStore } = useStores()
  const { layout, loop, isOnSlide } = useStage()
  const isCalm = useMedia('(prefers-reduced-motion: reduce)')
  const perMille = useFrameStore(clusterStore, shownPerMille)
  const links = useFrameStore(clusterStore, ({ world }) => world?.links)
  const scene = useScene(perMille)
  const [cramped, setCramped] = useState<Cramped | null>(null)
  // The messages that a stage begins with were sent before, so they don't glide out of their senders.
  const [first] = useState(flights)
  const areNamed = wantsNames && (cramped?.scene !== scene || cramped.flights !== flights)
  useLayoutEffect(() => {
    const bodies = bodiesOf(flights, list.current, layout, areNamed)
    if (bodies.length === 0 || links === undefined) return
    if (perMille > 0 && !isCalm) {
      for (const { element, flight, lane, lead } of bodies) {
        const isLost = isCut(links, flight.from, flight.to)
        const end = isLost ? Math.min(cutPart, crossingOf(lane, scene.divide)) : 1
        const way = { lane, start: Math.min(lead, 0.3, end), end }
        fly(element, flight, way, { now: cluster.worldNow(), perMille })
      }
      return
    }
    const partOf = ({ flight, lead }: Body, now: number) =>
      standingPart(partGone(flight, now), lead, { isCalm, isOnSlide })
    const sized = bodies.map((body) => ({ ...body, ...sizeOf(body.element) }))
    return loop.add((now, world) => {
      const boxes = sized.map((body) => ({ ...body, part: partOf(body, now) }))
      const points = placeFlights(boxes, scene)
      if (areNamed && points.some(({ isCramped }) => isCramped)) setCramped({ scene, flights })
      else
        bodies.forEach((body, i) =>
          stand(body, points[i] ?? body.lane.from, {
            world,
            now,
            isCalm: isCalm || flights === first,
          }),
        )
    }, stillIntervalMs)
  }, [
    list,
    flights,
    first,
    areNamed,
    layout,
    loop,
    isCalm,
    isOnSlide,
    perMille,
    links,
    scene,
    cluster,
  ])
  return areNamed
}

function bodiesOf(
  flights: readonly InFlight[],
  list: HTMLElement | null,
  layout: StageLayout,
  areNamed: boolean,
): readonly Body[] {
  return flights.flatMap((flight, i) => {
    const [lane, element] = [layout.lane(flight.from, flight.to), list?.children[i]]
    if (lane === null || !(element instanceof HTMLElement)) return []
    const lead = leadOf(flight, flights, lane, { font: layout.font, areNamed })
    return { flight, lane, lead, element }
  })
}

/** What standing messages keep clear of. While time runs, labels change too often to be among it. */
export function useScene(perMille: number): Obstacles {
  const { layout, notes, divide } = useStage()
  const labels = useFrameStore(notes, (boxes) => (perMille === 0 ? boxes : null))
  return useMemo(
    () => sceneOf(layout, labels ?? [], divide?.points ?? []),
    [layout, labels, divide],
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
  { sentAt, due }: InFlight,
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

/** Puts a message at a point. It glides there from where it stood, except in a picture for paper. */
function stand(
  { element, flight, lane }: Body,
  point: Point,
  { world, now, isCalm }: { readonly world: World; readonly now: number; readonly isCalm: boolean },
): void {
  const { style } = element
  const [before, transform] = [style.transform, translation(point)]
  style.visibility = isSwallowed(flight, world, partGone(flight, now)) ? 'hidden' : ''
  if (before === transform) return
  const running = animations.get(element)
  running?.animation.cancel()
  animations.delete(element)
  style.transform = transform
  const hasFlown = before === '' && running !== undefined
  if (isCalm || hasFlown || element.closest('[inert]') !== null) return
  const frames = { transform: [before || translation(lane.from), transform] }
  animations.set(element, { key: '', animation: element.animate(frames, glideMs) })
}
