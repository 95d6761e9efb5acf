import { createContext, useContext } from 'react'

import type { Cluster } from '../../runtime/cluster/cluster'
import { openDebugger } from '../../playground/debug/open-debugger'
import { createClusterStore } from '../../playground/store/cluster-store'
import { createDebugStore, type DebugStore } from '../../playground/store/debug-store'
import { navigate } from '../../playground/store/navigate'
import type { Stores as RunStores } from '../../playground/store/new-branch'
import type { SavedPages } from '../../playground/store/saved/saved-pages'
import { lessonPage, type Page } from '../../route'
import { dropForeignSelection } from '../../playground/store/selection-of-branch'
import {
  createViewStore,
  type ViewStore,
  type ViewState,
} from '../../playground/store/selection-store'
import { useFrameStore } from './use-frame-store'

/** The stores that components read, and the cluster that takes their requests. */
export interface Stores extends RunStores {
  readonly debugStore: DebugStore

  /** Missing where there is only one run, as in a frame or the editor's preview. */
  readonly place?: Place | undefined
}

/** What a run knows of the others in its tab. */
export interface Place {
  /** Tells this run from the earlier ones. */
  readonly visit: number
  readonly sandbox: () => Stores
  /** The run that the user is in now. */
  readonly shown: () => Stores
  readonly savedPages: () => Promise<SavedPages>
  /** Resolves once a reload would find a “what if” of the shown page. */
  readonly untilSaving: () => Promise<void>
  /** Leaves the page, and resolves once the sandbox can be used. */
  readonly showSandbox: () => Promise<void>
  /** Notes that this page could not open its run, so that scripts get the sandbox. */
  readonly noteFailure: () => void
}

/** Whether the sandbox has yet to be reopened as the last page left it. */
export const ReopeningContext = createContext(false)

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

/** Returns a function that gives the page of a lesson at the step where the reader has left it. */
export function useResumedLesson(): (name: string) => Page {
  const steps = useFrameStore(useStores().viewStore, ({ lessonSteps }) => lessonSteps)
  return (name) => lessonPage(name, steps[name])
}

/** Creates the stores that the components read. */
export function openStores(cluster: Cluster, view: Partial<ViewState>): Stores {
  return openStoresIn(cluster, createViewStore(view))
}

/** The same for a run that shares its view with others. */
export function openStoresIn(cluster: Cluster, viewStore: ViewStore): Stores {
  const opened = openDebugger(cluster)
  const clusterStore = createClusterStore(opened)
  const debugStore = createDebugStore(opened)
  dropForeignSelection(viewStore, debugStore, clusterStore)
  return { cluster: opened, clusterStore, debugStore, viewStore }
}
