import { entriesBetween, firstIndex, lastIndex, logAfter, logIndex } from '../raft/index'
import { emptyDisk, type Disk } from './disk'

/** How a disk behaves while its server runs. */
export interface DiskSetting {
  /** How much longer each write takes. */
  readonly delayMs: number
  readonly isFull: boolean
}

export const normalDisk: DiskSetting = { delayMs: 0, isFull: false }

/** A fault of a server's disk, which happens while the server is down. */
export type DiskFault =
  | SingleDiskFault
  /** Several faults, one after the other. */
  | { readonly type: 'several'; readonly faults: readonly SingleDiskFault[] }

export type SingleDiskFault =
  /** Loses the last entries, even acknowledged ones, but none that the snapshot covers. */
  | { readonly type: 'loseEntries'; readonly count: number }
  /** Loses the vote but keeps the term. */
  | { readonly type: 'loseVote' }
  /** Writes only half of the last record. */
  | { readonly type: 'tearLast' }
  | { readonly type: 'flipBit'; readonly record: number; readonly bit: number }
  | { readonly type: 'erase' }

/** The disk after a fault; null if only recovery can find out from the bytes. */
export function applyDiskFault(disk: Disk, fault: DiskFault): Disk | null {
  switch (fault.type) {
    case 'loseEntries': {
      const { log, snapshot } = disk
      const least = snapshot?.lastIncludedIndex ?? log.baseIndex
      const last = Math.min(lastIndex(log), Math.max(least, lastIndex(log) - fault.count))
      const kept = entriesBetween(log, firstIndex(log), logIndex(last))
      return { ...disk, log: logAfter(log.baseIndex, log.baseTerm, kept) }
    }
    case 'loseVote':
      return { ...disk, votedFor: null }
    case 'erase':
      return emptyDisk
    case 'several':
      return fault.faults.reduce<Disk | null>(
        (after, each) => (after === null ? null : applyDiskFault(after, each)),
        disk,
      )
    case 'tearLast':
    case 'flipBit':
      return null
  }
}

/** Whether only recovery can tell what is left after a fault. */
export function isLeftToRecovery(fault: DiskFault | null): boolean {
  if (fault?.type === 'several') return fault.faults.some(isLeftToRecovery)
  return fault?.type === 'tearLast' || fault?.type === 'flipBit'
}
