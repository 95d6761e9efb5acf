import type { BranchStore, LastRunsStore } from '../../../runtime/adapters/branches-indexeddb'
import { upgradeLastRun } from '../../../runtime/adapters/earlier-branches'
import { storageKeys } from '../../../runtime/storage/keys'
import { openStored } from '../../../runtime/storage/stored'
import { saveWork, withdrawWork } from '../../../runtime/storage/work-writer'
import { restPerWork, usualRestMs } from '../../debug/branches/kept-branches'
import { runFileOf } from '../../debug/branches/save-branch'
import type { Debugger } from '../../debug/debugger'
import type { LeftRun } from '../../sharing/before-reload'
import { onHidden } from './on-hidden'

export interface LastRuns {
  /** The runs come with their stored names. */
  read(): Promise<readonly LeftRun[]>
  /** Only session storage can be written while a page ends. Only the database outlasts the tab. */
  writeForTab(runs: readonly LeftRun[]): void
  writeForBrowser(runs: readonly LeftRun[]): void
  clear(): void
}

export function openLastRuns(name: string, store: (BranchStore & LastRunsStore) | null): LastRuns {
  const session = openStored(storageKeys.runsBeforeReload)
  const lastRuns: LastRuns = {
    async read() {
      const ofTab = session.read(name) ?? []
      const json = await store?.readLastRuns().catch(() => null)
      const ofBrowser = JSON.parse(json ?? '[]') as readonly LeftRun[]
      const newest = (ofTab[0]?.at ?? 0) >= (ofBrowser[0]?.at ?? 0) ? ofTab : ofBrowser
      const runs = newest
        .map((run, place) => upgradeLastRun(run, place))
        .filter(({ isReproducible }) => isReproducible !== true)
      return Promise.all(runs.map((run) => completed(run, store)))
    },
    writeForTab(runs) {
      // If the new runs don't fit, the next page must not take the old ones instead.
      session.remove(name)
      if (runs.length > 0) session.write(name, runs)
    },
    writeForBrowser(runs) {
      if (store === null) return
      const json = JSON.stringify(runs)
      const live = runs.at(-1)
      const id = `last runs of ${name}`
      if (live === undefined) {
        withdrawWork(id)
        // An old run that stays does no harm, because it is compared with the disks.
        return void store.putLastRuns(json).catch(() => undefined)
      }
      void saveWork({
        id,
        what: 'the story of your run',
        write: () => store.putLastRuns(json),
        file: () => runFileOf('run', live.text),
      })
    },
    clear() {
      lastRuns.writeForTab([])
      lastRuns.writeForBrowser([])
    },
  }
  return lastRuns
}

/** Saves the own and the live branch when the page ends or is hidden, and a while after their story has grown. */
export function saveLastRuns(
  cluster: Debugger,
  lastRuns: LastRuns,
  current: () => readonly LeftRun[] | null,
  actedIn: () => string,
  signal: AbortSignal,
): void {
  function save(write: (runs: readonly LeftRun[]) => void): void {
    const runs = current()
    if (runs === null) return
    // A copy of a “what if” that is still being made comes back whole and as the own branch, or not at all.
    const ready = runs.filter((run) => !isNewCopy(run) || run.isCut !== true)
    write(ready.map((run) => ({ ...run, isActedIn: run.id === actedIn() || isNewCopy(run) })))
  }
  addEventListener('pagehide', () => save(lastRuns.writeForTab), { signal })
  onHidden(() => save(lastRuns.writeForBrowser), signal)

  // A browser that quits or crashes sends no event in time.
  let timer: ReturnType<typeof setTimeout> | undefined
  let restMs = usualRestMs
  function saveNow(): void {
    timer = undefined
    const began = performance.now()
    if (!signal.aborted) save(lastRuns.writeForBrowser)
    restMs = Math.max(usualRestMs, restPerWork * (performance.now() - began))
  }

  let { own } = cluster.state()
  let story: unknown = null
  cluster.watch((state) => {
    // A former own branch is stored with the other branches, unless a new cluster has deleted it.
    if (state.own !== own) lastRuns.clear()
    // Heartbeats leave the plot as it is, so an idle cluster is not saved again and again.
    const plot = state.branches.find(({ id }) => id === state.live)?.timeline.plot
    if (plot !== story || state.own !== own) timer ??= setTimeout(saveNow, restMs)
    own = state.own
    story = plot
  })
}

function isNewCopy({ isOwn, summary }: LeftRun): boolean {
  return isOwn === false && summary.beginning.type === 'copy'
}

/** Adds the name. A side branch may also have been stored after it was saved as a last run. */
async function completed(run: LeftRun, store: BranchStore | null): Promise<LeftRun> {
  if (store === null) return run
  const kept = (await store.list()).find(({ id }) => id === run.id)
  const named = { ...run, ...(await store.readName(run.id)) }
  const isOutdated = run.isOwn !== true && kept !== undefined && kept.at > run.at + usualRestMs
  const text = isOutdated ? await store.read(run.id) : null
  return text === null ? named : { ...named, ...kept, text, shown: undefined }
}
