import { sectionOf } from '../../route'
import type { BranchStore } from '../../runtime/adapters/branches-indexeddb'
import { storageKeys } from '../../runtime/storage/keys'
import { openStored } from '../../runtime/storage/stored'
import { recordForReload, type LeftRun } from '../sharing/before-reload'
import { beforeReload } from '../debug/branches/branch-names'
import type { Debugger } from '../debug/debugger'
import { bringsItsRun } from './navigate'
import type { ViewStore } from './selection-store'
import { reloadStore } from './reload-store'

export interface KeptAcrossReload {
  /** The runs that the page before this one has left. */
  readonly earlier: readonly LeftRun[]
  /** Returns the runs that this page would leave now. If the caller stores them, a new tab offers them. */
  readonly leave: () => readonly LeftRun[]
  /** Offers the runs of a closed tab, unless this tab has earlier ones of its own. */
  readonly offerStored: (store: BranchStore) => Promise<void>
}

/**
 * Saves the user's runs when the page ends, and offers the one that the page before it has left. A page on which the user
 * did nothing passes the offer on to the next one.
 */
export function keepAcrossReload(
  cluster: Debugger,
  view: ViewStore,
  name: string,
): KeptAcrossReload {
  const stored = openStored(storageKeys.runsBeforeReload)
  const lastIds = openStored(storageKeys.lastRunIds)
  const earlier = stored.read(name) ?? []
  const isIntroduction = () => sectionOf(view.getState().route) === null
  const isRunRemade = () => isIntroduction() || bringsItsRun(view.getState().route)
  const left = recordForReload(cluster, isIntroduction)
  const current = () => left().filter((run) => run.name === beforeReload || !isRunRemade())
  offerRuns(earlier)
  const { own } = cluster.state()
  cluster.watch((state) => {
    const { offer, next } = reloadStore.getState()
    if (offer === null) return
    // The user has asked for a new cluster.
    if (state.own !== own) reloadStore.setState({ offer: null })
    // The user has begun another branch or a lesson. The offered one stays in the list of branches.
    else if (state.live !== own && offer.name !== beforeReload)
      reloadStore.setState({ offer: next, next: null })
  })
  addEventListener('pagehide', () => {
    const runs = current()
    if (isOfferPassedOn(runs)) return
    // If the new runs don't fit, the next page must not offer the old ones instead.
    stored.remove(name)
    if (runs.length > 0) stored.write(name, runs)
  })
  return {
    earlier,
    leave() {
      const runs = current()
      const ids = runs.map(({ id }) => id)
      if (!isOfferPassedOn(runs)) lastIds.write(name, ids)
      return runs
    },
    async offerStored(store) {
      if (earlier.length === 0) offerRuns(await readRuns(store, lastIds.read(name) ?? []))
    },
  }
}

function offerRuns(runs: readonly LeftRun[]): void {
  reloadStore.setState({ offer: runs.at(-1) ?? null, next: runs.at(-2) ?? null })
}

function isOfferPassedOn(runs: readonly LeftRun[]): boolean {
  return runs.length === 0 && reloadStore.getState().offer !== null
}

/** Leaves out those that are no longer stored. */
async function readRuns(store: BranchStore, ids: readonly string[]): Promise<readonly LeftRun[]> {
  const runs: LeftRun[] = []
  for (const id of ids) {
    const kept = (await store.list()).find((branch) => branch.id === id)
    const text = await store.read(id)
    if (kept !== undefined && text !== null) runs.push({ ...kept, text })
  }
  return runs
}
