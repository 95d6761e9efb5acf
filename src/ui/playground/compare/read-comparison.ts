import { RequestError } from '../../../core/lib/request-error'
import type { Micros } from '../../../core/raft/index'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import { partingOf } from '../../../playground/debug/branches/branch-relations'
import type { Branch, Debugger } from '../../../playground/debug/debugger'
import { compare, type Comparison } from './differences'
import { stateDifferences, type ServerDifference } from './differences-state'
import { outcomeOf, type Outcome } from './outcome'

type Side = 'a' | 'b'
export type Both<T> = Readonly<Record<Side, T>>

/** Two branches, compared up to the latest world time that both have reached. */
export interface Compared extends Both<string> {
  /** The last event that they have in common, or null if there is none. */
  readonly parting: RecordedStep | null
  readonly comparison: Comparison
  readonly states: readonly ServerDifference[]
  readonly outcomes: Both<Outcome>
  /** The last event of each branch that is compared. */
  readonly ends: Both<number>
  /** The world time from the beginning of the comparison to its end, in microseconds. */
  readonly duration: number
  /** The branches that go on after that time. */
  readonly goesOn: Both<boolean>
}

/** The events of a branch that were read so far, and the world before them. */
interface Read {
  readonly first: World
  readonly steps: RecordedStep[]
}

/** The most events that are read of each branch, and how many at a time. */
const limits = { events: 20_000, slice: 500 } as const

/**
 * Returns a function that compares two branches as they are now. Each call reads only the events that are new, and
 * must wait for the call before it.
 */
export function comparisonReader(cluster: Debugger, ids: Both<string>): () => Promise<Compared> {
  let reads: Both<Read> | null = null
  return async () => {
    const parting = partingOf(cluster.state().branches, ids.a, ids.b)
    const begin = async (id: string): Promise<Read> => {
      const event = Math.max(parting?.event ?? 0, branchOf(cluster, id).earliest)
      return { first: await cluster.worldAt(event, id), steps: [] }
    }
    reads ??= { a: await begin(ids.a), b: await begin(ids.b) }
    const duration = await readInTurns(cluster, ids, reads)
    const a = until(cluster, ids.a, reads.a, duration)
    const b = until(cluster, ids.b, reads.b, duration)
    const [last = null] =
      parting === null || parting.event === 0
        ? []
        : await cluster.events(parting.event, parting.event, parting.branch)
    return {
      ...ids,
      parting: last,
      comparison: compare(a.steps, b.steps),
      states: stateDifferences(a.world, b.world),
      outcomes: { a: a.outcome, b: b.outcome },
      ends: { a: a.world.count, b: b.world.count },
      duration,
      goesOn: { a: a.goesOn, b: b.goesOn },
    }
  }
}

/** The last event of a branch that the user knows of. Threads stop a few events after a breakpoint. */
export function endOf(cluster: Debugger, id: string): number {
  const { live, pausedAt } = cluster.state()
  return (id === live ? pausedAt : null) ?? branchOf(cluster, id).length
}

/** Reads on in the branch that is behind, until one of them ends. Returns the time that both have reached. */
async function readInTurns(
  cluster: Debugger,
  ids: Both<string>,
  reads: Both<Read>,
): Promise<number> {
  const ends = { a: endOf(cluster, ids.a), b: endOf(cluster, ids.b) }
  for (const side of ['a', 'b'] as const) {
    const { first, steps } = reads[side]
    steps.length = Math.min(steps.length, Math.max(0, ends[side] - first.count))
  }
  const readOn = async (side: Side): Promise<boolean> => {
    const { first, steps } = reads[side]
    const done = first.count + steps.length
    const to = Math.min(ends[side], done + limits.slice, first.count + limits.events)
    const more = to > done ? await cluster.events(done + 1, to, ids[side]) : []
    steps.push(...more)
    return more.length > 0
  }
  for (;;) {
    const [a, b] = [durationOf(reads.a), durationOf(reads.b)]
    // While time is paused, many events have the same time, so both are read on.
    const hasMore = (a <= b && (await readOn('a'))) || (b <= a && (await readOn('b')))
    if (!hasMore) return Math.min(a, b)
  }
}

function durationOf({ first, steps }: Read): number {
  return timeOf(steps.at(-1), first) - first.at
}

function timeOf(step: RecordedStep | undefined, first: World): Micros {
  return (step?.applied.world ?? first).at
}

/** The part of a branch within a time. */
function until(cluster: Debugger, id: string, { first, steps: all }: Read, duration: number) {
  const steps = all.filter((step) => timeOf(step, first) - first.at <= duration)
  const world = steps.at(-1)?.applied.world ?? first
  const isSafe = branchOf(cluster, id).violations.every(({ event }) => event > world.count)
  const goesOn = world.count < endOf(cluster, id)
  return { steps, world, goesOn, outcome: outcomeOf(first, steps, isSafe) }
}

function branchOf(cluster: Debugger, id: string): Branch {
  const branch = cluster.state().branches.find((each) => each.id === id)
  if (branch === undefined) throw new RequestError('That branch is not kept any more.')
  return branch
}
