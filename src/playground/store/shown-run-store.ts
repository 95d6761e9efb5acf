import { createStore, type StoreApi } from 'zustand/vanilla'

import type { Stores } from './new-branch'

/** The sandbox, or the run of a demo, a lesson or a link. */
export type Run = Pick<Stores, 'cluster' | 'clusterStore'>

/** The runs of a tab. */
export interface Runs {
  readonly sandbox: Run
  page(): Run | null
  /** Calls the listener when a page is opened or closed, and when the sandbox has been reopened. */
  subscribe(listener: () => void): () => void
  /** Closes the page at once, and resolves when the sandbox has been reopened. */
  showSandbox(): Promise<void>
  /** Null unless the sandbox is shown and is still being reopened. */
  reopening(): Promise<void> | null
}

/** The page's run once the page has opened one, and otherwise the sandbox. */
export function shownRunStore(runs: Runs): StoreApi<Run> {
  const store = createStore<Run>(() => runs.sandbox)
  let stopWatching: (() => void) | undefined
  function update(): void {
    // The servers that start from their disks meanwhile are about to be replaced.
    if (runs.reopening() !== null) return
    const page = runs.page()
    store.setState(page !== null && hasRun(page) ? page : runs.sandbox, true)
  }
  function onPage(): void {
    stopWatching?.()
    stopWatching = runs.page()?.cluster.watch(update)
    update()
  }
  runs.subscribe(onPage)
  onPage()
  return store
}

function hasRun({ cluster }: Run): boolean {
  const { branches, shown } = cluster.state()
  return branches.some(({ id, origin }) => id === shown && origin !== 'blank')
}

/** Subscribes to the shown run, and to each one that takes its place. Returns a function that unsubscribes. */
export function follow(store: StoreApi<Run>, subscribe: (run: Run) => () => void): () => void {
  let unsubscribe = subscribe(store.getState())
  const stopFollowing = store.subscribe((run) => {
    unsubscribe()
    unsubscribe = subscribe(run)
  })
  return () => {
    stopFollowing()
    unsubscribe()
  }
}
