import { sectionOf } from '../../route'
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
  /** The runs that this page would leave now, or null if it passes the offer on. */
  readonly current: () => readonly LeftRun[] | null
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
  const earlier = stored.read(name) ?? []
  const isIntroduction = () => sectionOf(view.getState().route) === null
  const isRunRemade = () => isIntroduction() || bringsItsRun(view.getState().route)
  const left = recordForReload(cluster, isIntroduction, isRunRemade)
  function current(): readonly LeftRun[] | null {
    const runs = left()
    return runs.length === 0 && reloadStore.getState().offer !== null ? null : runs
  }
  offerRuns(earlier)
  const { own } = cluster.state()
  cluster.watch((state) => {
    const { offer, next } = reloadStore.getState()
    if (offer === null) return
    // The user has asked for a new cluster.
    if (state.own !== own) reloadStore.setState({ offer: null })
    // The user has begun another branch or a lesson. The offered one stays in the list of branches, unless it is reproducible.
    else if (state.live !== own && offer.name !== beforeReload)
      reloadStore.setState({ offer: next, next: null })
  })
  addEventListener('pagehide', () => {
    const runs = current()
    if (runs === null) return
    // If the new runs don't fit, the next page must not offer the old ones instead.
    stored.remove(name)
    if (runs.length > 0) stored.write(name, runs)
  })
  return { earlier, current }
}

export function offerRuns(runs: readonly LeftRun[]): void {
  reloadStore.setState({ offer: runs.at(-1) ?? null, next: runs.at(-2) ?? null })
}
