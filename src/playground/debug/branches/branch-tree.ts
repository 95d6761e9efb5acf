import { shownName } from '../../../core/invariants/shown-name'
import type { Audit, RecordedStep } from '../../../runtime/cluster/cluster'
import { RequestError } from '../../../core/lib/request-error'
import { worldHash } from '../../../core/world/hash'
import type { RunHeader, WorldRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'
import type { Branch, DiskChange } from '../debugger'
import { loadOnce } from '../../../runtime/cluster/task-queue'
import type { LazyPlot } from '../../story/timeline/lazy-plot'
import {
  extendTimeline,
  jumpTo,
  newTimeline,
  eventTimeOf,
  timelineUntil,
  withViolation,
} from '../../story/timeline/timeline'
import {
  createBranchLog,
  worldAfter,
  type BranchLog,
  type ReadRecords,
  type Segment,
} from './branch-log'

/**
 * All branches, each with its own events and those it shares with its parent. It does not run
 * anything: it stores what happened and finds it again.
 */
export interface BranchTree {
  branches(): readonly Branch[]
  has(id: string): boolean
  branch(id: string): Branch
  /**
   * Adds a branch that begins at this world. If an existing branch contains that world, it becomes
   * the parent.
   */
  add(added: AddedBranch): void
  /**
   * Drops the events of a branch after the first world of the run that continues it. The branch takes that run's id,
   * so that nothing remembered about the dropped events is taken for the new ones. No fork may begin at those.
   */
  rewind(id: string, world: World, read: ReadRecords): void
  /** Removes all branches. */
  clear(): void
  addSteps(id: string, steps: readonly RecordedStep[]): void
  jump(id: string, world: World): void
  /** Earlier events can no longer be read. */
  setEarliest(id: string, event: number): void
  /** Records that an invariant was broken, unless the branch has broken it before. */
  violate(id: string, violation: Audit['violations'][number]): void
  /** Compares the world after an event with the hash that a shared run has for it. */
  compareHash(id: string, event: number, hash: number): Promise<void>
  /** The latest world of a branch. */
  last(id: string): World
  /** The events around one. */
  segmentOf(id: string, event: number): Promise<Segment>
  worldAt(id: string, event: number): Promise<World>
  /** The events from `from` to `to`, both included, as far as they are kept. */
  events(id: string, from: number, to: number): Promise<readonly RecordedStep[]>
  /**
   * At most `count` records of the branch's own events from `first` on, as far as they are kept.
   */
  read(id: string, first: number, count: number): Promise<readonly WorldRecord[]>
  /** The events up to `until` after which time was paused although no record says so. */
  stood(id: string, until: number): Promise<readonly number[]>
  rename(id: string, name: string): void
  setWatched(id: string, isWatched: boolean): void
  /** The number of worlds kept of a branch. */
  checkpoints(id: string): number
}

interface AddedBranch {
  readonly id: string
  readonly name: string
  readonly header: RunHeader
  readonly first: World
  readonly parent: { readonly branch: string; readonly event: number } | null
  readonly read: ReadRecords
  /** For a run from a link or a file: the events after which it says that time was paused. */
  readonly stood?: readonly number[]
}

interface StoredBranch {
  branch: Branch
  readonly log: BranchLog
  readonly read: ReadRecords
  readonly stood: readonly number[]
}

/** By id, oldest first. */
type Branches = Map<string, StoredBranch>

export function createBranchTree(): BranchTree {
  const branches: Branches = new Map()
  return {
    branches: () => [...branches.values()].map(({ branch }) => branch),
    has: (id) => branches.has(id),
    branch: (id) => stored(branches, id).branch,
    add: (added) => add(branches, added),
    rewind: (id, world, read) => rewind(branches, id, world, read),
    clear: () => branches.clear(),
    addSteps: (id, steps) => addSteps(stored(branches, id), steps),
    jump(id, world) {
      const jumped = stored(branches, id)
      jumped.log.jump(world)
      const timeline = jumpTo(jumped.branch.timeline, world)
      jumped.branch = { ...jumped.branch, length: world.count, timeline }
    },
    setEarliest(id, event) {
      const found = stored(branches, id)
      // All its own events are still kept. Earlier ones belong to its parent.
      if (event <= found.branch.base) return
      if (event > found.branch.earliest) found.branch = { ...found.branch, earliest: event }
    },
    violate(id, violation) {
      const found = stored(branches, id)
      if (found.branch.violations.some((each) => each.invariant === violation.invariant)) return
      const { event, detail } = violation
      const timeline = withViolation(found.branch.timeline, event, shownName(violation), detail)
      const violations = [...found.branch.violations, violation]
      found.branch = { ...found.branch, timeline, violations }
    },
    async compareHash(id, event, hash) {
      const isSame = worldHash(await worldAt(branches, id, event)) === hash
      const found = stored(branches, id)
      const differs = isSame ? null : { event, sentence: 'the state has another hash' }
      found.branch = {
        ...found.branch,
        divergence: found.branch.divergence ?? differs,
        isCompared: true,
      }
    },
    last: (id) => stored(branches, id).log.last(),
    segmentOf: (id, event) => segmentOf(branches, id, event),
    worldAt: (id, event) => worldAt(branches, id, event),
    events: (id, from, to) => events(branches, id, from, to),
    read: (id, first, count) => stored(branches, id).read(first, count),
    stood: (id, until) => stood(branches, id, until),
    rename(id, name) {
      const found = stored(branches, id)
      found.branch = { ...found.branch, name }
    },
    setWatched: (id, isWatched) => setWatched(stored(branches, id), isWatched),
    checkpoints: (id) => stored(branches, id).log.checkpoints.count(),
  }
}

function add(
  branches: Branches,
  { id, name, header, first, parent, read, stood = [] }: AddedBranch,
): void {
  const place = ownPlace(branches, parent)
  const left = place === null ? null : stored(branches, place.branch).branch
  const branch: Branch = {
    id,
    name,
    parent: place,
    header: left?.header ?? header,
    base: first.count,
    length: first.count,
    timeline:
      left === null || first.count === 0
        ? newTimeline(first)
        : timelineUntil(left.timeline, eventTimeOf(first)),
    earliest: left?.earliest ?? first.count,
    violations: left?.violations.filter(({ event }) => event <= first.count) ?? [],
    diskChanges: left?.diskChanges.filter(({ event }) => event < first.count) ?? [],
    divergence: null,
    isCompared: false,
  }
  const log = createBranchLog(first, read, undefined, undefined, stood)
  branches.set(id, { branch, log, read, stood })
}

function rewind(branches: Branches, former: string, world: World, readRuns: ReadRecords): void {
  const { branch, log, stood: stoodBefore, read: readBefore } = stored(branches, former)
  const { count: length, header } = world
  // The earlier events may have been added, so that no run of the cluster has them.
  const read: ReadRecords = async (first, count) => {
    const records = await readRuns(first, count)
    if (records.length > 0 || first > length) return records
    return readBefore(first, Math.min(count, length - first + 1))
  }
  const id = header.run
  const stood = [...stoodBefore, length]
  const rewound: Branch = {
    ...branch,
    id,
    length,
    timeline: timelineUntil(branch.timeline, eventTimeOf(world)),
    violations: branch.violations.filter(({ event }) => event <= length),
    diskChanges: branch.diskChanges.filter(({ event }) => event < length),
    formerIds: [...(branch.formerIds ?? []), former],
  }
  const shorter = createBranchLog(log.first, read, log.checkpoints.before(length), undefined, stood)
  shorter.jump(world)
  const all = [...branches.values()]
  branches.clear()
  for (const each of all) {
    const { parent } = each.branch
    if (parent?.branch === former)
      each.branch = { ...each.branch, parent: { ...parent, branch: id } }
    if (each.branch !== branch) branches.set(each.branch.id, each)
    else branches.set(id, { branch: rewound, log: shorter, read, stood })
  }
}

function addSteps(target: StoredBranch, steps: readonly RecordedStep[]): void {
  target.log.addSteps(steps)
  let { timeline, divergence, isCompared } = target.branch
  for (const step of steps) {
    timeline = extendTimeline(timeline, step)
    isCompared ||= step.record.type === 'hash'
    const sentence = step.applied.divergence
    if (sentence !== null) divergence ??= { event: step.event, sentence }
  }
  freeWaitingEvents(timeline.plot)
  const length = target.log.last().count
  const added = steps.flatMap((step) => diskChangeIn(step, target.branch.id) ?? [])
  const diskChanges = [...target.branch.diskChanges, ...added]
  target.branch = { ...target.branch, length, timeline, diskChanges, divergence, isCompared }
}

function diskChangeIn({ record, event, applied }: RecordedStep, branch: string): DiskChange | null {
  if (record.type !== 'disk') return null
  const { at: _, ...request } = record
  const { header, servers } = applied.world
  const incarnation = servers[record.server]?.incarnation
  return { branch, event: event - 1, request, run: header.run, incarnation }
}

function setWatched(target: StoredBranch, isWatched: boolean): void {
  target.branch = { ...target.branch, isWatched }
}

/** How many events may wait for a reader of the story before the code that folds them is loaded. */
const patientEvents = 256
let foldPlot: ((plot: LazyPlot) => unknown) | null = null
const loadFold = loadOnce(async () => {
  foldPlot = (await import('../../story/timeline/fold-plot')).foldPlot
})

/** An event that waits keeps its whole world in memory. */
function freeWaitingEvents(plot: LazyPlot): void {
  if (foldPlot !== null) foldPlot(plot)
  else if (plot.waiting > patientEvents) loadFold().catch(() => undefined)
}

function stored(branches: Branches, id: string): StoredBranch {
  const found = branches.get(id)
  if (found === undefined) throw new RequestError(`There is no branch ${id}.`)
  return found
}

/** The branch whose own log has the world after an event: this one or an ancestor. */
function owner(branches: Branches, id: string, event: number): StoredBranch {
  const found = stored(branches, id)
  const { parent, base } = found.branch
  return parent === null || event >= base ? found : owner(branches, parent.branch, event)
}

/** The branch to which a parent's event belongs, which may be an ancestor of the named parent. */
function ownPlace(branches: Branches, parent: AddedBranch['parent']): AddedBranch['parent'] {
  if (parent === null) return null
  return { branch: owner(branches, parent.branch, parent.event).branch.id, event: parent.event }
}

function segmentOf(branches: Branches, id: string, event: number): Promise<Segment> {
  return owner(branches, id, event).log.segmentOf(event)
}

/** The branch's own events, without those of its ancestors. */
async function ownEvents(
  branches: Branches,
  id: string,
  from: number,
  to: number,
): Promise<RecordedStep[]> {
  const found: RecordedStep[] = []
  for (let event = from; event <= to; event++) {
    // The segment with the world before the event also contains the event.
    const { steps } = await stored(branches, id).log.segmentOf(event - 1)
    const wanted = steps.filter((step) => step.event >= event && step.event <= to)
    if (wanted.length === 0) break
    for (const step of wanted) found.push(step)
    event = found.at(-1)?.event ?? event
  }
  return found
}

async function events(
  branches: Branches,
  id: string,
  from: number,
  to: number,
): Promise<RecordedStep[]> {
  const { parent, base, length } = stored(branches, id).branch
  const own = await ownEvents(branches, id, Math.max(base + 1, from), Math.min(length, to))
  if (parent === null || from > base) return own
  return [...(await events(branches, parent.branch, from, Math.min(to, base))), ...own]
}

async function stood(branches: Branches, id: string, until: number): Promise<readonly number[]> {
  const { branch, log, stood: own } = stored(branches, id)
  const { parent, base } = branch
  const later = own.filter((event) => event < until && (parent === null || event > base))
  if (parent === null) return later
  const before = await stood(branches, parent.branch, Math.min(base, until))
  if (until <= base || log.first.perMille > 0) return [...before, ...later]
  const left = await worldAt(branches, parent.branch, base)
  return [...before, ...(left.perMille > 0 ? [base] : []), ...later]
}

async function worldAt(branches: Branches, id: string, event: number): Promise<World> {
  const world = worldAfter(await segmentOf(branches, id, event), event)
  if (world === null) throw new RequestError(`Event ${event} is no longer stored.`)
  return world
}
