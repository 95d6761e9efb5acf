import { RequestError } from '../../../core/lib/request-error'
import type { WorldRecord } from '../../../core/world/record'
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
  const records = await recordsOf(tree, branch, first, last)
  if (first <= firstEventOf(header)) return { header, records, stood }
  return recordedFrom(header, await tree.worldAt(branch, first), { records, stood })
}

/** The number of records read at a time. */
const readSlice = 4096

/** All records after one event up to another. If there are none before it, they begin with the first input. */
async function recordsOf(
  tree: BranchTree,
  id: string,
  after: number,
  until: number,
): Promise<WorldRecord[]> {
  const { parent, base } = tree.branch(id)
  const isOwn = parent === null || after >= base
  const found = isOwn ? [] : await recordsOf(tree, parent.branch, after, Math.min(until, base))
  for (let first = Math.max(base, after) + 1; first <= until;) {
    const slice = await tree.read(id, first, Math.min(readSlice, until - first + 1))
    if (slice.length === 0) throw new RequestError(`Event ${first} is no longer stored.`)
    for (const record of slice) found.push(record)
    first += slice.length
  }
  return found
}
