import type { RecordedStep } from '../../cluster/cluster'
import { sentencesOf, sentenceText } from '../../../core/explain/sentences'
import { grouped } from '../../../core/explain/words'
import { utf8Length } from '../../../core/lib/utf8'
import { printLine } from '../language/print'
import type { Statement } from '../language/syntax'
import { isTooLong, limits } from '../language/words'
import { standInComment } from './stand-in'

/** Collects the lines of the scenario, and knows how many more fit. */
export interface Paper {
  line(statement: Statement, isStandIn: boolean): void
  /** Adds a comment to the last line if the step had a notable result. */
  comment(step: RecordedStep): void
  blank(): void
  /** Adds an `expect` line with these `key=value` words. */
  expect(words: readonly string[]): void
  /** Adds a note about something that was left out or differs; each note appears once. */
  note(sentence: string): void
  /** Adds a note after which the commands can go on, such as about a changed key. There may be many, so they come last. */
  remark(sentence: string): void
  /** Counts something that was left out because it cannot be done here, with the reason. */
  pass(why: string): void
  /** Notes a difference between the recording's end and this one: `S1.commit is 3, here 2`. */
  differ(words: string): void
  length(): number
  isFull(): boolean
  /** Whether the language could say everything so far. */
  isExact(): boolean
  /** Remembers that the lines so far lead to the state that the run has after this event. */
  repeatsUpTo(event: number): void
  written(): WrittenScenario
  /** The lines as far as they repeat the run and leave room, and then its recording up to `last`. Null if that is too long. */
  withRecording(recording: readonly string[], last: number): WrittenScenario | null
}

/** A run as a scenario file, with notes on what the language cannot express. */
export interface WrittenScenario {
  readonly text: string
  readonly notes: readonly string[]
}

/** Room for the lines at the beginning and the end. */
const spareLines = 100
const spareBytes = 32 * 1024
/** The column of comments, if the line leaves room. */
const commentColumn = 29
/** The most notes that are listed. */
const mostNotes = 30
const mostDifferences = 4

export function createPaper(): Paper {
  const texts: string[] = []
  const notes = new Set<string>()
  const remarks = new Set<string>()
  const passed = new Map<string, number>()
  const differences: string[] = []
  /** For each number of lines that repeats the run: the last event that they repeat. */
  const repeated = new Map<number, number>()
  let length = 0
  let isFull = false

  function push(text: string): void {
    texts.push(text)
    length += utf8Length(text) + 1
  }

  function allNotes(): readonly string[] {
    const times = (count: number) => (count === 1 ? 'once' : `${grouped(count)} times`)
    const all = [
      ...notes,
      ...(isFull ? ['The run is longer than a scenario may be: it is written up to there.'] : []),
      ...[...passed].map(
        ([why, count]) => `Left out ${times(count)}, since it cannot be done here: ${why}`,
      ),
      ...(differences.length > 0 ? [differenceNote(differences)] : []),
      ...remarks,
    ]
    const more = all.length - mostNotes
    return more > 0 ? [...all.slice(0, mostNotes), `And ${more} more.`] : all
  }

  return {
    line(statement, isStandIn) {
      const text = printLine({ number: 0, statement, columns: [], comment: null })
      push(isStandIn ? withComment(text, standInComment) : text)
      isFull = texts.length > limits.lines - spareLines || length > limits.bytes - spareBytes
    },
    comment(step) {
      const last = texts.pop()
      if (last === undefined) return
      const says = milestoneOf(step)
      length -= utf8Length(last) + 1
      push(says === '' ? last : withComment(last, says))
    },
    blank: () => push(''),
    expect(words) {
      if (words.length > 0) push(['expect', ...words].join(' '))
    },
    note: (sentence) => void notes.add(sentence),
    remark: (sentence) => void remarks.add(sentence),
    pass: (why) => void passed.set(why, (passed.get(why) ?? 0) + 1),
    differ: (words) => void differences.push(words),
    length: () => texts.length,
    isFull: () => isFull,
    isExact: () => notes.size === 0,
    repeatsUpTo: (event) => void repeated.set(texts.length, event),
    written: () => scenarioWith(allNotes(), texts),
    withRecording: (recording, last) =>
      withRecording([...repeated], { texts, notes: [...notes, ...remarks], recording, last }),
  }
}

function scenarioWith(notes: readonly string[], lines: readonly string[]): WrittenScenario {
  const all = ['# What was done in a run', ...notes.map((note) => `# Note: ${note}`), ...lines]
  return { text: all.map((text) => `${text}\n`).join(''), notes }
}

interface RecordedRest {
  readonly texts: readonly string[]
  readonly notes: readonly string[]
  readonly recording: readonly string[]
  readonly last: number
}

/** Ends the commands at the last of `ends`. If the text is too long then, it tries the first half of them. */
function withRecording(
  ends: readonly (readonly [lines: number, event: number])[],
  rest: RecordedRest,
): WrittenScenario | null {
  const end = ends.at(-1)
  if (end === undefined) return null
  const [lines, event] = end
  const { texts, notes, recording, last } = rest
  const note = `The commands repeat the run up to event ${event}. Its recording has the rest.`
  const all = [...texts.slice(0, lines), '', `event ${event}`, `event ${last}`, '', ...recording]
  const written = scenarioWith([note, ...notes].slice(0, mostNotes), all)
  return isTooLong(written.text) ? withRecording(ends.slice(0, ends.length >> 1), rest) : written
}

/** Empty unless a server has done something notable. The lines for links, disks and messages already say what happened. */
function milestoneOf(step: RecordedStep): string {
  const isOfServer = step.record.type === 'step' || step.record.type === 'boot'
  const worth = isOfServer ? sentencesOf(step).find(({ isMilestone }) => isMilestone) : undefined
  return worth === undefined ? '' : sentenceText(worth).replace(/\s+/g, ' ').slice(0, 200)
}

function withComment(text: string, comment: string): string {
  return `${text.padEnd(commentColumn)} # ${comment}`
}

function differenceNote(differences: readonly string[]): string {
  const more = differences.length - mostDifferences
  const shown = differences.slice(0, mostDifferences).join('; ')
  return `The end is not that of the recording. There ${shown}${more > 0 ? `; and ${more} more` : ''}.`
}
