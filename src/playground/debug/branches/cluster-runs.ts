import { newWorld } from '../../../core/world/new-world'
import type { WorldRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'
import type { Origin } from '../debugger'
import type { DebuggerContext } from '../debugger-context'
import { mainName, nextName } from './branch-names'

/** The runs that the cluster has had since it was last started anew, and their branches. */
export interface ClusterRuns {
  /**
   * Oldest first; the last one is the live branch's. A branch has a single run, except that of the
   * own cluster, which the user leaves and returns to, and one that was rewound.
   */
  all: readonly ClusterRun[]
  /** The branch of the user's own cluster. */
  own: string
  /**
   * What the next run is to the branch of its first world: a `fork` of it, its `return` as it was left, or a `rewind`,
   * which drops any events after that world.
   */
  next: 'fork' | 'return' | 'rewind'
}

interface ClusterRun {
  readonly branch: string
  readonly id: string
  /** The event after which it began. */
  readonly base: number
}

export function newClusterRuns(): ClusterRuns {
  return { all: [], own: '', next: 'fork' }
}

/** The cluster has begun another run: one that continues from a moment, or a new one. */
export function beginRun(context: DebuggerContext, runs: ClusterRuns, world: World): void {
  const { run: id, parent } = world.header
  const left = branchOf(runs, parent?.run ?? '')
  if (runs.next === 'return' && left === runs.own) context.live = left
  else if (runs.next === 'rewind' && context.tree.has(left)) {
    context.tree.rewind(left, world, (...range) => readBranch(context, runs, left, ...range))
    context.live = left
  } else beginBranch(context, runs, world)
  runs.next = 'fork'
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
    origin: originOf(world, isFork),
    name: from === null ? mainName(tree) : nextName(tree, isFork ? 'fork' : 'run'),
    header: { ...header, image: from === null ? null : world },
    first,
    parent: from !== null && isFork ? { branch: left, event: from.event } : null,
    read: (event, count) => readBranch(context, runs, header.run, event, count),
  })
  // The cluster ran before this subscription. Its events can be read.
  if (world.count > first.count) tree.jump(header.run, world)
}

function originOf({ header }: World, isFork: boolean): Origin {
  if (header.parent !== null) return isFork ? 'fork' : 'declared'
  return header.servers.length === 0 ? 'blank' : 'disks'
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
