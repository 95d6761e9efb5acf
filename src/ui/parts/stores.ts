import { createContext, useContext } from 'react'

import type { World } from '../../core/world/world'
import type { Cluster } from '../../runtime/cluster/cluster'
import { openDebugger } from '../../playground/debug/open-debugger'
import { createClusterStore } from '../../playground/store/cluster-store'
import { createDebugStore, type DebugStore } from '../../playground/store/debug-store'
import { navigate } from '../../playground/store/navigate'
import type { Stores as RunStores } from '../../playground/store/new-branch'
import { lessonPage, modeOf } from '../../route'
import { dropForeignSelection } from '../../playground/store/selection-of-branch'
import {
  createViewStore,
  type ViewStore,
  type ViewState,
} from '../../playground/store/selection-store'

/** The stores that components read, and the cluster that takes their requests. */
export interface Stores extends RunStores {
  readonly debugStore: DebugStore
  /** For a still of a lesson's step: the world that its changes are marked against. */
  readonly before?: World | null
}

export const StoresContext = createContext<Stores | null>(null)

export function useStores(): Stores {
  const stores = useContext(StoresContext)
  if (stores === null) throw new Error('useStores outside StoresContext')
  return stores
}

/** Returns a function that opens a lesson, or the list of lessons. */
export function useOpenLesson(): (name: string | null) => void {
  const { viewStore } = useStores()
  return (name) => navigate(viewStore, lessonPage(name))
}

/** Leads back to the user's cluster. A lesson is left, because its words are about other servers. */
export async function leaveRun({ viewStore }: Stores, goBack: () => Promise<void>): Promise<void> {
  leaveLink(viewStore)
  await goBack()
  if (modeOf(viewStore.getState().route) === 'learn') navigate(viewStore, { page: 'sandbox' })
}

/** Takes a link's address and words off the page, before another run is shown. The browser's Back returns to it. */
export function leaveLink(viewStore: ViewStore): void {
  const { route } = viewStore.getState()
  if (route.page === 'debug' && route.link !== null) navigate(viewStore, { page: 'sandbox' })
}

/** Creates the stores that the components read. */
export function openStores(cluster: Cluster, view: Partial<ViewState>): Stores {
  const opened = openDebugger(cluster)
  const clusterStore = createClusterStore(opened)
  const debugStore = createDebugStore(opened)
  const viewStore = createViewStore(view)
  dropForeignSelection(viewStore, debugStore, clusterStore)
  return { cluster: opened, clusterStore, debugStore, viewStore }
}
