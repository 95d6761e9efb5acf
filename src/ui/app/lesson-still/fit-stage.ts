import type { ServerId } from '../../../core/raft/index'
import type { Side } from '../../../core/world/partition'
import type { InFlight } from '../../../core/world/world'
import type { Size } from '../../parts/use-size'
import { arrangeRing } from '../../picture/layout/arrange'
import {
  arrangeNotes,
  emptyArrangement,
  groundOf,
  pointOutsideRing,
} from '../../picture/layout/arrange-notes'
import { divideOf, type Divide } from '../../picture/layout/divide'
import { distance, headingOf, pointAt, type Lane, type Point } from '../../picture/layout/lane'
import type { Box, NoteWish } from '../../picture/layout/place-notes'
import { layoutStage, type StageLayout } from '../../picture/layout/stage-layout'
import { placeFlights, sceneOf } from '../../picture/links/place-flights'
import { leadOf, sizeOf, standingPart, translation } from '../../picture/links/standing'

/** What the layout of a stage depends on, besides its size. */
export interface StageFacts {
  readonly servers: readonly ServerId[]
  readonly sides: readonly Side[]
  readonly flights: readonly StillFlight[]
}

interface StillFlight extends Pick<InFlight, 'id' | 'from' | 'to' | 'place'> {
  /** The part of its way that it has gone. */
  readonly gone: number
  readonly isSwallowed: boolean
  /** The place in the markup of its shape without a name, for a crowded stage. */
  readonly brief: number
}

interface Layout extends StageLayout {
  readonly divide: Divide | null
}

export function layoutOf({ servers, sides }: Omit<StageFacts, 'flights'>, size: Size): Layout {
  const layout = layoutStage(servers, size, {}, arrangeRing(servers, sides, size))
  return { ...layout, divide: divideOf(sides, layout) }
}

/** Moves the parts of a stage that was drawn for another size to where `SlideStage` will put them. */
export function fitStage(
  stage: HTMLElement,
  facts: StageFacts,
  drawnFor: Size,
  partAt: (place: number) => Node,
): void {
  const drawn = layoutOf(facts, drawnFor)
  const layout = layoutOf(facts, { width: stage.clientWidth, height: stage.clientHeight })
  const { servers, disc, font, divide } = layout
  stage.style.fontSize = `${font}px`
  for (const { dataset, style } of stage.querySelectorAll<HTMLElement>('[data-place]')) {
    const { x = 0, y = 0 } = servers.get(dataset['place'] ?? '') ?? {}
    style.cssText = `left: ${x - disc / 2}px; top: ${y - disc / 2}px; width: ${disc}px; height: ${disc}px`
  }
  for (const { a, b } of layout.links) {
    const [from, to] = [drawn.line(a, b), layout.line(a, b)]
    const link = stage.querySelector(`[data-link="${a}-${b}"]`)
    if (link !== null && from !== null && to !== null) moveLink(link, from, to)
  }
  stage.querySelector('[data-divide]')?.setAttribute('d', divide?.path ?? '')
  // The lines around groups of servers come with the app.
  for (const line of stage.querySelectorAll('[data-half]:not([data-note] *)')) line.remove()
  fitFlights(stage, facts, layout, fitNotes(stage, drawn, layout), partAt)
}

function moveLink(link: Element, drawn: Lane, line: Lane): void {
  const scale = distance(line.from, line.to) / distance(drawn.from, drawn.to)
  const turn = headingOf(line) - headingOf(drawn)
  link.setAttribute(
    'transform',
    `translate(${line.from.x} ${line.from.y}) rotate(${turn}) scale(${scale}) translate(${-drawn.from.x} ${-drawn.from.y})`,
  )
  for (const path of link.querySelectorAll('path'))
    path.setAttribute('vector-effect', 'non-scaling-stroke')
}

/** Returns the places of the notes. */
function fitNotes(stage: HTMLElement, drawn: Layout, layout: Layout): readonly Box[] {
  const notes = [...stage.querySelectorAll<HTMLElement>('[data-note]')]
  const layer = notes[0]?.parentElement
  if (layer == null) return []
  const [before, after] = [landmarksOf(drawn), landmarksOf(layout)]
  const scale = layout.font / drawn.font
  function moved(point: Point): Point {
    const from = before.reduce((a, b) => (distance(b, point) < distance(a, point) ? b : a))
    const to = after[before.indexOf(from)] ?? from
    // The markup's numbers are rounded. A note whose anchor missed its server would avoid it like any other server.
    if (distance(from, point) < 0.01) return { x: to.x, y: to.y }
    return { x: to.x + (point.x - from.x) * scale, y: to.y + (point.y - from.y) * scale }
  }
  for (const { dataset } of notes) {
    const wish = JSON.parse(dataset['note'] ?? '') as NoteWish
    const anchor = { ...moved(wish.anchor), radius: wish.anchor.radius > 0 ? layout.disc / 2 : 0 }
    dataset['note'] = JSON.stringify({ ...wish, anchor, towards: moved(wish.towards) })
  }
  const ground = groundOf(layer, layout, layout.divide?.points ?? [])
  return arrangeNotes(layer, ground, emptyArrangement).notes.flatMap(({ box }) => box ?? [])
}

/** The points that notes stand at, in the same order for every size. */
function landmarksOf(layout: Layout): readonly Point[] {
  const { size, servers, links, divide } = layout
  return [
    ...[0, size.width].flatMap((x) => [0, size.height].map((y) => ({ x, y }))),
    ...[...servers.values()].flatMap((at) => [
      at,
      pointOutsideRing(at, layout),
      layout.clientPlace(at),
    ]),
    ...links.flatMap(({ a, b }) => layout.line(a, b) ?? []).map((line) => pointAt(line, 0.5)),
    ...(divide === null ? [] : [divide.end]),
  ]
}

function fitFlights(
  stage: HTMLElement,
  { flights }: StageFacts,
  layout: Layout,
  notes: readonly Box[],
  partAt: (place: number) => Node,
): void {
  const bodies = [...stage.querySelectorAll<HTMLElement>('[data-message]')].flatMap((element) => {
    const flight = flights.find(({ id }) => id === element.dataset['id'])
    const lane = flight && layout.lane(flight.from, flight.to)
    return flight && lane ? { ...flight, lane, element } : []
  })
  const how = { isCalm: matchMedia('(prefers-reduced-motion: reduce)').matches, isOnSlide: true }
  const scene = sceneOf(layout, notes, layout.divide?.points ?? [])
  function place(areNamed: boolean): void {
    const boxes = bodies.map((body) => {
      const lead = leadOf(body, bodies, body.lane, { font: layout.font, areNamed })
      return { ...body, ...sizeOf(body.element), part: standingPart(body.gone, lead, how) }
    })
    const points = placeFlights(boxes, scene)
    if (areNamed && points.some(({ isCramped }) => isCramped)) {
      for (const { element, brief } of bodies)
        element.firstElementChild?.replaceChildren(partAt(brief))
      return place(false)
    }
    bodies.forEach(({ element: { style }, lane, isSwallowed }, i) => {
      style.transform = translation(points[i] ?? lane.from)
      style.visibility = isSwallowed ? 'hidden' : ''
    })
  }
  place(bodies.every(({ element }) => element.dataset['tip'] === undefined))
}
