import type { MessageId } from '../../../core/server/messages'
import type { InFlight, World } from '../../../core/world/world'
import { pointAt, type Point } from '../../picture/layout/lane'
import type { StageLayout } from '../../picture/layout/stage-layout'
import { cutPart, lossOf, partGone } from '../../picture/layout/detail'

/** For how long a place counts as the message's after it has passed, in real milliseconds. */
export const trailMs = 500

/** The time that a hand needs to follow the eye. */
const reactionMs = 200

interface StageMoment extends Pick<StageLayout, 'lane'> {
  readonly world: World
  readonly now: number
}

/** The message whose trail comes nearest to a point, within `reach` pixels. */
export function findAimedAt(
  flights: readonly InFlight[],
  point: Point,
  reach: number,
  { world, now, lane }: StageMoment,
): MessageId | null {
  let best: { readonly id: MessageId | null; readonly cost: number } = { id: null, cost: Infinity }
  for (const flight of flights) {
    const path = lane(flight.from, flight.to)
    const end = lossOf(flight, world) === 'cut' ? cutPart : Infinity
    for (let ageMs = 0; path !== null && ageMs <= trailMs; ageMs += 2) {
      const then = now - ageMs * world.perMille
      const part = partGone(flight, then)
      if (then < flight.sentAt || then > flight.due || part >= end) continue
      const { x, y } = pointAt(path, part)
      const distance = Math.hypot(x - point.x, y - point.y)
      // Where trails cross or follow each other, the time decides.
      const cost = distance + Math.abs(ageMs - reactionMs) / 50
      if (distance <= reach && cost < best.cost) best = { id: flight.id, cost }
    }
  }
  return best.id
}
