import type { Recorded } from '../../../core/world/replay'
import { recordedFrom } from '../../../runtime/recording/cut-run'
import { firstEventOf } from '../../../runtime/recording/shared-run'
import type { BranchTree } from './branch-tree'

/** See `Debugger.recording`. */
export async function recordingOf(
  tree: BranchTree,
  branch: string,
  until: number,
  most: number,
): Promise<Recorded> {
  const { header, length, earliest } = tree.branch(branch)
  const last = Math.min(until, length)
  const first = most === Infinity ? 0 : Math.max(earliest, last - most)
  const stood = await tree.stood(branch, last)
  const records = await tree.records(branch, first, last)
  if (first <= firstEventOf(header)) return { header, records, stood }
  return recordedFrom(header, await tree.worldAt(branch, first), { records, stood })
}
