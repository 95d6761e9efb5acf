import type { Cluster, ClusterEvent } from '../../runtime/cluster/cluster'
import { createSubscribers } from '../../runtime/cluster/subscribers'
import type { World } from '../../core/world/world'
import { BranchTree } from './branches/branch-tree'
import { BreakpointState, firstBreakpoints } from './breakpoints/breakpoint-state'
import type { DebugState, Moment } from './debugger'

/**
 * The state that all parts of a debugger share: the cluster, its branches, and what is shown of
 * them.
 */
export interface DebuggerContext {
  readonly cluster: Cluster
  readonly tree: BranchTree
  readonly breakpointState: BreakpointState
  /** The branch whose servers run. */
  live: string
  /** Whether the live branch's time runs. */
  isRunning: boolean
  state(): DebugState
  change(changed: Partial<DebugState>): void
  watch(listener: (state: DebugState) => void): () => void
  listen(listener: (event: ClusterEvent) => void): () => void
  emit(event: ClusterEvent): void
  /** Shows the user a message that is not an error. */
  notice(text: string): void
  /** Updates the live branch after new events. */
  grow(): void
  /** Shows a past moment, or the present (null). */
  show(moment: Moment | null): void
  shownWorld(): World
  /** Asks the task that runs now to end soon. */
  abort(): void
  isAborted(): boolean
  /** Runs a long task and shows its progress. */
  work<T>(what: string, run: (report: ReportProgress) => Promise<T>): Promise<T>
}

/** Reports progress. `of` is null if the total is unknown. */
export type ReportProgress = (done: number, of: number | null) => void

export function createDebuggerContext(cluster: Cluster): DebuggerContext {
  const tree = new BranchTree(() => change({}))
  const { add: listen, tell: emit } = createSubscribers()
  const watchers = new Set<(state: DebugState) => void>()
  let noticeId = 0
  let state = firstState

  function change(changed: Partial<DebugState>): void {
    state = { ...state, ...changed, branches: tree.branches(), live: context.live }
    for (const watcher of watchers) watcher(state)
  }

  const context: DebuggerContext = {
    cluster,
    tree,
    breakpointState: new BreakpointState(),
    live: '',
    isRunning: false,
    state: () => state,
    change,
    watch(listener) {
      watchers.add(listener)
      listener(state)
      return () => watchers.delete(listener)
    },
    listen,
    emit,
    notice(text) {
      // Notices of the cluster have positive numbers.
      noticeId--
      emit({ type: 'notice', notice: { id: noticeId, kind: 'info', text, server: null } })
    },
    grow() {
      const { moment } = state
      const wasEnd = moment?.branch === context.live && moment.isEnd
      change(wasEnd ? { moment: { ...moment, isEnd: false } } : {})
    },
    show(moment) {
      const wasPast = state.moment !== null
      const isElsewhere = moment !== null && ![state.shown, context.live].includes(moment.branch)
      change({
        moment,
        stop: isElsewhere ? null : state.stop,
        shown: moment?.branch ?? context.live,
        pausedAt: pausedAtAfter(state, moment),
        isPausedByMove: state.isPausedByMove && moment !== null,
      })
      if (moment !== null || wasPast) emit({ type: 'moment', moment })
    },
    shownWorld: () => state.moment?.world ?? tree.last(context.live),
    ...createTask(change),
  }
  return context
}

/** The present moves on with a user who looks at the events after it. */
function pausedAtAfter({ pausedAt, live }: DebugState, moment: Moment | null): number | null {
  if (pausedAt === null || moment === null) return null
  return moment.branch === live ? Math.max(pausedAt, moment.event) : pausedAt
}

const firstState: DebugState = {
  branches: [],
  own: '',
  live: '',
  shown: '',
  moment: null,
  stop: null,
  pausedAt: null,
  breakpoints: firstBreakpoints,
  behind: 0,
  unread: 0,
  playingTo: null,
  ranOn: null,
  isPausedByMove: false,
  isJustPaused: false,
  work: null,
  report: null,
}

/** The long task that runs now. There is at most one. */
function createTask(
  change: DebuggerContext['change'],
): Pick<DebuggerContext, 'abort' | 'isAborted' | 'work'> {
  let isAborted = false
  return {
    abort() {
      isAborted = true
    },
    isAborted: () => isAborted,
    async work(what, run) {
      isAborted = false
      change({ work: { what, done: 0, of: null }, report: null })
      try {
        return await run((done, of) => change({ work: { what, done, of } }))
      } finally {
        change({ work: null })
      }
    },
  }
}
