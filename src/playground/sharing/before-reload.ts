import type { KeptBranch } from '../../runtime/adapters/branches-indexeddb'
import { createQuietFilter, type QuietFilter } from '../../runtime/recording/quiet-stretches'
import type { WorldRecord } from '../../core/world/record'
import type { World } from '../../core/world/world'
import type { RecordedStep } from '../../core/world/recorded-step'
import type { Recorded } from '../../core/world/replay'
import { recordedFrom } from '../../runtime/recording/cut-run'
import type { Debugger } from '../debug/debugger'
import { firstEventOf } from '../../runtime/recording/shared-run'
import { encodeRunFile } from '../../runtime/recording/run-file'
import { keptRun, maxEvents, sizeOf } from '../debug/branches/kept-branches'
import { beforeReload } from '../debug/branches/branch-names'

/** A branch as the page left it, with the text of its run file. */
export interface LeftRun extends KeptBranch {
  readonly text: string
  /** The past event that was shown. Without it, the present was. */
  readonly shown?: number | undefined
  /** The branch of that event, if it is not this one. */
  readonly shownIn?: string | undefined
}

/** The most characters of a run. Session storage has room for two of them. */
const maxLength = 2_000_000
/** How long the page must keep up before the events that it skipped are read, in milliseconds. */
const refillDelayMs = 1000
/** The records of a whole run are given up beyond this number, because they would not fit. */
const maxWholeRecords = 20_000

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
  /** All events since `first`, without quiet stretches. */
  whole: QuietFilter | null
  last: World
}

/**
 * Holds the latest events of the own and the live branch in memory, because a page that ends can't wait for the recorder
 * or a database. Returns a function that writes them at once: the one that is shown last, and the own one only if the user has
 * done something in it. What happens while `isScripted` is true is not the user's doing.
 */
export function recordForReload(
  cluster: Debugger,
  isScripted: () => boolean,
): () => readonly LeftRun[] {
  const tapes = new Map<string, Tape>()
  const touched = new Set<string>()
  let timer: ReturnType<typeof setTimeout> | undefined

  function touch(id: string, records: readonly WorldRecord[]): void {
    if (!touched.has(id) && !isScripted() && records.some(isByUser)) touched.add(id)
  }

  async function refill(id: string, tape: Tape, first: World): Promise<void> {
    const { header, records, stood } = await cluster.recording(first.count, id, maxEvents)
    // A fork begins with time paused, which no record says.
    const stops = first.perMille === 0 && first.count > 0 ? [...stood, first.count] : stood
    tape.earlier = { header, records, stood: stops }
    touch(id, records)
  }

  /** The world of a run that has begun. The state names its branch only after the event. */
  let begun: World | null = null

  function start(id: string, world: World, delayMs: number): void {
    const parts = [{ first: world, records: [] }]
    const tape: Tape = {
      first: world,
      earlier: null,
      parts,
      whole: createQuietFilter(world),
      last: world,
    }
    for (const other of tapes.keys()) if (other !== cluster.state().own) tapes.delete(other)
    tapes.set(id, tape)
    clearTimeout(timer)
    // Without the earlier events, the run begins at this world.
    const read = () => void refill(id, tape, world).catch(() => undefined)
    if (delayMs === 0) read()
    else timer = setTimeout(read, delayMs)
  }

  cluster.subscribe((event) => {
    const { live } = cluster.state()
    if (event.type === 'world' && event.isNewRun) begun = event.world
    else if (event.type === 'world') start(live, event.world, refillDelayMs)
    else if (event.type === 'records') {
      append(tapes.get(live), event.steps, event.world)
      touch(
        live,
        event.steps.map(({ record }) => record),
      )
    }
  })
  cluster.watch(({ live }) => {
    if (begun !== null) start(live, begun, 0)
    begun = null
  })
  return () => leftRuns(cluster, tapes, touched)
}

function append(tape: Tape | undefined, steps: readonly RecordedStep[], world: World): void {
  const part = tape?.parts.at(-1)
  if (tape === undefined || part === undefined) return
  for (const step of steps) {
    part.records.push(step.record)
    tape.whole?.add(step)
  }
  tape.last = world
  if ((tape.whole?.records.length ?? 0) > maxWholeRecords) tape.whole = null
  if (part.records.length >= maxEvents)
    tape.parts = [...(sizeOf(world) > maxLength ? [] : [part]), { first: world, records: [] }]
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
  const from = (world: World, records: readonly WorldRecord[]): Recorded =>
    recordedFrom(world.header, world, { records, stood: [] })
  const withEarlier = (records: readonly WorldRecord[]): Recorded =>
    earlier === null
      ? from(first, records)
      : { ...earlier, records: [...earlier.records, ...records] }
  const recordsOf = (some: readonly Part[]) => some.flatMap(({ records }) => records)
  if (parts[0]?.first === first) yield { recorded: withEarlier(recordsOf(parts)), shown }
  whole?.keepLast()
  const renumbered = shown === undefined ? shown : whole?.renumber(shown)
  if (whole !== null && renumbered !== null)
    yield { recorded: withEarlier(whole.records), shown: renumbered }
  for (const [i, part] of [...parts, { first: last, records: [] }].entries())
    yield { recorded: from(part.first, recordsOf(parts.slice(i))), shown }
}

/** Whether a record is a fault or a command. The page also pauses and sets the speed by itself. */
function isByUser(record: WorldRecord): boolean {
  switch (record.type) {
    case 'step':
    case 'clientStep':
      return record.inputs.some(({ type }) => ['ask', 'submit', 'timeout'].includes(type))
    case 'discard':
      return record.reason === 'byHand'
    default:
      return !['boot', 'clientBoot', 'hash', 'refused', 'speed'].includes(record.type)
  }
}

function leftRuns(
  cluster: Debugger,
  tapes: ReadonlyMap<string, Tape>,
  touched: ReadonlySet<string>,
): readonly LeftRun[] {
  const { own, live, shown, moment, branches, breakpoints } = cluster.state()
  const world = tapes.get(own)?.last
  const isPaused = world !== undefined && world.perMille === 0 && world.at > 0
  const isOwnKept =
    touched.has(own) ||
    branches.some(({ parent }) => parent?.branch === own) ||
    (shown === own &&
      (isPaused ||
        moment !== null ||
        breakpoints.some(({ breakpoint }) => breakpoint.type !== 'violation')))
  const ids = [...(isOwnKept ? [own] : []), ...(live === own ? [] : [live])]
  if (shown === own) ids.reverse()
  const isElsewhere = moment !== null && !ids.includes(moment.branch)
  const elsewhere = isElsewhere ? { shown: moment.event, shownIn: moment.branch } : {}
  return ids.flatMap((id) => {
    const [tape, branch] = [tapes.get(id), branches.find((each) => each.id === id)]
    if (tape === undefined || branch === undefined || sizeOf(tape.last) > maxLength) return []
    const name = id === own ? beforeReload : branch.name
    for (const version of versionsOf(tape, moment?.branch === id ? moment.event : undefined)) {
      const kept = {
        id,
        name,
        length: firstEventOf(version.recorded.header) + version.recorded.records.length,
      }
      const text = encodeRunFile({ ...keptRun(version.recorded, kept), breakpoints })
      const past = version.shown === undefined ? elsewhere : { shown: version.shown }
      if (text.length <= maxLength) return [{ ...kept, ...past, at: Date.now(), text }]
    }
    return []
  })
}
