import type { Recorded } from '../../../core/world/replay'
import { inSlices } from '../../../runtime/recording/in-slices'
import { withoutQuiet, type QuietFilter } from '../../../runtime/recording/quiet-stretches'
import { maxFileSize, writeRunFile } from '../../../runtime/recording/run-file'
import { packed } from '../../../runtime/recording/schema-parts'
import { defaultView, firstEventOf, type SharedRun } from '../../../runtime/recording/shared-run'
import type { Branch, Debugger } from '../debugger'

/** A longer branch is stored without its quiet stretches. If it is still too long, only so many of its last events are. */
export const maxEvents = 5000
/** The most records of a branch without its quiet stretches. More would not fit. */
export const maxWholeRecords = 20_000
/** The most events that are read again to store a branch: three hours in the sandbox. */
export const maxReread = 100_000

export interface BranchFile {
  readonly text: string
  /** The number of its last event. */
  readonly length: number
}

/** A branch as a run's file, with as much of its story as fits. Null if not even its last world does. */
export async function fileOf(cluster: Debugger, branch: Branch): Promise<BranchFile | null> {
  for await (const recorded of recordingsOf(cluster, branch)) {
    if (leastLength(recorded) > maxFileSize) continue
    const file = await writeBranchFile(recorded, branch.id)
    if (file.text.length <= maxFileSize) return file
  }
  return null
}

/** A branch as a run's file, however large that is. */
export async function textOf(cluster: Debugger, id: string): Promise<string> {
  return (await writeBranchFile(await cluster.recording(Infinity, id, maxReread), id)).text
}

/** The file has no name in it, because that is stored apart. */
async function writeBranchFile(recorded: Recorded, id: string): Promise<BranchFile> {
  const run = keptRun(recorded, { id, name: null })
  return { text: (await inSlices(writeRunFile(run))).join(''), length: run.moment }
}

/** The ways to keep a branch, best first. Earlier events may be gone, as when the disk is full. */
async function* recordingsOf(cluster: Debugger, { id, length }: Branch): AsyncGenerator<Recorded> {
  const all = await cluster.recording(length, id, maxReread).catch(() => null)
  if (all !== null) {
    if (all.records.length <= maxEvents) yield all
    const isTooLong = (filter: QuietFilter) => filter.records.length > maxWholeRecords
    const shortened = await inSlices(withoutQuiet(all, [], isTooLong))
    if (!isTooLong(shortened.filter)) yield shortened
  }
  const latest = await cluster.recording(length, id, maxEvents).catch(() => null)
  if (latest !== null) yield latest
  yield await cluster.recording(length, id, 0)
}

/** A branch's recording as a run that opens at its end. */
export function keptRun(
  { header, records, stood }: Recorded,
  { id, name }: Pick<Branch, 'id'> & Pick<SharedRun, 'name'>,
): SharedRun {
  const view = { ...defaultView, moment: firstEventOf(header) + records.length, hash: NaN }
  return { header: { ...header, run: id }, records, stood, name, beside: null, ...view }
}

/**
 * A lower bound for the characters of a recording's file: the texts in its image and on the disks that its servers start
 * from. It spares the page from writing hundreds of megabytes only to find that they don't fit.
 */
export function leastLength({ header, records }: Pick<Recorded, 'header' | 'records'>): number {
  const boots = records.filter(({ type }) => type === 'boot')
  return textLength(packed([header.image, boots]))
}

function textLength(value: unknown): number {
  if (typeof value === 'string') return value.length
  if (typeof value !== 'object' || value === null) return 0
  return Object.values(value).reduce<number>((sum, each) => sum + textLength(each), 0)
}
