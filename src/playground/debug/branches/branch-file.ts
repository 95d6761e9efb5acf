import type { Recorded } from '../../../core/world/replay'
import type { World } from '../../../core/world/world'
import { inSlices } from '../../../runtime/recording/in-slices'
import { withoutQuiet, type QuietFilter } from '../../../runtime/recording/quiet-stretches'
import { writeRunFile } from '../../../runtime/recording/run-file'
import { defaultView, firstEventOf, type SharedRun } from '../../../runtime/recording/shared-run'
import type { Branch, Debugger } from '../debugger'
import { growth } from './checkpoints'

/** A longer branch is stored without its quiet stretches. If it is still too long, only so many of its last events are. */
export const maxEvents = 5000
/** The most records of a branch without its quiet stretches. More would not fit. */
export const maxWholeRecords = 20_000
/** The most events that are read again to store a branch: three hours in the sandbox. */
export const maxReread = 100_000
/** The most characters in a branch's file. */
const maxLetters = 5_000_000

export interface BranchFile {
  readonly text: string
  /** The number of its last event. */
  readonly length: number
}

/** A branch as a run's file, with as much of its story as fits. Null if not even its last world does. */
export async function fileOf(cluster: Debugger, branch: Branch): Promise<BranchFile | null> {
  for await (const recorded of recordingsOf(cluster, branch)) {
    const { image } = recorded.header
    if (image !== null && sizeOf(image) > maxLetters) return null
    const run = keptRun(recorded, branch)
    const text = (await inSlices(writeRunFile(run))).join('')
    if (text.length <= maxLetters) return { text, length: run.moment }
  }
  return null
}

/** The ways to keep a branch, best first. */
async function* recordingsOf(cluster: Debugger, { id, length }: Branch): AsyncGenerator<Recorded> {
  const all = await cluster.recording(length, id, maxReread)
  if (all.records.length <= maxEvents) yield all
  const isTooLong = (filter: QuietFilter) => filter.records.length > maxWholeRecords
  const shortened = await inSlices(withoutQuiet(all, [], isTooLong))
  if (!isTooLong(shortened.filter)) yield shortened
  for (const most of [maxEvents, 0]) yield await cluster.recording(length, id, most)
}

/** A branch's recording as a run that opens at its end. */
export function keptRun(
  { header, records, stood }: Recorded,
  { id, name }: Pick<Branch, 'id' | 'name'>,
): SharedRun {
  const view = { ...defaultView, moment: firstEventOf(header) + records.length, hash: NaN }
  return { header: { ...header, run: id }, records, stood, name, beside: null, ...view }
}

/** An estimate of a world's bytes. */
export function sizeOf(world: World): number {
  return growth({ ...world, servers: {} }, world)
}
