import { RequestError } from '../../../core/lib/request-error'
import { worldHash } from '../../../core/world/hash'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import { partingOf } from '../../../playground/debug/branches/branch-relations'
import { versionOf, type Branch, type Debugger } from '../../../playground/debug/debugger'
import { bisectAsync } from '../../parts/bisect-async'
import { compare, type Both, type Comparison, type Side } from './differences'
import { stateDifferences, type ServerDifference } from './differences-state'
import { outcomeOf, type Outcome } from './outcome'

/** Two branches, compared up to the latest world time that both have reached, or each at its end. */
export interface Compared extends Both<string> {
  /** The number of the last event that they have in common. Null if there is none, or if it is no longer stored. */
  readonly partedAt: number | null
  /** That event, if it can be read. */
  readonly parting: RecordedStep | null
  readonly comparison: Comparison
  readonly states: readonly ServerDifference[]
  /** If each branch is taken at its end, their commands and answers may be incomplete. */
  readonly outcomes: Both<Outcome>
  /** The last event of each branch that is compared. */
  readonly ends: Both<number>
  /** The world time from their parting to the end of the comparison, in microseconds. Null if each is taken at its end. */
  readonly duration: number | null
  /** The branches that go on after that time. */
  readonly goesOn: Both<boolean>
}

/** The events of a branch that were read so far, and the world before them. */
interface Read {
  readonly first: World
  readonly steps: RecordedStep[]
}

/** Where the comparison begins, and what was read since. */
interface Start extends Pick<Compared, 'partedAt' | 'parting'> {
  readonly reads: Both<Read>
}

/** The events of a branch that are compared, and the world that is shown of it. */
interface Part {
  readonly steps: readonly RecordedStep[]
  readonly world: World
}

/** The most events that are read of each branch, and how many at a time. */
const limits = { events: 20_000, slice: 500 } as const

/**
 * Returns a function that compares two branches as they are now. Each call reads only the events that are new, and
 * must wait for the call before it. Branches without a common moment have no common clock, so each is taken at its end.
 */
export function comparisonReader(
  cluster: Debugger,
  ids: Both<string>,
  wantsEnds = false,
): () => Promise<Compared> {
  let start: Start | null = null
  let versions = ''
  return async () => {
    if (versions !== versionsOf(cluster, ids)) start = null
    versions = versionsOf(cluster, ids)
    start ??= await startOf(cluster, ids)
    const { partedAt, parting, reads } = start
    const isAtEnds = wantsEnds || partedAt === null
    const duration = isAtEnds ? null : await readInTurns(cluster, ids, reads)
    const partOf = async (side: Side): Promise<Part> =>
      duration === null ? readToEnd(cluster, ids[side], reads[side]) : until(reads[side], duration)
    const [a, b] = [await partOf('a'), await partOf('b')]
    const outcomeIn = (side: Side, { steps, world }: Part): Outcome => {
      const { violations } = branchOf(cluster, ids[side])
      const isSafe = violations.every(({ event }) => event > world.count)
      return outcomeOf(reads[side].first, steps, world, isSafe)
    }
    return {
      ...ids,
      partedAt,
      parting,
      comparison: compare(a.steps, b.steps),
      states: stateDifferences(a.world, b.world),
      outcomes: { a: outcomeIn('a', a), b: outcomeIn('b', b) },
      ends: { a: a.world.count, b: b.world.count },
      duration,
      goesOn: {
        a: a.world.count < endOf(cluster, ids.a),
        b: b.world.count < endOf(cluster, ids.b),
      },
    }
  }
}

/** Changes when one of the branches is rewound. */
export function versionsOf(cluster: Debugger, { a, b }: Both<string>): string {
  return [a, b].map((id) => versionOf(branchOf(cluster, id))).join(' ')
}

/** The last event of a branch that the user knows of. Threads stop a few events after a breakpoint. */
export function endOf(cluster: Debugger, id: string): number {
  const { live, pausedAt } = cluster.state()
  return (id === live ? pausedAt : null) ?? branchOf(cluster, id).length
}

/** Both begin where they parted. If either doesn't have that moment, each begins at its earliest event. */
async function startOf(cluster: Debugger, ids: Both<string>): Promise<Start> {
  const [a, b] = [branchOf(cluster, ids.a), branchOf(cluster, ids.b)]
  const place =
    partingOf(cluster.state().branches, a.id, b.id) ?? (await findParting(cluster, a, b))
  const earliest = { a: a.earliest, b: b.earliest }
  const common = place !== null && place.event >= Math.max(earliest.a, earliest.b) ? place : null
  const begin = async (side: Side): Promise<Read> => ({
    first: await cluster.worldAt(common?.event ?? earliest[side], ids[side]),
    steps: [],
  })
  const reads = { a: await begin('a'), b: await begin('b') }
  if (common === null) return { partedAt: null, parting: null, reads }
  const { event, branch } = common
  const isReadable = event > branchOf(cluster, branch).earliest
  const [parting = null] = isReadable ? await cluster.events(event, event, branch) : []
  return { partedAt: event, parting, reads }
}

/** Reads on in the branch that is behind, until one of them ends. Returns the time that both have reached. */
async function readInTurns(
  cluster: Debugger,
  ids: Both<string>,
  reads: Both<Read>,
): Promise<number> {
  const ends = { a: endOf(cluster, ids.a), b: endOf(cluster, ids.b) }
  for (const side of ['a', 'b'] as const) dropAfter(reads[side], ends[side])
  const readOn = (side: Side) => readSlice(cluster, ids[side], reads[side], ends[side])
  for (;;) {
    const [a, b] = [durationOf(reads.a), durationOf(reads.b)]
    // While time is paused, many events have the same time, so both are read on.
    const hasMore = (a <= b && (await readOn('a'))) || (b <= a && (await readOn('b')))
    if (!hasMore) return Math.min(a, b)
  }
}

/** The world is the branch's last one, even if there are more events than are read. */
async function readToEnd(cluster: Debugger, id: string, read: Read): Promise<Part> {
  const end = endOf(cluster, id)
  dropAfter(read, end)
  let hasMore = true
  while (hasMore) hasMore = await readSlice(cluster, id, read, end)
  return { steps: read.steps, world: await cluster.worldAt(end, id) }
}

function dropAfter({ first, steps }: Read, end: number): void {
  steps.length = Math.min(steps.length, Math.max(0, end - first.count))
}

/** Reads the next events of a branch. Returns whether there were any. */
async function readSlice(cluster: Debugger, id: string, read: Read, end: number): Promise<boolean> {
  const { first, steps } = read
  const done = first.count + steps.length
  const to = Math.min(end, done + limits.slice, first.count + limits.events)
  const more = to > done ? await cluster.events(done + 1, to, id) : []
  steps.push(...more)
  return more.length > 0
}

function durationOf({ first, steps }: Read): number {
  return (steps.at(-1)?.applied.world ?? first).at - first.at
}

/** The part of a branch within a time. */
function until({ first, steps: all }: Read, duration: number): Part {
  const steps = all.filter((step) => step.applied.world.at - first.at <= duration)
  return { steps, world: steps.at(-1)?.applied.world ?? first }
}

function branchOf(cluster: Debugger, id: string): Branch {
  const branch = cluster.state().branches.find((each) => each.id === id)
  if (branch === undefined) throw new RequestError('That branch is not kept any more.')
  return branch
}

/**
 * Finds where two branches part by their states, for those that don't know each other: a fork that was stored or
 * shared by itself has no parent. Returns the last event after which both have the same state, or null.
 */
async function findParting(
  cluster: Pick<Debugger, 'worldAt'>,
  a: Branch,
  b: Branch,
): Promise<{ readonly branch: string; readonly event: number } | null> {
  const first = Math.max(a.earliest, b.earliest)
  const end = Math.min(a.length, b.length) + 1
  const differing = await bisectAsync(first + 1, end, async (event) => {
    const hashOf = async ({ id }: Branch) => worldHash(await cluster.worldAt(event, id))
    return (await hashOf(a)) !== (await hashOf(b))
  })
  const same = differing - 1
  if (same <= first) return null
  // All runs look alike until their servers have read their disks.
  const { servers } = await cluster.worldAt(same, a.id)
  const isStarting = Object.values(servers).some(({ status }) => status === 'starting')
  return isStarting ? null : { branch: a.id, event: same }
}
