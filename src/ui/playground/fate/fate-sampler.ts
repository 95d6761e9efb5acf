import { openFateThreads } from '../../../runtime/cluster/live/fate-threads'
import { versionOf, type Debugger } from '../../../playground/debug/debugger'
import type { Tally } from '../../../runtime/sim/fate/futures'
import { shownBranch, shownVersion } from '../../../playground/store/debug-store'
import { worldHash } from '../../../core/world/hash'
import type { World } from '../../../core/world/world'
import { chooseMoments, findDecision, isCompacted, type TrackedEntry } from './moments'

export interface Sample {
  readonly event: number
  /** Null if only snapshots cover the entry's index. */
  readonly tally: Tally | null
}

export interface Samples {
  readonly branch: string
  /** In the order of their events. Empty if the branch doesn't have the entry. */
  readonly samples: readonly Sample[]
  /** Only the answer for the shown moment is there so far. */
  readonly isPreview?: true
}

export type FateSampler = ReturnType<typeof openFateSampler>

export function openFateSampler(cluster: Debugger, tracked: TrackedEntry) {
  const { entry, createdAt, hash } = tracked
  const threads = openFateThreads()
  const tallyCache = new Map<string, Promise<Tally | null>>()
  /** Has every version of a branch that is known to have the entry. */
  const decisions = new Map<string, number | null>()
  const openedLosses = new Map<string, string>()
  const tallyOf = (world: World) =>
    isCompacted(world, entry) ? null : threads.run((worker) => worker.sampleFutures(world, entry))

  const branchOf = (id: string) => cluster.state().branches.find((each) => each.id === id)

  function keyOf(id: string, event: number): string {
    const branch = branchOf(id)
    return `${branch === undefined ? id : versionOf(branch)} ${event}`
  }

  async function sampleAt(branch: string, event: number): Promise<Sample> {
    const { parent } = branchOf(branch) ?? {}
    if (parent != null && event <= parent.event) return sampleAt(parent.branch, event)
    const key = keyOf(branch, event)
    const tally = tallyCache.get(key) ?? cluster.worldAt(event, branch).then(tallyOf)
    tallyCache.set(key, tally)
    return { event, tally: await tally }
  }

  return {
    /** Samples the shown branch, and the shown moment unless time runs. Known moments are not run again. */
    async sample(onPreview: (preview: Samples) => void): Promise<Samples> {
      const state = cluster.state()
      const { id: branch, earliest, length } = shownBranch(state)
      const version = shownVersion(state)
      const worldAt = (event: number) => cluster.worldAt(event, branch)
      const isInRange = earliest <= createdAt && createdAt <= length
      if (!isInRange || (!decisions.has(version) && worldHash(await worldAt(createdAt)) !== hash))
        return { branch, samples: [] }
      const decidedAt = decisions.get(version) ?? (await findDecision(worldAt, tracked, length))
      decisions.set(version, decidedAt)
      const events = new Set(chooseMoments(createdAt, decidedAt, length))
      if (state.moment !== null) events.add(Math.max(createdAt, state.moment.event))
      if (branch !== state.live || (await worldAt(length)).perMille === 0) events.add(length)
      const sorted = [...events].sort((a, b) => a - b)
      const shown =
        sorted.findLast((event) => event <= (state.moment?.event ?? length)) ?? createdAt
      const [, ...samples] = await Promise.all([
        sampleAt(branch, shown).then((first) =>
          onPreview({ branch, samples: [first], isPreview: true }),
        ),
        ...sorted.map((event) => sampleAt(branch, event)),
      ])
      return { branch, samples }
    },
    /** Adds the future with this seed as a branch, and shows its end. */
    async openLoss(branch: string, event: number, seed: number): Promise<void> {
      const key = keyOf(branch, event)
      let opened = openedLosses.get(key)
      if (opened === undefined) {
        const world = await cluster.worldAt(event, branch)
        const records = await threads.run((worker) => worker.recordLoss(world, entry, seed))
        opened = await cluster.addFork({ branch, event }, lossName(tracked), records)
        openedLosses.set(key, opened)
      }
      await cluster.goTo(Infinity, opened)
    },
    close: threads.close,
  }
}

export function lossName({ entry }: TrackedEntry): string {
  return `entry ${entry.index} lost`
}
