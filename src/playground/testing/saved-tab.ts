import { expect, onTestFinished, vi } from 'vitest'

import { worldHash } from '../../core/world/hash'
import type { World } from '../../core/world/world'
import { openIndexedDbBranches } from '../../runtime/adapters/branches-indexeddb'
import { storageKeys } from '../../runtime/storage/keys'
import { openStored } from '../../runtime/storage/stored'
import type { Branch, Debugger } from '../debug/debugger'
import { createClusterStore } from '../store/cluster-store'
import { openSavedSandbox } from '../store/saved/saved-sandbox'
import { createViewStore } from '../store/selection-store'

export type SavedTab = Awaited<ReturnType<typeof openSavedTab>>

/** Reopens and saves a sandbox under a name, as a page does. In Node, call `stubBrowser` first. */
export async function openSavedTab(cluster: Debugger, name: string, isReopened = true) {
  const controller = new AbortController()
  onTestFinished(() => controller.abort())
  await cluster.suspend()
  const clusterStore = createClusterStore(cluster)
  const store = await openIndexedDbBranches(name)
  const { followUser } = await openSavedSandbox(
    { cluster, clusterStore, viewStore: createViewStore({}) },
    { name, isReopened, signal: controller.signal },
  )
  await cluster.unsuspend()
  const session = openStored(storageKeys.runsBeforeReload)

  return {
    cluster,
    followUser,
    store,
    notices: () => clusterStore.getState().notices.map(({ text }) => text),
    storedNames: async () => (await store.list()).map((each) => each.name),
    /** Ends the page as a reload does. */
    async leave(): Promise<void> {
      session.remove(name)
      await cluster.recording(0)
      dispatchEvent(new Event('pagehide'))
      controller.abort()
    },
    hide,
    /** Hides the tab, and closes it without another event. */
    async hideAndClose(): Promise<void> {
      await store.putLastRuns('')
      await cluster.recording(0)
      hide()
      await expect.poll(store.readLastRuns).toBeTruthy()
      session.remove(name)
      controller.abort()
    },
    /** Ends the page without any event. */
    crash: (): void => controller.abort(),
  }
}

/** Hides the page for a moment, so that it writes its branches at once. */
function hide(): void {
  const hidden = vi.spyOn(document, 'hidden', 'get').mockReturnValue(true)
  document.dispatchEvent(new Event('visibilitychange'))
  hidden.mockRestore()
}

export function branchOf(cluster: Debugger, id = cluster.state().shown): Branch {
  return cluster.state().branches.find((each) => each.id === id) ?? expect.fail(`no branch ${id}`)
}

export function endOf(cluster: Debugger, id = cluster.state().shown): Promise<World> {
  return cluster.worldAt(branchOf(cluster, id).length, id)
}

export async function shownHash(cluster: Debugger): Promise<number> {
  return worldHash(cluster.state().moment?.world ?? (await endOf(cluster)))
}
