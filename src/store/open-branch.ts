import type { Branch, Debugger } from '../debug/debugger'
import { firstEventOf } from '../debug/recording/shared-run'
import { isLink, saveInEntry, savedInEntry } from './address'
import type { ClusterStore } from './cluster-store'
import { keptBranchesStore } from './kept-branches-store'
import { scenarioRunStore } from './scenario-run-store'
import type { ViewStore } from './selection-store'

/** How long a branch or a moment must stay as it is to be saved, in milliseconds. */
const debounceMs = 200

/**
 * Shows the branch and the moment that this tab showed before a reload, and saves them from now on. `flush` stores the
 * branches. Lessons and links bring their own runs back, so a fork leaves its link behind in the browser's history.
 */
export async function keepOpenBranch(
  cluster: Debugger,
  view: ViewStore,
  clusterStore: ClusterStore,
  flush: () => Promise<void>,
): Promise<void> {
  const before = savedInEntry().branch
  const isLesson = () => view.getState().mode === 'learn'
  const seen = new Set<string>()
  let latest = ''
  let timer: ReturnType<typeof setTimeout> | undefined
  if (before !== null && !isLesson() && !isLink(location.hash)) await reopen(cluster, before)
  cluster.watch(({ shown, own, moment, branches }) => {
    const branch = shown === own || isLesson() ? null : { id: shown, event: moment?.event ?? null }
    const current = branches.find(({ id }) => id === branch?.id)
    if (current !== undefined && !seen.has(shown) && isLink(location.hash) && isUserFork(current))
      history.pushState(history.state, '', savedInEntry().place)
    seen.add(shown)
    const now = JSON.stringify([branch, current?.length])
    if (now === latest) return
    latest = now
    clearTimeout(timer)
    const saved = savedInEntry().branch
    if (saved?.id !== branch?.id || (saved?.event === null) !== (branch?.event === null))
      saveInEntry({ branch })
    timer = setTimeout(() => {
      saveInEntry({ branch })
      // A running branch is stored every few seconds. One that stands still is stored to its end.
      if (branch !== null && clusterStore.getState().world?.perMille === 0) void flush()
    }, debounceMs)
  })
}

/** False for the forks that a link makes itself: the second branch of a comparison, and those of a scenario. */
function isUserFork({ id, parent }: Branch): boolean {
  const { run, branch } = scenarioRunStore.getState()
  const isOfScenario = run?.status === 'running' || branch === id
  return parent !== null && !isOfScenario && !id.startsWith(`${parent.branch}/beside`)
}

async function reopen(
  cluster: Debugger,
  { id, event }: { readonly id: string; readonly event: number | null },
): Promise<void> {
  const text = await keptBranchesStore.getState().read(id)
  if (text === null) return
  const { openFile } = await import('../debug/sharing/share-run')
  const opened = await openFile(new File([text], id), () => {})
  if (opened.type === 'refused') return
  const { run } = opened
  // A long branch is stored without its beginning.
  const isStored = event !== null && event <= run.moment && event >= firstEventOf(run.header)
  // The run's hash is that of its own moment, and says nothing about another.
  await cluster.open(isStored ? { ...run, moment: event, hash: NaN } : run)
}
