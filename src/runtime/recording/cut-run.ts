import { parentOf } from '../../core/world/new-world'
import type { RunHeader } from '../../core/world/record'
import type { Recorded } from '../../core/world/replay'
import type { World } from '../../core/world/world'

/**
 * The recording of what follows a world. A run begins with time paused, and messages to a crashed server wait then. So if
 * time ran, the event that led to this world is replaced by one that starts the time.
 */
export function recordedFrom(
  header: RunHeader,
  world: World,
  later: Omit<Recorded, 'header'>,
): Recorded {
  const { count, perMille, at } = world
  const stood = later.stood.filter((event) => event >= count)
  const parent = parentOf(world)
  if (perMille === 0)
    return { header: { ...header, parent, image: world }, records: later.records, stood }
  const image = { ...world, count: count - 1, perMille: 0 }
  const records = [{ type: 'speed', perMille, at } as const, ...later.records]
  return { header: { ...header, parent, image }, records, stood }
}
