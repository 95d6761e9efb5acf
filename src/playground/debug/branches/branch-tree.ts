import type { Audit, RecordedStep } from '../../../runtime/cluster/cluster'
import { RequestError } from '../../../core/lib/request-error'
import { worldHash } from '../../../core/world/hash'
import type { RunHeader, WorldRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'
import type { Branch, Point } from '../debugger'
import type { MistakeMark } from '../../story/timeline/mark'
import {
  extendTimeline,
  jumpTo,
  newTimeline,
  eventTimeOf,
  timelineUntil,
  withViolation,
} from '../../story/timeline/timeline'
import type { Timeline } from '../../story/timeline/timeline-data'
import {
  createBranchLog,
  worldAfter,
  type BranchLog,
  type ReadRecords,
  type Segment,
} from './branch-log'
import { createLateStory, type TimelineChange } from './late-story'

/**
 * All branches, each with its own events and those it shares with its parent. It does not run
 * anything: it stores what happened and finds it again.
 */
export class BranchTree {
  /** By id, oldest first. */
  readonly #branches = new Map<string, StoredBranch>()
  /** The branches that the browser stores, whether or not they are loaded. */
  stored: readonly Pick<Branch, 'id' | 'name'>[] = []
  /** Without it, new events don't get into the timelines. */
  tellsStory = true
  readonly #noteChange: ReturnType<typeof createLateStory>

  /** `onTold` is called if the branches get their stories later than their events. */
  constructor(onTold = (): void => {}) {
    this.#noteChange = createLateStory((timelines) => {
      for (const [id, { plot, answers }] of timelines)
        if (this.has(id))
          this.update(id, { timeline: { ...this.branch(id).timeline, plot, answers } })
      onTold()
    })
  }

  branches(): readonly Branch[] {
    return [...this.#branches.values()].map(({ branch }) => branch)
  }

  has(id: string): boolean {
    return this.#branches.has(id)
  }

  branch(id: string): Branch {
    return this.#stored(id).branch
  }

  /**
   * Adds a branch that begins at this world. If an existing branch contains that world, it becomes
   * the parent.
   */
  add({ id, origin, name, header, first, parent, read, stood = [] }: AddedBranch): void {
    // The parent's event may belong to one of its ancestors.
    const place = parent && {
      branch: this.#owner(parent.branch, parent.event).branch.id,
      event: parent.event,
    }
    const left = place === null ? null : this.branch(place.branch)
    const branch: Branch = {
      id,
      origin,
      beginning: { type: origin, at: Date.now() },
      revision: 0,
      name,
      isNamed: false,
      parent: place,
      header: left?.header ?? header,
      base: first.count,
      length: first.count,
      timeline: this.#nextTimeline(id, (of) =>
        left === null || first.count === 0
          ? newTimeline(first)
          : timelineUntil(of(left.id), eventTimeOf(first)),
      ),
      earliest: left?.earliest ?? first.count,
      violations: left?.violations.filter(({ event }) => event <= first.count) ?? [],
      testSteps: left?.testSteps?.filter(({ event }) => event < first.count) ?? [],
      divergence: null,
      isCompared: false,
    }
    const log = createBranchLog(first, read, stood)
    this.#branches.set(id, { branch, log, read, stood })
  }

  /** Drops the events of a branch after the first world of the run that continues it. No fork may begin at those. */
  rewind(id: string, world: World, readRuns: ReadRecords): void {
    const { branch, log, stood: stoodBefore, read: readBefore } = this.#stored(id)
    const { count: length } = world
    // The earlier events may have been added, so that no run of the cluster has them.
    const read: ReadRecords = async (first, count) => {
      const records = await readRuns(first, count)
      if (records.length > 0 || first > length) return records
      return readBefore(first, Math.min(count, length - first + 1))
    }
    const stood = [...stoodBefore, length]
    const rewound: Branch = {
      ...branch,
      revision: branch.revision + (length < branch.length ? 1 : 0),
      length,
      timeline: this.#nextTimeline(id, (of) => timelineUntil(of(id), eventTimeOf(world))),
      violations: branch.violations.filter(({ event }) => event <= length),
    }
    const shorter = createBranchLog(log.first, read, stood, log.checkpoints.before(length))
    shorter.jump(world)
    this.#branches.set(id, { branch: rewound, log: shorter, read, stood })
  }

  remove(id: string): void {
    this.#branches.delete(id)
  }

  clear(): void {
    this.#branches.clear()
  }

  update(id: string, changed: Partial<Branch>): void {
    const found = this.#stored(id)
    found.branch = { ...found.branch, ...changed }
  }

  addSteps(id: string, steps: readonly RecordedStep[]): void {
    const target = this.#stored(id)
    target.log.addSteps(steps)
    let { timeline, divergence, isCompared } = target.branch
    if (this.tellsStory)
      timeline = this.#nextTimeline(id, (of) => steps.reduce(extendTimeline, of(id)), steps.length)
    for (const step of steps) {
      isCompared ||= step.record.type === 'hash'
      const sentence = step.applied.divergence
      if (sentence !== null) divergence ??= { event: step.event, sentence }
    }
    const length = target.log.last().count
    target.branch = { ...target.branch, length, timeline, divergence, isCompared }
  }

  jump(id: string, world: World): void {
    this.#stored(id).log.jump(world)
    const timeline = this.#nextTimeline(id, (of) => jumpTo(of(id), world))
    this.update(id, { length: world.count, timeline })
  }

  /** Earlier events can no longer be read. */
  setEarliest(id: string, event: number): void {
    const { base, earliest } = this.branch(id)
    // Up to its base, all its own events are still kept. Earlier ones belong to its parent.
    if (event > base && event > earliest) this.update(id, { earliest: event })
  }

  /** Records that an invariant was broken, unless the branch has broken it before. */
  violate(id: string, violation: Audit['violations'][number]): void {
    const branch = this.branch(id)
    if (branch.violations.some((each) => each.invariant === violation.invariant)) return
    const timeline = withViolation(branch.timeline, violation.event, violation.invariant, violation)
    this.update(id, { timeline, violations: [...branch.violations, violation] })
  }

  markMistake(id: string, mistake: MistakeMark): void {
    const { timeline } = this.branch(id)
    if (timeline.mistakes.some(({ event }) => event === mistake.event)) return
    this.update(id, { timeline: { ...timeline, mistakes: [...timeline.mistakes, mistake] } })
  }

  /** Compares the world after an event with the hash that a shared run has for it. */
  async compareHash(id: string, event: number, hash: number): Promise<void> {
    const isSame = worldHash(await this.worldAt(id, event)) === hash
    const differs = isSame ? null : { event, sentence: 'the state has another hash' }
    this.update(id, { divergence: this.branch(id).divergence ?? differs, isCompared: true })
  }

  /** The latest world of a branch. */
  last(id: string): World {
    return this.#stored(id).log.last()
  }

  /** The events around one. */
  segmentOf(id: string, event: number): Promise<Segment> {
    return this.#owner(id, event).log.segmentOf(event)
  }

  async worldAt(id: string, event: number): Promise<World> {
    const world = worldAfter(await this.segmentOf(id, event), event)
    if (world === null) throw new RequestError(`Event ${event} is no longer stored.`)
    return world
  }

  /** The events from `from` to `to`, both included, as far as they are kept. */
  async events(id: string, from: number, to: number): Promise<readonly RecordedStep[]> {
    const { parent, base, length } = this.branch(id)
    const own = await this.#ownEvents(id, Math.max(base + 1, from), Math.min(length, to))
    if (parent === null || from > base) return own
    return [...(await this.events(parent.branch, from, Math.min(to, base))), ...own]
  }

  /** At most `count` records of the branch's own events from `first` on, as far as they are kept. */
  read(id: string, first: number, count: number): Promise<readonly WorldRecord[]> {
    return this.#stored(id).read(first, count)
  }

  /** The events up to `until` after which time was paused although no record says so. */
  async stood(id: string, until: number): Promise<readonly number[]> {
    const { branch, log, stood: own } = this.#stored(id)
    const { parent, base } = branch
    const later = own.filter((event) => event < until && (parent === null || event > base))
    if (parent === null) return later
    const before = await this.stood(parent.branch, Math.min(base, until))
    if (until <= base || log.first.perMille > 0) return [...before, ...later]
    const left = await this.worldAt(parent.branch, base)
    return [...before, ...(left.perMille > 0 ? [base] : []), ...later]
  }

  /** The number of worlds kept of a branch. */
  checkpoints(id: string): number {
    return this.#stored(id).log.checkpoints.count()
  }

  /** Every change that concerns a story goes through here. */
  #nextTimeline(id: string, change: TimelineChange, events = 1): Timeline {
    if (this.tellsStory) this.#noteChange(id, change, events)
    return change((branch) => this.branch(branch).timeline)
  }

  #stored(id: string): StoredBranch {
    const found = this.#branches.get(id)
    if (found === undefined) throw new RequestError(`There is no branch ${id}.`)
    return found
  }

  /** The branch whose own log has the world after an event: this one or an ancestor. */
  #owner(id: string, event: number): StoredBranch {
    const found = this.#stored(id)
    const { parent, base } = found.branch
    return parent === null || event >= base ? found : this.#owner(parent.branch, event)
  }

  /** The branch's own events, without those of its ancestors. */
  async #ownEvents(id: string, from: number, to: number): Promise<RecordedStep[]> {
    const found: RecordedStep[] = []
    for (let event = from; event <= to; event++) {
      // The segment with the world before the event also contains the event.
      const { steps } = await this.#stored(id).log.segmentOf(event - 1)
      const wanted = steps.filter((step) => step.event >= event && step.event <= to)
      if (wanted.length === 0) break
      for (const step of wanted) found.push(step)
      event = found.at(-1)?.event ?? event
    }
    return found
  }
}

export interface AddedBranch extends Pick<Branch, 'origin'> {
  readonly id: string
  readonly name: string
  readonly header: RunHeader
  readonly first: World
  readonly parent: Point | null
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
