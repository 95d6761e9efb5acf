import type { BranchSummary } from '../../runtime/adapters/branch-summary'
import type { BranchRecord } from '../../runtime/adapters/branch-record'
import {
  isQuiet,
  withoutQuiet,
  type QuietFilter,
  type Shortened,
} from '../../runtime/recording/quiet-stretches'
import { micros } from '../../core/raft/index'
import type { WorldRecord } from '../../core/world/record'
import type { World } from '../../core/world/world'
import type { RecordedStep } from '../../core/world/recorded-step'
import { replayFrom, type Recorded } from '../../core/world/replay'
import { recordedFrom } from '../../runtime/recording/cut-run'
import { isPlayingInPresent, type Debugger } from '../debug/debugger'
import { inSlices } from '../../runtime/recording/in-slices'
import { encodeRunFile } from '../../runtime/recording/run-file'
import {
  keptRun,
  leastLength,
  maxEvents,
  maxReread,
  maxWholeRecords,
} from '../debug/branches/branch-file'
import { summaryOf } from '../debug/branches/summarize-branch'

/** A branch as the page left it, with the text of its run file. Only releases up to 0.5.0 left its name here. */
export interface LeftRun extends BranchRecord {
  readonly summary: BranchSummary
  readonly text: string
  /** The past event that was shown. Without it, the present was. */
  readonly shown?: number | undefined
  /** The branch of that event, if it is not this one. */
  readonly shownIn?: string | undefined
  /** The world time of that event, because that branch may be stored with other numbers. */
  readonly shownAt?: number | undefined
  /** Whether that event counted as the present: see `pausedAt`. */
  readonly isAtPause?: boolean | undefined
  /** Whether the beginning of its story had to be left out. */
  readonly isCut?: boolean | undefined
  /** Whether it is the own cluster's branch. */
  readonly isOwn?: boolean | undefined
  /** Whether the user has acted in it, so that it was about to become the own one. */
  readonly isActedIn?: boolean | undefined
  /** Whether its time ran or waited only for the user to return from the past, and at what speed it would run. */
  readonly isPlaying?: boolean | undefined
  readonly speed?: number | undefined
  /** Releases up to 0.4.0 also saved a demo or a lesson, and marked it so. */
  readonly isReproducible?: boolean | undefined
}

/** The most characters of a run. Session storage has room for two of them. */
const maxLength = 2_000_000
/** How long the page must keep up before the events that it skipped are read, in milliseconds. */
const refillDelayMs = 1000

/** Records, and the world before them. */
interface Part {
  readonly first: World
  readonly records: readonly WorldRecord[]
}

/** What is known of a branch since the page began to follow it. */
interface Tape {
  readonly first: World
  /** The latest events before `first`, once they are read. */
  earlier: Recorded | null
  /** Every one of the latest events, oldest part first. */
  parts: (Part & { readonly records: WorldRecord[] })[]
  /** All events without the quiet stretches, once the earlier ones are read, and as long as they fit. */
  whole: Shortened | null
  last: World
  /** Whether the earlier events have been read, as far as they can be. */
  isRead: boolean
  /** Until then: the last tape of the same branch that was read. It lacks the newest events, but has the story. */
  former: Tape | null
}

/**
 * Holds the latest events of the own and the live branch in memory, because a page that ends can't wait for the recorder
 * or a database. Returns a function that writes them at once, the own one first. That returns null until the events
 * before this call have been read, which `onRead` reports. Given an id, it writes only that branch, if it has its end.
 */
export function recordForReload(
  cluster: Debugger,
  onRead = (): void => {},
): (id?: string) => readonly LeftRun[] | null {
  const tapes = new Map<string, Tape>()
  let hasRead = false
  const ownSpeed = followOwnSpeed(cluster)
  let timer: ReturnType<typeof setTimeout> | undefined

  async function refill(id: string, tape: Tape): Promise<void> {
    try {
      tape.earlier = await readEarlier(cluster, id, tape.first, maxEvents)
      await readWhole(cluster, id, tape, () => tapes.get(id) !== tape)
    } catch {
      // Without the earlier events, the run begins at the tape's first world.
    }
    tape.isRead = true
    tape.former = null
  }

  /** The own branch may wait behind the live one, so that no event tells of it. */
  async function readWaitingOwn(): Promise<void> {
    const { own, live, branches } = cluster.state()
    const waiting = branches.find(({ id }) => id === own && id !== live)
    if (waiting === undefined) return
    const tape = newTape(await cluster.worldAt(waiting.length, own), null)
    if (!tapes.has(own)) tapes.set(own, tape)
    await refill(own, tape)
  }
  const ownRead = readWaitingOwn().catch(() => undefined)

  /** The world of a run that has begun. The state names its branch only after the event. */
  let begun: World | null = null

  function start(id: string, world: World, delayMs: number): void {
    const before = tapes.get(id)
    const tape = newTape(world, (before?.isRead === true ? before : before?.former) ?? null)
    for (const other of tapes.keys()) if (other !== cluster.state().own) tapes.delete(other)
    tapes.set(id, tape)
    clearTimeout(timer)
    const read = () =>
      void Promise.all([refill(id, tape), ownRead]).then(() => {
        hasRead = true
        onRead()
      })
    if (delayMs === 0) read()
    else timer = setTimeout(read, delayMs)
  }

  cluster.subscribe((event) => {
    const { live } = cluster.state()
    if (event.type === 'world' && event.isNewRun) begun = event.world
    else if (event.type === 'world') start(live, event.world, refillDelayMs)
    else if (event.type === 'records') append(tapes.get(live), event.steps, event.world)
  })
  cluster.watch(({ live }) => {
    if (begun !== null) start(live, begun, 0)
    begun = null
  })
  return (id) => {
    if (!hasRead || (id !== undefined && tapes.get(id)?.isRead !== true)) return null
    const { own, live } = cluster.state()
    return leftRuns(cluster, new Set(id === undefined ? [own, live] : [id]), tapes, ownSpeed())
  }
}

function newTape(first: World, former: Tape | null): Tape {
  const parts = [{ first, records: [] }]
  return { first, earlier: null, parts, whole: null, last: first, isRead: false, former }
}

/** The speed that the own cluster last had. Chaos sets another, which the user has not chosen. */
function followOwnSpeed(cluster: Debugger): () => number | undefined {
  let latest: number | undefined
  function note(ran: number | undefined): void {
    const { live, own, speed } = cluster.state()
    // The debugger only knows a speed that was requested, and not that of the address.
    if (live === own) latest = speed ?? ran ?? latest
  }
  cluster.watch(() => note(undefined))
  cluster.subscribe((event) => {
    if ('world' in event && event.world.perMille > 0) note(event.world.perMille / 1000)
  })
  return () => latest ?? cluster.state().speed
}

/** At most so many events of a branch, up to the world at which its tape begins. */
async function readEarlier(
  cluster: Debugger,
  id: string,
  first: World,
  most: number,
): Promise<Recorded> {
  const { stood, ...run } = await cluster.recording(first.count, id, most)
  // A fork begins with time paused, which no record says.
  const isFork = first.perMille === 0 && first.count > 0
  return { ...run, stood: isFork ? [...stood, first.count] : stood }
}

/** Gives a tape its shortened run, unless that is too long or the tape has been replaced meanwhile. */
async function readWhole(
  cluster: Debugger,
  id: string,
  tape: Tape,
  isReplaced: () => boolean,
): Promise<void> {
  const { first, earlier } = tape
  const isInVain = (filter: QuietFilter) => isReplaced() || filter.records.length > maxWholeRecords
  const all =
    earlier !== null && first.count <= maxEvents
      ? earlier
      : await readEarlier(cluster, id, first, maxReread)
  const whole = await inSlices(withoutQuiet(all, [], isInVain))
  if (isInVain(whole.filter) || tape.parts[0]?.first !== first) return
  const records = recordsOf(tape.parts)
  for (const step of replayFrom(first, { records, stood: [] })) whole.filter.add(step)
  tape.whole = whole
}

function append(tape: Tape | undefined, steps: readonly RecordedStep[], world: World): void {
  const part = tape?.parts.at(-1)
  if (tape === undefined || part === undefined) return
  for (const step of steps) {
    part.records.push(step.record)
    extendWhole(tape, step)
    tape.last = step.applied.world
  }
  if (part.records.length < maxEvents) return
  // A part whose first world can't be written would only take up memory.
  const isTooLarge = leastLength(recordedSince(part.first, [])) > maxLength
  tape.parts = [...(isTooLarge ? [] : [part]), { first: world, records: [] }]
}

/** An idle end that can't be shortened, as with a frozen server, is left out until something happens. */
function extendWhole(tape: Tape, step: RecordedStep): void {
  const filter = tape.whole?.filter
  if (filter === undefined) return
  if (filter.quietRecords() < maxEvents) filter.add(step)
  else if (step.record.type !== 'speed' && !isQuiet(tape.last, step)) tape.whole = null
  if (filter.records.length > maxWholeRecords) tape.whole = null
}

function recordsOf(parts: readonly Part[]): readonly WorldRecord[] {
  return parts.flatMap(({ records }) => records)
}

function recordedSince(world: World, records: readonly WorldRecord[]): Recorded {
  return recordedFrom(world.header, world, { records, stood: [] })
}

/** A recording of a branch up to its end, and the number that the shown event has in it. */
interface Version {
  readonly recorded: Recorded
  readonly shown: number | undefined
}

/**
 * The ways to keep a branch, best first: all its events, all its steps, and ever fewer of its latest events. At worst,
 * only its last world is left.
 */
function* versionsOf(tape: Tape, shown: number | undefined): Generator<Version> {
  const { first, earlier, parts, whole, last } = tape
  const hasAllParts = parts[0]?.first === first
  const records = recordsOf(parts)
  const latest = earlier && { ...earlier, records: [...earlier.records, ...records] }
  const isComplete = hasAllParts && first.count <= maxEvents
  if (isComplete && latest !== null) yield { recorded: latest, shown }
  if (whole !== null) {
    const speed = { type: 'speed', perMille: last.perMille, at: micros(0) } as const
    const recorded = { ...whole, records: [...whole.records, speed] }
    yield { recorded, shown: shown && whole.filter.renumber(shown) }
  }
  if (!isComplete && hasAllParts && latest !== null) yield { recorded: latest, shown }
  for (const [i, part] of [...parts, { first: last, records: [] }].entries())
    yield { recorded: recordedSince(part.first, recordsOf(parts.slice(i))), shown }
}

function leftRuns(
  cluster: Debugger,
  ids: ReadonlySet<string>,
  tapes: ReadonlyMap<string, Tape>,
  speed: number | undefined,
): readonly LeftRun[] {
  const { own, live, moment, branches, breakpoints, pausedAt } = cluster.state()
  const saved = [...ids].flatMap((id) =>
    branches.filter((each) => each.id === id && each.origin !== 'blank'),
  )
  const isElsewhere = moment !== null && saved.every(({ id }) => id !== moment.branch)
  const elsewhere = isElsewhere && {
    shown: moment.event,
    shownIn: moment.branch,
    shownAt: moment.world.at,
  }
  return saved.flatMap((branch) => {
    const { id } = branch
    const tape = tapes.get(id)?.former ?? tapes.get(id)
    if (tape === undefined) return []
    const about = {
      id,
      summary: summaryOf(branch, branches),
      isOwn: id === own,
      isPlaying: id === live ? isPlayingInPresent(cluster) : cluster.isPlaying(id),
      speed,
      isAtPause: id === live && moment?.branch === id && moment.event === pausedAt,
      at: Date.now(),
    }
    for (const version of versionsOf(tape, moment?.branch === id ? moment.event : undefined)) {
      if (leastLength(version.recorded) > maxLength) continue
      const run = keptRun(version.recorded, { id, name: null })
      const text = encodeRunFile({ ...run, breakpoints })
      const past = version.shown === undefined ? elsewhere : { shown: version.shown }
      const isCut = run.header.image?.count !== branch.header.image?.count
      if (text.length <= maxLength) return [{ ...about, ...past, isCut, length: run.moment, text }]
    }
    return []
  })
}
