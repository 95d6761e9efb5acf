import { lastIndex } from '../raft/index'
import { applyDiskFault, type DiskFault, type SingleDiskFault } from '../server/disk-fault'
import type { ServerSlot } from './world'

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

/** The parts of a fault, in order. */
export function singleFaultsOf(fault: DiskFault | null): readonly SingleDiskFault[] {
  if (fault === null) return []
  return fault.type === 'several' ? fault.faults : [fault]
}
