import { pack } from '../../runtime/adapters/compress'
import { readText, withoutFence } from '../../runtime/adapters/decode-text'
import { reasonOf } from '../../core/lib/reason-of'
import { formatOf, briefFormatOf, writeRun } from '../../runtime/recording/run-codec'
import { maxFileSize, readRunFile, tooLarge, writeRunFile } from '../../runtime/recording/run-file'
import { linkText, maxLinkBytes, maxLinkLength } from '../../runtime/recording/run-link'
import { takeFromPicture } from '../../runtime/recording/run-picture'
import {
  refused,
  type SharedRun,
  type Opened,
  type Progress,
} from '../../runtime/recording/shared-run'
import { withoutQuiet } from '../../runtime/recording/quiet-stretches'
import { verified, verifyRun } from '../../runtime/recording/verify-run'
import { inSlices, type OnProgress } from '../../runtime/recording/in-slices'
import { parseScenarioLink } from './scenario-link'

/**
 * The fragment of a link to a run, however long it is; null if the run is longer than any link can
 * be.
 */
export async function shareAsLink(run: SharedRun, onProgress?: OnProgress): Promise<string | null> {
  // Each try folds the whole run, and no format makes this link short.
  if (run.records.length > maxLinkLength) return linkIn(run, briefFormatOf(run), onProgress)
  const link = await linkIn(run, formatOf(run), onProgress)
  const isBrief = formatOf(run) === briefFormatOf(run)
  if (isBrief || (link !== null && link.length <= maxLinkLength)) return link
  const brief = await linkIn(run, briefFormatOf(run), onProgress)
  // Older pages can't read this format, so it has to be worth it.
  return link !== null && brief !== null && brief.length > 0.9 * link.length ? link : brief
}

/** A longer run gets no link: at four bytes an event, it would be too long to use. */
export const maxLinkEvents = 20_000

/** The same without the run's quiet stretches, unless the link is short with them too. */
export async function shareWithoutQuiet(
  run: SharedRun,
  onProgress?: OnProgress,
): Promise<string | null> {
  const whole = run.records.length <= maxLinkLength ? await shareAsLink(run, onProgress) : null
  if (whole !== null && whole.length <= maxLinkLength) return whole
  const shorter = await inSlices(shorten(run), onProgress)
  if (shorter === run && whole !== null) return whole
  return shorter.records.length > maxLinkEvents ? null : shareAsLink(shorter, onProgress)
}

/** The text of a file that holds a run, and whether the run's quiet stretches had to be left out. */
interface WrittenFile {
  readonly text: string
  readonly isShortened: boolean
}

/**
 * A file of a run that this page can open again. Null if there is none, even without the quiet stretches. `wrap` makes
 * the whole file from the text of the run.
 */
export async function shareAsFile(
  run: SharedRun,
  wrap: (text: string) => string,
  maxBytes = maxFileSize,
): Promise<WrittenFile | null> {
  async function write(written: SharedRun): Promise<WrittenFile | null> {
    const text = wrap((await inSlices(writeRunFile(written))).join(''))
    return new Blob([text]).size > maxBytes ? null : { text, isShortened: written !== run }
  }
  return (await write(run)) ?? write(await inSlices(shorten(run)))
}

/** Returns the run itself if nothing can be left out. Two branches stay whole, because they are compared by event. */
function* shorten(run: SharedRun): Generator<Progress, SharedRun> {
  if (run.beside !== null) return run
  const selected = run.selection?.type === 'event' ? run.selection.event : null
  const { filter, ...recorded } = yield* withoutQuiet(run, [run.moment, selected ?? run.moment])
  if (recorded.records.length === run.records.length) return run
  const moment = filter.renumber(run.moment)
  const selection: SharedRun['selection'] =
    selected === null ? run.selection : { type: 'event', event: filter.renumber(selected) }
  const checked = yield* verifyRun({ ...run, ...recorded, moment, selection, hash: NaN })
  return checked.divergences.length === 0 ? checked.run : run
}

async function linkIn(
  run: SharedRun,
  format: number,
  onProgress?: OnProgress,
): Promise<string | null> {
  const bytes = await inSlices(writeRun(run, maxLinkBytes, format), onProgress)
  return bytes === null ? null : linkText(await pack(bytes), run, format)
}

/** Opens a `.raftrun.json`, or a picture that contains one. A file that is too large is not read at all. */
export async function openFile(
  file: Pick<File, 'size' | 'arrayBuffer'>,
  onProgress?: OnProgress,
): Promise<Opened> {
  if (file.size > maxFileSize) return refused(tooLarge)
  return readText(file, maxFileSize / 1e6).then(
    (text) => openRunText(withoutFence(text), onProgress),
    (error: unknown) => refused(reasonOf(error)),
  )
}

/** The same for the text of such a file. */
export async function openRunText(text: string, onProgress?: OnProgress): Promise<Opened> {
  return verified(await inSlices(readRunFile(takeFromPicture(text)), onProgress), onProgress)
}

/** The link to a scenario that a picture contains; null if the file is something else. */
export async function linkInPicture(
  file: Pick<File, 'name' | 'size' | 'arrayBuffer'>,
): Promise<string | null> {
  if (!/\.svg$/i.test(file.name) || file.size > maxFileSize) return null
  const text = takeFromPicture(await readText(file, maxFileSize / 1e6))
  return parseScenarioLink(text) === null ? null : text
}
