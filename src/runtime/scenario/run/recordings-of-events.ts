import { weakMemoize } from '../../../core/lib/memoize'
import { packedPieces } from '../../adapters/compress'
import type { ScenarioError } from '../language/reading'
import type { Scenario, ScenarioLine } from '../language/syntax'

/** Packed text, and the numbers of its first and last line. */
export interface Packed {
  readonly data: string
  readonly first: number
  readonly last: number
  /** Whether the packed text ends where its last line does. */
  readonly isWhole: boolean
}

interface Recordings {
  /** The recording of each `event` line, by that line's number. */
  readonly byLine: ReadonlyMap<number, Packed>
  /** An `event` line whose recording is unclear. */
  readonly error: ScenarioError | null
  /** A sign that steps are shown with another lesson's recording. Its lines can still run. */
  readonly misfit: ScenarioError | null
}

interface EventLine {
  readonly line: number
  readonly event: number
  readonly recording: Packed
}

/** Finds the recording of each `event` line. Each `cluster` line begins a lesson of its own. */
export const recordingsOfEvents = weakMemoize(({ lines }: Scenario): Recordings => {
  const byLine = new Map<number, Packed>()
  let error: ScenarioError | null = null
  let misfit: ScenarioError | null = null
  for (const lesson of lessonsIn(lines)) {
    const recordings = recordingsIn(lesson)
    const events = eventsIn(lesson, recordings)
    for (const { line, recording } of events) byLine.set(line, recording)
    const used = new Set(events.map(({ recording }) => recording.data))
    const unused = recordings.find(({ data }) => !used.has(data))
    // Events that go back may be the steps of another lesson, whose recording is lost or in the wrong place.
    const back = events.find(goesBack)
    if (back !== undefined) {
      const doubt = { line: back.line, column: 1, sentence: unclear }
      if (used.size > 1) error ??= doubt
      // This is no error, because one lesson may go back in its own run and have a leftover recording. Its links must still open.
      else if (unused !== undefined && events.some(goesBackToUnshown)) misfit ??= doubt
    }
    if (unused !== undefined && used.size > 0)
      misfit ??= { line: unused.first, column: 1, sentence: notUsed }
    const restart = restartIn(events)
    if (restart !== undefined) misfit ??= { line: restart.line, column: 1, sentence: startsAgain }
  }
  return { byLine, error, misfit: error === null ? misfit : null }
})

const unclear =
  'The event numbers start again, so it is unclear which recording is meant. Give each lesson its own `cluster` line, and put its recording below its own steps.'

const notUsed =
  'No step uses this recording. If some are about it, their pictures are wrong: put each recording below its own steps. Otherwise delete it.'

const startsAgain =
  'The event numbers start again. If these steps come from another lesson, its recording is missing and the pictures are wrong. If this is meant, put the recording above all steps.'

/** Where the events return to the lesson's first step. A made lesson never does, and never has its recording first. */
function restartIn(events: readonly EventLine[]): EventLine | undefined {
  const [first, second] = events
  if (first === undefined || second === undefined || first.recording.first < first.line)
    return undefined
  return events.find((each, i) => goesBack(each, i, events) && each.event < second.event)
}

function lessonsIn(lines: readonly ScenarioLine[]): readonly (readonly ScenarioLine[])[] {
  const lessons: ScenarioLine[][] = [[]]
  for (const line of lines) {
    if (line.statement?.type === 'cluster') lessons.push([])
    lessons.at(-1)?.push(line)
  }
  return lessons
}

/**
 * Events stand above their recording, as in a made lesson, unless a recording precedes the first event. Then they stand
 * below. The first events always belong to the first recording.
 */
function eventsIn(
  lines: readonly ScenarioLine[],
  recordings: readonly Packed[],
): readonly EventLine[] {
  const start = lines.find(({ statement }) => statement?.type === 'event')?.number ?? 0
  const areBelow = (recordings[0]?.first ?? 0) < start
  return lines.flatMap(({ number: line, statement }) => {
    if (statement?.type !== 'event') return []
    const above = recordings.findLast(({ first }) => start < first && first < line)
    const below = areBelow ? undefined : recordings.find(({ first }) => first > line)
    const recording = below ?? above ?? recordings[0]
    return recording === undefined ? [] : [{ line, event: statement.event, recording }]
  })
}

function goesBack({ event, recording }: EventLine, i: number, all: readonly EventLine[]): boolean {
  const before = all[i - 1]
  return before?.recording === recording && event < before.event
}

/** A lesson that only repeats its own steps may have a leftover recording, so that is no sign of another lesson. */
function goesBackToUnshown({ event }: EventLine, i: number, all: readonly EventLine[]): boolean {
  const shown = all.slice(0, i).map((each) => each.event)
  return event < Math.max(...shown) && !shown.includes(event)
}

/** Packed text marks its own end, so the next line begins another recording. A damaged one ends with its block of lines. */
function recordingsIn(lines: readonly ScenarioLine[]): readonly Packed[] {
  let pieces = lines.flatMap(({ number, statement }) =>
    statement?.type === 'recording' ? [{ number, data: statement.data }] : [],
  )
  const recordings: Packed[] = []
  while (pieces.some(({ data }) => data !== '')) {
    const first = pieces[0]?.number ?? 1
    const count = packedPieces(pieces.map(({ data }) => data))
    const isOther = ({ number, statement }: ScenarioLine) =>
      number > first && statement !== null && statement.type !== 'recording'
    const end = lines.find(isOther)?.number ?? Infinity
    const own = count > 0 ? pieces.slice(0, count) : pieces.filter(({ number }) => number < end)
    const data = own.map((piece) => piece.data).join('')
    if (data !== '')
      recordings.push({ data, first, last: own.at(-1)?.number ?? first, isWhole: count > 0 })
    pieces = pieces.slice(own.length)
  }
  return recordings
}
