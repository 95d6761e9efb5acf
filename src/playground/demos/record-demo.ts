import { entries } from '../../core/lib/persistent-map'
import { worldHash } from '../../core/world/hash'
import type { RecordedStep } from '../../core/world/recorded-step'
import type { World } from '../../core/world/world'
import type { BesideBranch, SharedRun } from '../../runtime/recording/shared-run'
import { usualParts, type PicturePart } from '../../runtime/scenario/language/picture-parts'
import { clientOf, type Statement } from '../../runtime/scenario/language/syntax'
import { recordScenario, type Recording } from '../debug/rules/record-scenario'
import { inDetail, storyOf } from '../story/story'
import type { StoryStep, Subject } from '../story/story-step'
import { extendTimeline, newTimeline } from '../story/timeline/timeline'
import { runOfDemo, type Demo } from './demos'

const files = import.meta.glob<string>('./*.raft', {
  query: '?raw',
  import: 'default',
  eager: true,
})

/** One picture of a talk with its sentence. Each `say` line of a demo's file makes one. */
export interface Frame {
  /** Whether it shows the demo's other ending, which follows a `fork` line. */
  readonly isOtherEnding: boolean
  readonly world: World
  /** The world of the frame that it follows, against which its changes are marked. */
  readonly before: World | null
  /** The election, entry or read that its picture is about. */
  readonly subject: Subject | undefined
  readonly sentence: string
}

export interface Talk {
  readonly frames: readonly Frame[]
  /** How many clients take part. */
  readonly clients: number
  /** The parts of the picture. A `show` or `hide` line counts for all frames. */
  readonly parts: readonly PicturePart[]
}

interface RecordedDemo extends Talk {
  readonly run: SharedRun
  readonly substeps: readonly StoryStep[]
}

export function textOfDemo({ name }: Demo): string {
  return files[`./${name}.raft`] ?? ''
}

/** Records a demo in the simulator. Its run opens at its first substep. */
export async function recordDemo(demo: Demo): Promise<RecordedDemo> {
  const text = textOfDemo(demo)
  // A teacher's first write must not begin with the opening of a session.
  const main = await recordScenario(text, { hasPageSession: true, endsAtFork: true })
  const statements = main.lines.flatMap(({ statement }) => statement ?? [])
  const hasFork = statements.some(({ type }) => type === 'fork')
  const other = hasFork ? await recordScenario(text, { hasPageSession: true }) : null
  const substeps = substepsOf(main.first, main.steps)
  const moment = substeps[0]?.event ?? main.first.count
  const run: SharedRun = {
    header: { ...main.header, run: runOfDemo(demo) },
    records: main.steps.map(({ record }) => record),
    stood: [],
    name: demo.title,
    beside: other && besideOf(other),
    moment,
    hash: worldHash(worldAt(main, moment)),
    selection: null,
    stage: 'ring',
    breakpoints: [],
  }
  const otherFrames = other === null ? [] : framesOfOtherEnding(main, other)
  // The answer is about the whole run.
  const frames = [...framesOf(main, substeps, false), ...otherFrames].map((frame, i, all) =>
    i === all.length - 1 ? { ...frame, subject: undefined } : frame,
  )
  return { run, substeps, frames, clients: clientsIn(statements), parts: partsIn(statements) }
}

function clientsIn(statements: readonly Statement[]): number {
  const clients = statements.flatMap((each) =>
    each.type === 'write' || each.type === 'read' ? clientOf(each.name) : [],
  )
  return new Set(clients).size
}

function partsIn(statements: readonly Statement[]): readonly PicturePart[] {
  const named = (type: 'show' | 'hide') =>
    statements.flatMap((each) => (each.type === type ? each.parts : []))
  return [...usualParts, ...named('show')].filter((part) => !named('hide').includes(part))
}

function framesOfOtherEnding(main: Recording, other: Recording): readonly Frame[] {
  const shared = main.steps.filter((step) => step.event <= other.first.count)
  return framesOf(other, substepsOf(main.first, [...shared, ...other.steps]), true)
}

function substepsOf(first: World, steps: readonly RecordedStep[]): readonly StoryStep[] {
  return inDetail(storyOf(steps.reduce(extendTimeline, newTimeline(first))))
}

function worldAt({ first, steps }: Recording, event: number): World {
  return steps.find((step) => step.event === event)?.applied.world ?? first
}

function besideOf({ first, steps, last }: Recording): BesideBranch {
  return {
    name: 'the other ending',
    parting: first.count,
    records: steps.map(({ record }) => record),
    stood: [],
    isShown: false,
    isFirst: false,
    hash: worldHash(last.applied.world),
  }
}

function framesOf(
  recording: Recording,
  substeps: readonly StoryStep[],
  isOtherEnding: boolean,
): readonly Frame[] {
  const { said, first } = recording
  return said.map(({ event, sentence }, i) => {
    const since = said[i - 1]?.event ?? first.count
    const world = worldAt(recording, event)
    return {
      isOtherEnding,
      world,
      before: event === since ? null : worldAt(recording, since),
      subject: withLateVotes(subjectBetween(substeps, since, event), world),
      sentence,
    }
  })
}

/** A frame shows who has voted. Once all these votes have arrived, the winner's count must agree with them. */
function withLateVotes(subject: Subject | undefined, { inFlight }: World): Subject | undefined {
  if (subject?.type !== 'election') return subject
  const isVoting = [...entries(inFlight)].some(
    ([, { message }]) => message.type === 'RequestVoteResponse' && message.voteGranted,
  )
  return { ...subject, countsLateVotes: !isVoting }
}

/** The subject of the story's last step between two events. Without any step, an entry that was on its way still is. */
function subjectBetween(
  substeps: readonly StoryStep[],
  since: number,
  until: number,
): Subject | undefined {
  const told = substeps.filter(({ event }) => event <= until)
  const latest = told.at(-1)
  if (latest !== undefined && latest.event <= since)
    return latest.subject?.type === 'entry' ? latest.subject : undefined
  return told.findLast(({ event, subject }) => event > since && subject !== undefined)?.subject
}
