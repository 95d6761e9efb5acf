import type { RecordedStep } from '../../cluster/cluster'
import { RequestError } from '../../../core/lib/request-error'
import { newWorld } from '../../../core/world/new-world'
import type { Recorded } from '../../../core/world/replay'
import { inSlices } from '../../recording/in-slices'
import { lastEventOf } from '../../recording/run-codec'
import { firstEventOf } from '../../recording/shared-run'
import { isTooLong } from '../language/words'
import { recordingLines, replayTo } from '../run/recording'
import { expectWords, looksOf } from './from-run-expect'
import type { Paper } from './from-run-paper'
import { writeCommands } from './write-commands'

/** A run as a scenario file, with notes on what the language cannot express. */
export interface WrittenScenario {
  readonly text: string
  readonly notes: readonly string[]
}

/** A scenario has at most five thousand lines, and few events become less than one. */
const maxEvents = 40_000
const mostNotes = 30

/**
 * Writes a run as a scenario: commands, and `expect` lines that hold after them. Where commands can't repeat the run,
 * they end, and the scenario goes on with the run's recording. A long run takes a while, so `breathe` is awaited every
 * few steps, with the progress from 0 to 1.
 */
export async function scenarioOf(
  run: Recorded,
  breathe: (part: number) => Promise<void> = async () => {},
): Promise<WrittenScenario> {
  const first = newWorld(run.header)
  const steps: RecordedStep[] = []
  const end = await inSlices(
    replayTo(run, first, first.count + maxEvents, (step) => steps.push(step)),
  )
  const paper = await writeCommands(first, steps, breathe)
  if (paper.isStopped || paper.checkpoints.at(-1)?.event !== lastEventOf(run))
    return withRecording(paper, run)
  const expected = looksOf(end).map((look) => ['expect', ...expectWords(look)].join(' '))
  return scenarioWith([...paper.notes], [...paper.lines, '', ...expected])
}

/** The commands as far as they repeat the run, and then its recording. If that is too long, commands give way first, and then the end of the run. */
async function withRecording(paper: Paper, run: Recorded): Promise<WrittenScenario> {
  const first = firstEventOf(run.header)
  for (const length of halves(run.records.length)) {
    const last = first + length
    const stood = run.stood.filter((event) => event < last)
    const recording = await recordingLines({ ...run, records: run.records.slice(0, length), stood })
    if (recording === null) continue
    const rest =
      length === run.records.length
        ? 'Its recording has the rest.'
        : `Its recording goes on up to event ${last}. The rest is too long for a scenario.`
    const checkpoints = paper.checkpoints.filter(({ event }) => event <= last)
    for (const place of halves(checkpoints.length - 1)) {
      const { lines, event } = checkpoints[place] ?? { lines: 0, event: first }
      const written = scenarioWith(
        [`The commands repeat the run up to event ${event}. ${rest}`, ...paper.notes],
        [...paper.lines.slice(0, lines), '', `event ${event}`, `event ${last}`, '', ...recording],
      )
      if (!isTooLong(written.text)) return written
    }
  }
  throw new RequestError('The servers of this run hold too much data for a scenario.')
}

/** A number, its half, the half of that, and so on down to 0. */
function halves(most: number): readonly number[] {
  return most <= 0 ? [0] : [most, ...halves(most >> 1)]
}

function scenarioWith(all: readonly string[], lines: readonly string[]): WrittenScenario {
  const more = all.length - mostNotes
  const notes = more > 0 ? [...all.slice(0, mostNotes), `And ${more} more.`] : all
  const texts = ['# What was done in a run', ...notes.map((note) => `# Note: ${note}`), ...lines]
  return { text: texts.map((text) => `${text}\n`).join(''), notes }
}
