import { pointAt, type Lane, type Point } from '../layout/lane'
import type { Size } from '../../parts/use-size'

/** A message with the room that it needs, and the part of its lane that it has gone. */
export interface FlightBox extends Size {
  readonly lane: Lane
  readonly part: number
}

/** Steps along the lane and to its right that a message may take to find room, the smallest first. */
const detours = [0, 1, -1, 2, -2, 3].flatMap((aside) =>
  [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, 6, 7, 8].map((along) => ({
    along: along * 9,
    aside: aside * 18,
  })),
)

/**
 * Puts each message as near to its true place as it can be without covering an earlier one or an obstacle. No detour
 * leads below `bottom`, where the stage ends.
 */
export function placeFlights(
  boxes: readonly FlightBox[],
  obstacles: readonly (Point & Size)[] = [],
  bottom = Infinity,
): readonly Point[] {
  const taken = [...obstacles]
  return boxes.map(({ lane, part, width, height }) => {
    const [dx, dy] = [lane.to.x - lane.from.x, lane.to.y - lane.from.y]
    const length = Math.hypot(dx, dy) || 1
    const pointAfter = ({ along, aside } = { along: 0, aside: 0 }): Point => {
      const { x, y } = pointAt(lane, Math.min(1, Math.max(0, Math.min(1, part) + along / length)))
      return { x: x - (dy / length) * aside, y: y + (dx / length) * aside }
    }
    const isFree = ({ x, y }: Point) =>
      y + height / 2 <= bottom &&
      taken.every(
        (other) =>
          2 * Math.abs(x - other.x) >= width + other.width ||
          2 * Math.abs(y - other.y) >= height + other.height,
      )
    const point = pointAfter(detours.find((detour) => isFree(pointAfter(detour))))
    taken.push({ ...point, width, height })
    return point
  })
}
