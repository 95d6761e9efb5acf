import { encodeSegment } from '../../adapters/disk/segment-codec'
import type { FoldedRecord } from '../../../core/invariants/checker'
import { entriesBetween, firstIndex, lastIndex } from '../../../core/raft/index'
import type { Disk } from '../../../core/server/disk'

/** How often servers compacted their logs, and installed a snapshot from a leader. */
export interface SnapshotWatch {
  watch(folded: FoldedRecord): void
  compacted(): number
  installed(): number
}

export function createSnapshotWatch(): SnapshotWatch {
  let compacted = 0
  let installed = 0
  return {
    watch({ applied: { decisions } }) {
      for (const { type } of decisions) {
        if (type === 'compacted') compacted++
        if (type === 'snapshotInstalled') installed++
      }
    },
    compacted: () => compacted,
    installed: () => installed,
  }
}

/** The size of a disk's log when it is stored, in bytes. */
export function logBytes({ serial, log }: Disk): number {
  const first = firstIndex(log)
  const entries = entriesBetween(log, first, lastIndex(log))
  return encodeSegment({ serial, withHardState: true, firstIndex: first, entries }).length
}
