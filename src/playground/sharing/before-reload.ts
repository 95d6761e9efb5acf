import type { KeptBranch } from '../../runtime/adapters/branches-indexeddb'
import { lastIndex } from '../../core/raft/index'
import { apply } from '../../core/world/apply'
import { parentOf } from '../../core/world/new-world'
import type { WorldRecord } from '../../core/world/record'
import type { World } from '../../core/world/world'
import type { Recorded } from '../../core/world/replay'
import type { Debugger } from '../debug/debugger'
import { encodeRunFile } from '../../runtime/recording/run-file'
import { keptRun, maxEvents, sizeOf } from '../debug/branches/kept-branches'
import { beforeReload } from '../debug/branches/branch-names'

/** A branch as the page left it, with the text of its run file. */
export interface LeftRun extends KeptBranch {
  readonly text: string
  /** The past event that was shown. Without it, the present was. */
  readonly shown?: number | undefined
}

/** The most characters of a run. Session storage has room for two of them. */
const maxLength = 2_000_000
/** How long the page must keep up before the events that it skipped are read, in milliseconds. */
const refillDelayMs = 1000
/** A cluster is idle after so many events without an act of the user or a change of a role, a term or a log. */
const idleEvents = 1000

/** Consecutive parts of a branch's recording, oldest first, and the world after them. */
interface Stretch {
  parts: (Recorded & { readonly records: WorldRecord[] })[]
  last: World
}

interface Tape extends Stretch {
  /** The last event at which the cluster was not idle. */
  lastChange: number
  /** While the cluster is idle: the events before that, which the heartbeats would push out. */
  beforeIdle: Stretch | null
}

/**
 * Holds the latest events of the own and the live branch in memory, because a page that ends can't wait for the recorder
 * or a database. Returns a function that writes them at once: the live one last, and the own one only if the user has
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
    if (tape.parts.length === 1) tape.parts.unshift({ header, records: [...records], stood: stops })
    touch(id, records)
  }

  /** The world of a run that has begun. The state names its branch only after the event. */
  let begun: World | null = null

  function start(id: string, world: World, delayMs: number): void {
    const tape = {
      parts: [partFrom(world)],
      last: world,
      lastChange: world.count,
      beforeIdle: null,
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
      const records = event.steps.map(({ record }) => record)
      append(tapes.get(live), records, event.world)
      touch(live, records)
    }
  })
  cluster.watch(({ live }) => {
    if (begun !== null) start(live, begun, 0)
    begun = null
  })
  return () => leftRuns(cluster, tapes, touched)
}

function partFrom(image: World): Tape['parts'][number] {
  return { header: { ...image.header, parent: parentOf(image), image }, records: [], stood: [] }
}

function append(tape: Tape | undefined, records: readonly WorldRecord[], world: World): void {
  const part = tape?.parts.at(-1)
  if (tape === undefined || part === undefined) return
  for (const record of records) part.records.push(record)
  const hasActed = records.some((record) => isByUser(record) && !passesTime(record))
  if (hasActed || summaryOf(world) !== summaryOf(tape.last)) {
    tape.lastChange = world.count
    tape.beforeIdle = null
  }
  tape.last = world
  if (world.count - tape.lastChange >= idleEvents)
    tape.beforeIdle ??= {
      parts: tape.parts.with(-1, { ...part, records: [...part.records] }),
      last: world,
    }
  if (part.records.length >= maxEvents)
    tape.parts = [...(sizeOf(world) > maxLength ? [] : [part]), partFrom(world)]
}

/** What heartbeats leave as it is. */
function summaryOf({ servers }: World): string {
  return Object.values(servers)
    .map(({ server }) => {
      if (server === null) return 'down'
      const { role, currentTerm, log, commitIndex } = server.raft
      return `${role.type} ${currentTerm} ${lastIndex(log)} ${commitIndex}`
    })
    .join()
}

/** Leaves out an idle end that has pushed out earlier events, unless it has the shown one. The speed stays that of the end. */
function withoutIdleEnd(tape: Tape, shownEvent: number): Stretch {
  if (tape.beforeIdle === null) return tape
  const { parts, last } = tape.beforeIdle
  if (shownEvent > last.count || parts[0]?.header === tape.parts[0]?.header) return tape
  const speed = { type: 'speed', perMille: tape.last.perMille, at: last.at } as const
  return {
    parts: [...parts, { ...partFrom(last), records: [speed] }],
    last: apply(last, speed).world,
  }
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

/** Stepping through heartbeats changes as little as waiting does. */
function passesTime(record: WorldRecord): boolean {
  if (record.type !== 'step') return record.type === 'advance'
  return record.inputs.every((input) => input.type === 'timeout' && input.timer !== 'election')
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
  return ids.flatMap((id) => {
    const [tape, branch] = [tapes.get(id), branches.find((each) => each.id === id)]
    if (tape === undefined || branch === undefined || sizeOf(tape.last) > maxLength) return []
    const past = moment?.branch === id ? { shown: moment.event } : {}
    const stretch = id === live ? withoutIdleEnd(tape, past.shown ?? 0) : tape
    const kept = { id, name: id === own ? beforeReload : branch.name, length: stretch.last.count }
    // A run that is too long loses its oldest part. At worst, only its last world is left.
    for (const parts = [...stretch.parts, partFrom(stretch.last)]; parts[0]; parts.shift()) {
      const records = parts.flatMap((part) => part.records)
      const text = encodeRunFile({ ...keptRun({ ...parts[0], records }, kept), breakpoints })
      if (text.length <= maxLength) return [{ ...kept, ...past, at: Date.now(), text }]
    }
    return []
  })
}
