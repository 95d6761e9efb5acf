// The `recording` lines of a scenario hold runs as a link does: see docs/reference/run-format.md.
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
import type { Scenario } from '../language/syntax'
import { LineError } from './line-error'
import { recordingsOfEvents, type Packed } from './recordings-of-events'

/** The characters of the recording on one line. Mail servers break lines of about 1,000. */
const pieceLength = 900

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

/**
 * The run that an `event` line names an event of. Rejects if there is none, if it is damaged, or if it lacks the event.
 * `line` is the number of that line.
 */
export async function recordingWith(
  scenario: Scenario,
  line: number,
  event: number,
): Promise<Recorded> {
  const { byLine, error } = recordingsOfEvents(scenario)
  if (error !== null) throw new LineError(error.line, error.sentence)
  const packed = byLine.get(line)
  if (packed === undefined) throw new RequestError(withoutRecording(scenario, line))
  if (!packed.isWhole) throw errorIn(packed, damaged)
  const recording = await decodeOnce(scenario, packed.data)
  if (typeof recording === 'string') throw errorIn(packed, recording)
  const [first, last] = [firstEventOf(recording.header), lastEventOf(recording)]
  if (event < first || event > last)
    throw new RequestError(`The recording has the events ${first} to ${last}, but not ${event}.`)
  return recording
}

function withoutRecording({ lines }: Scenario, line: number): string {
  const clusters = lines.filter(({ statement }) => statement?.type === 'cluster')
  const own = clusters.findLast(({ number }) => number < line)
  return clusters.length > 1
    ? `\`event\` needs \`recording\` lines, and the lesson with the \`cluster\` in line ${own?.number} has none.`
    : '`event` needs `recording` lines, and there are none.'
}

const damaged = 'is damaged: a part of it is missing or changed.'

function errorIn({ first, last }: Packed, what: string): LineError {
  const lines = first === last ? `line ${first}` : `lines ${first} to ${last}`
  return new LineError(first, `The recording in ${lines} ${what}`)
}

/** The editor runs a lesson again after each change, and its recordings seldom change. */
const decoded = new Map<string, Promise<Recorded | string>>()

function decodeOnce(scenario: Scenario, data: string): Promise<Recorded | string> {
  const known = decoded.get(data)
  if (known !== undefined) return known
  const wanted = new Set([...recordingsOfEvents(scenario).byLine.values()].map((each) => each.data))
  for (const old of decoded.keys()) if (!wanted.has(old)) decoded.delete(old)
  const recording = decode(data)
  decoded.set(data, recording)
  return recording
}

/** The run, or what is wrong with it. */
async function decode(data: string): Promise<Recorded | string> {
  const unpacked = await unpack(data, maxLinkBytes)
  const read = unpacked.type === 'ok' ? await inSlices(readRun(unpacked.bytes)) : null
  if (read?.type === 'unreadable' && read.why === 'format')
    return 'is damaged, or a newer version has made it.'
  if (read?.type !== 'read' || read.ending !== null || read.hasBadChecksum) return damaged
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
