import type { ServerId } from '../../../core/raft/index'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'

/** A write that never reached the disk, because the disk was full or the server crashed first. */
export interface FailedWrite {
  readonly server: ServerId
  readonly isFull: boolean
}

/**
 * The failed writes of a run, by the position of the step that began each. A recording only tells of the failure when
 * it happens, but a scenario has to prepare for it before the write begins.
 */
export function failedWrites(
  first: World,
  steps: readonly RecordedStep[],
): ReadonlyMap<number, FailedWrite> {
  const failed = new Map<number, FailedWrite>()
  /** The position at which each server's pending write began. */
  const begun = new Map<ServerId, number>()
  let before = first
  for (const [i, { record, applied }] of steps.entries()) {
    if (record.type === 'step') {
      const { server, inputs } = record
      if (inputs.some(({ type }) => type === 'storeFailed'))
        failed.set(begun.get(server) ?? i, { server, isFull: true })
      if (serialOut(before, server) !== serialOut(applied.world, server)) begun.set(server, i)
    }
    if (record.type === 'crash' && losesWrite(record.server, before, steps, i)) {
      const { server } = record
      const place = begun.get(server)
      if (place !== undefined && !failed.has(place)) failed.set(place, { server, isFull: false })
    }
    before = applied.world
  }
  return failed
}

/** Whether a server that crashes at this position has a pending write, and does not find it at its next start. */
function losesWrite(
  server: ServerId,
  before: World,
  steps: readonly RecordedStep[],
  position: number,
): boolean {
  const pending = serialOut(before, server)
  if (pending === null) return false
  for (const { record } of steps.slice(position))
    if (record.type === 'boot' && record.server === server) return record.serial !== pending
  return true
}

function serialOut({ servers }: World, server: ServerId): number | null {
  return servers[server]?.server?.writing?.serial ?? null
}
