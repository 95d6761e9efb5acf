import { configurationOf } from '../../core/raft/index'
import { emptyDisk } from '../../core/server/disk'
import type { ServerSlot, World } from '../../core/world/world'
import { leftBy, type HostStart } from './host-start'

/**
 * For a server with an empty disk in a world that did not begin empty. A scenario's clients have
 * sessions from the start, in each server's snapshot at index 0. This server must start with that
 * snapshot too, or it would execute commands differently from the others. Null if it can start from
 * its disk.
 */
export function startFromInitialSnapshot(slot: ServerSlot, { servers }: World): HostStart | null {
  const { voters, fault } = slot
  const disk = leftBy(slot.disk, fault)
  if (disk.serial > 0 || disk.snapshot !== null) return null
  const snapshots = Object.values(servers).map((each) => each.disk.snapshot)
  const first = snapshots.find((snapshot) => snapshot?.lastIncludedIndex === 0) ?? null
  if (first === null) return null
  const snapshot = { ...first, configuration: configurationOf(voters) }
  return { firstDisk: { ...emptyDisk, serial: 1, snapshot }, image: null }
}
