import type { Point } from '../layout/lane'
import type { Size } from '../../parts/use-size'

/** A rectangle in the window. The point is its top left corner. */
type Box = Point & Size

/** Something that should stay in view, and what covering all of it costs, in pixels of distance. */
export interface Obstacle extends Box {
  readonly cost: number
}

const margin = 6
const stepPx = 8

/** The corner of a card inside the window, as near to `anchor` as the obstacles allow. */
export function placeCard(
  card: Size,
  anchor: Point,
  obstacles: readonly Obstacle[],
  window: Size,
): Point {
  let best = { x: margin, y: margin, cost: Infinity }
  for (const x of stepsOf(window.width - card.width)) {
    for (const y of stepsOf(window.height - card.height)) {
      const dx = Math.abs(x + card.width / 2 - anchor.x)
      const dy = Math.abs(y + card.height / 2 - anchor.y)
      const gap = Math.hypot(Math.max(0, dx - card.width / 2), Math.max(0, dy - card.height / 2))
      // Of equally near places, the one that is centred on the anchor is best.
      let cost = gap + (dx + dy) / 20
      for (const box of obstacles) {
        const across = coveredPart(x, card.width, box.x, box.width)
        cost += box.cost * across * coveredPart(y, card.height, box.y, box.height)
      }
      if (cost < best.cost) best = { x, y, cost }
    }
  }
  return { x: best.x, y: best.y }
}

/** The positions along one axis, from margin to margin. */
function stepsOf(room: number): readonly number[] {
  const length = Math.max(0, room - 2 * margin)
  return Array.from(
    { length: Math.ceil(length / stepPx) + 1 },
    (_, i) => margin + Math.min(length, i * stepPx),
  )
}

function coveredPart(start: number, length: number, other: number, otherLength: number): number {
  const overlap = Math.min(start + length, other + otherLength) - Math.max(start, other)
  return overlap > 0 ? overlap / otherLength : 0
}
