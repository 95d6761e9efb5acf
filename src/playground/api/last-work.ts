import { rootOf, shareEvents } from '../debug/branches/branch-relations'
import type { Debugger } from '../debug/debugger'

/** `raft.debug.backToSandbox` and `markOwnWork`. A script's forks don't become the own cluster, so these find the latest one. */
export interface LastWork {
  backToSandbox(): Promise<void>
  markOwnWork(branch: string): void
}

export function followLastWork(cluster: Debugger): LastWork {
  const marked = new Set<string>()
  /** The branches that have been live, the latest last, and whether their time ran when they were left. */
  const wasPlaying = new Map<string, boolean>()
  let latest = ''
  cluster.watch(({ live }) => {
    if (live !== latest) wasPlaying.delete(live)
    latest = live
    wasPlaying.set(live, cluster.isPlaying())
  })

  function isWork(id: string): boolean {
    const state = cluster.state()
    const branch = state.branches.find((each) => each.id === id)
    if (branch === undefined || branch.isWatched === true) return false
    const root = rootOf(state.branches, id)?.branch ?? id
    return (marked.has(root) && root !== id) || shareEvents(state, id, state.own)
  }

  return {
    markOwnWork: (branch) => void marked.add(branch),
    async backToSandbox() {
      const { own, live, pausedAt } = cluster.state()
      const [id = own, plays] = [...wasPlaying].findLast(([each]) => isWork(each)) ?? []
      if (id === own) return cluster.backToOwn()
      if (id !== live) await cluster.continueBranch(id, 'script')
      else if (pausedAt === null) await cluster.backToPresent()
      else await cluster.goTo(pausedAt, id)
      if (plays === true) await cluster.requestLive({ type: 'play' })
    },
  }
}
