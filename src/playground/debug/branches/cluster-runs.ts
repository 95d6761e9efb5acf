import { newWorld } from '../../../core/world/new-world'
import type { WorldRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'
import type { DebuggerContext } from '../debugger-context'
import { nextName } from './branch-names'

/** The runs that the cluster has had since it was last started anew, and their branches. */
export interface ClusterRuns {
  /**
   * Oldest first; the last one is the live branch's. A branch has a single run, except that of the
   * own cluster, which the user leaves and returns to, and one that was rewound.
   */
  all: readonly ClusterRun[]
  /** The branch of the user's own cluster. */
  own: string
  /** The next run continues the own branch. */
  isGoingBack: boolean
  /** The next run continues the branch of its first world, and any events after that world are dropped. */
  isRewinding: boolean
  /** The next run's branch becomes that of the own cluster. */
  isNextOwn: boolean
}

interface ClusterRun {
  readonly branch: string
  readonly id: string
  /** The event after which it began. */
  readonly base: number
}

export function newClusterRuns(): ClusterRuns {
  return { all: [], own: '', isGoingBack: false, isRewinding: false, isNextOwn: false }
}

/** The cluster has begun another run: one that continues from a moment, or a new one. */
export function beginRun(context: DebuggerContext, runs: ClusterRuns, world: World): void {
  const { run: id, parent } = world.header
  const left = branchOf(runs, parent?.run ?? '')
  if (runs.isGoingBack && left === runs.own) context.live = runs.own
  else if (runs.isRewinding && context.tree.has(left)) rewindBranch(context, runs, left, world)
  else beginBranch(context, runs, world)
  if (runs.isNextOwn) runs.own = context.live
  runs.isNextOwn = false
  runs.isGoingBack = false
  runs.isRewinding = false
  const base = parent === null ? 0 : world.count
  runs.all = [...runs.all, { branch: context.live, id, base }]
}

function beginBranch(context: DebuggerContext, runs: ClusterRuns, world: World): void {
  const { tree } = context
  const { header } = world
  const from = header.parent
  if (from === null) {
    tree.clear()
    runs.all = []
    runs.own = header.run
  }
  const first = from === null ? newWorld(header) : world
  const left = from === null ? '' : branchOf(runs, from.run)
  const isFork = tree.has(left)
  context.live = header.run
  tree.add({
    id: header.run,
    name: from === null ? 'main' : nextName(tree, isFork ? 'fork' : 'run'),
    header: { ...header, image: from === null ? null : world },
    first,
    parent: from !== null && isFork ? { branch: left, event: from.event } : null,
    read: (event, count) => readBranch(context, runs, header.run, event, count),
  })
  // The cluster ran before this subscription. Its events can be read.
  if (world.count > first.count) tree.jump(header.run, world)
}

function rewindBranch(
  context: DebuggerContext,
  runs: ClusterRuns,
  former: string,
  world: World,
): void {
  const id = world.header.run
  context.tree.rewind(former, world, (event, count) => readBranch(context, runs, id, event, count))
  runs.all = runs.all.map((run) => (run.branch === former ? { ...run, branch: id } : run))
  if (runs.own === former) runs.own = id
  context.live = id
}

/** Most branches have the id of their only run. */
function branchOf({ all }: ClusterRuns, run: string): string {
  return all.find(({ id }) => id === run)?.branch ?? run
}

async function readBranch(
  { cluster }: DebuggerContext,
  { all }: ClusterRuns,
  branch: string,
  first: number,
  count: number,
): Promise<readonly WorldRecord[]> {
  const own = all.filter((each) => each.branch === branch)
  const place = own.findLastIndex(({ base }) => base < first)
  const run = own[place]
  if (run === undefined) return []
  // A run may have recorded more events after it was left. The next run does not continue from
  // them.
  const until = Math.min(...own.slice(place + 1).map(({ base }) => base))
  return cluster.readRecords(run.id, first, Math.min(count, until - first + 1))
}
