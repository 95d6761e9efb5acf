// The `recording` lines of a scenario hold a run as a link does: see docs/reference/run-format.md.
import { digestText } from '../../../core/lib/digest'
import { RequestError } from '../../../core/lib/request-error'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { replayFrom, type Recorded } from '../../../core/world/replay'
import type { World } from '../../../core/world/world'
import { pack, unpack } from '../../adapters/compress'
import { inSlices } from '../../recording/in-slices'
import { lastEventOf, readRun, writeRun } from '../../recording/run-codec'
import { maxLinkBytes } from '../../recording/run-link'
import { firstEventOf, type Progress } from '../../recording/shared-run'
import { statementsOf, type Scenario } from '../language/syntax'

/** The characters of the recording on one line. */
const pieceLength = 1000

/** The `recording` lines of a run. Null if it is too long to be read again. */
export async function recordingLines(
  run: Recorded,
  onProgress?: (part: Progress) => void,
): Promise<readonly string[] | null> {
  const bytes = await inSlices(writeRun({ ...run, beside: null }, maxLinkBytes), onProgress)
  if (bytes === null) return null
  const pieces = (await pack(bytes)).match(new RegExp(`.{1,${pieceLength}}`, 'gu')) ?? []
  return pieces.map((piece) => `recording ${piece}`)
}

/** The editor runs a lesson again after each change, and its recording seldom changes. */
let latest: { readonly data: string; readonly recording: Promise<Recorded> } | null = null

/** The run that a scenario carries. Rejects if there is none, if it is damaged, or if it lacks the event. */
export async function recordingWith(scenario: Scenario, event: number): Promise<Recorded> {
  const data = statementsOf(scenario, 'recording')
    .map((piece) => piece.data)
    .join('')
  if (data === '') throw new RequestError('`event` needs `recording` lines, and there are none.')
  if (latest?.data !== data) latest = { data, recording: decode(data) }
  const recording = await latest.recording
  const [first, last] = [firstEventOf(recording.header), lastEventOf(recording)]
  if (event < first || event > last)
    throw new RequestError(`The recording has the events ${first} to ${last}, but not ${event}.`)
  return recording
}

async function decode(data: string): Promise<Recorded> {
  const unpacked = await unpack(data, maxLinkBytes)
  const read = unpacked.type === 'ok' ? await inSlices(readRun(unpacked.bytes)) : null
  if (read?.type === 'unreadable' && read.why === 'format')
    throw new RequestError('The recording is damaged, or a newer version has made it.')
  if (read?.type !== 'read' || read.ending !== null || read.hasBadChecksum)
    throw new RequestError('The recording is damaged: a `recording` line is missing or changed.')
  const { header, records, stood } = read.recording
  // The page may still have the run that this was made from, and must not take one for the other.
  return {
    header: { ...header, run: `recording-${digestText(data).toString(36)}` },
    records,
    stood,
  }
}

/** Folds a recording from one of its worlds up to a later event, in slices. Returns the world after that event. */
export function* replayTo(
  { header, records, stood }: Recorded,
  from: World,
  event: number,
  see: (step: RecordedStep) => void,
): Generator<Progress, World> {
  const first = firstEventOf(header)
  const between = records.slice(from.count - first, event - first)
  let world = from
  for (const step of replayFrom(from, { records: between, stood })) {
    see(step)
    world = step.applied.world
    yield (world.count - from.count) / between.length
  }
  return world
}
