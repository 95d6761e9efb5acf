import { lastIndex } from '../raft/index'
import type { Disk } from '../server/disk'
import { applyDiskFault, singleFaultsOf, type DiskFault } from '../server/disk-fault'
import type { ServerSlot } from './world'

const suffered = new WeakMap<ServerSlot, Disk>()

/**
 * The current content of a server's disk. What a fault removed while the server was down is already gone. If
 * the fault damaged bytes, only the next start finds out what is left.
 */
export function diskOf(slot: ServerSlot): Disk {
  const { server, disk, fault } = slot
  if (server !== null || fault === null) return disk
  const known = suffered.get(slot) ?? applyDiskFault(disk, fault) ?? disk
  suffered.set(slot, known)
  return known
}

/** A crashed server's fault, with the number of entries that it has really cost. Those in a snapshot are spared. */
export function sufferedFault(slot: ServerSlot): DiskFault | null {
  let { disk } = slot
  const faults = singleFaultsOf(slot.fault).map((fault) => {
    const before = lastIndex(disk.log)
    disk = applyDiskFault(disk, fault) ?? disk
    return fault.type === 'loseEntries' ? { ...fault, count: before - lastIndex(disk.log) } : fault
  })
  return faults.length > 1 ? { type: 'several', faults } : (faults[0] ?? null)
}
