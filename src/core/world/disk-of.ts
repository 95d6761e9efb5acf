import type { Disk } from '../server/disk'
import { applyDiskFault, isLeftToRecovery } from '../server/disk-fault'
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

/** Only the next start finds out what is left on a disk with damaged bytes. */
export function isDiskDamaged({ server, fault }: ServerSlot): boolean {
  return server === null && isLeftToRecovery(fault)
}
