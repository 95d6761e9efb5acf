import { entryAt, type Position } from '../../../core/raft/index'
import { committedLog } from '../../../core/world/committed'
import { worldHash } from '../../../core/world/hash'
import { logOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { bisectAsync } from '../../parts/bisect-async'

/** Reads the world after an event of one branch. */
type WorldAt = (event: number) => Promise<World>

/** An entry and the first world that has it. A branch without that world may use its index and term for another. */
export interface TrackedEntry {
  readonly entry: Position
  readonly createdAt: number
  readonly hash: number
}

const maxMoments = 20

/** Finds where an entry was created, which some log holds after the event `heldAt`. */
export async function trackEntry(
  worldAt: WorldAt,
  entry: Position,
  earliest: number,
  heldAt: number,
): Promise<TrackedEntry> {
  const isHeld = ({ servers }: World) =>
    Object.values(servers).some((slot) => entryAt(logOf(slot), entry.index)?.term === entry.term)
  const createdAt = await bisectAsync(earliest, heldAt, (event) => worldAt(event).then(isHeld))
  return { entry, createdAt, hash: worldHash(await worldAt(createdAt)) }
}

/** The first event at which the entry, or something in its place, is committed; null if there is none yet. */
export async function findDecision(
  worldAt: WorldAt,
  { entry, createdAt }: TrackedEntry,
  last: number,
): Promise<number | null> {
  const isDecided = ({ committed }: World) =>
    committed.index >= entry.index || committed.term > entry.term
  if (!isDecided(await worldAt(last))) return null
  return bisectAsync(createdAt, last, (event) => worldAt(event).then(isDecided))
}

/**
 * The events to sample: evenly up to the decision, and ever fewer after it. Distances are powers of two, so a run
 * that grows needs few new samples.
 */
export function chooseMoments(createdAt: number, decidedAt: number | null, last: number): number[] {
  const end = decidedAt ?? last
  let stride = 1
  while ((end - createdAt) / stride > maxMoments) stride *= 2
  const events = new Set<number>()
  for (let event = createdAt; event <= end; event += stride) events.add(event)
  if (decidedAt === null) return [...events]
  events.add(decidedAt)
  for (let gap = stride * 4; decidedAt + gap <= last; gap *= 4) events.add(decidedAt + gap)
  return [...events]
}

/** Whether only snapshots cover the entry's index. They don't say which entry was there. */
export function isCompacted(world: World, { index }: Position): boolean {
  return committedLog(world).baseIndex > index
}
