import { useCallback, useState } from 'react'

import { addNotice } from '../../store/cluster-store'
import { navigate } from '../../store/navigate'
import { debugPage } from '../../store/route'
import { useStores, type Stores } from '../parts/stores'
import { problemText } from '../parts/use-request'
import { openHistoryFile } from './history-file'
import { showRun } from './show-run'

interface Opening {
  /** The name of what is being opened, and the progress from 0 to 1. Null while nothing is. */
  readonly opening: { readonly name: string; readonly done: number } | null
  /** Returns whether the run was opened. If not, a notice says why. */
  readonly open: (file: File) => Promise<boolean>
}

/** Opens shared runs at the moment at which they were shared. Scenario files open in the editor. */
export function useOpenRun(): Opening {
  const stores = useStores()
  const [opening, setOpening] = useState<Opening['opening']>(null)
  const open = useCallback(
    async (file: File) => {
      const onProgress = (done: number) => setOpening({ name: file.name, done })
      onProgress(0)
      try {
        await openAnyFile(file, stores, onProgress)
        return true
      } catch (error) {
        addNotice(stores.clusterStore, problemText(error))
        return false
      } finally {
        setOpening(null)
      }
    },
    [stores],
  )
  return { opening, open }
}

/** Opens a run, a scenario, a trace, a history or the workshop's code. Rejects with the reason if it can't. */
export async function openAnyFile(
  file: File,
  stores: Stores,
  onProgress: (done: number) => void,
): Promise<void> {
  const { viewStore } = stores
  if (/\.[cm]?js$/iu.test(file.name))
    return (await import('../workshop/tasks')).openCodeFile(file, viewStore)
  const { kind, link } = await (await import('./kind-of-file')).kindOfFile(file)
  if (kind === 'trace')
    return (await import('../trace/trace-source')).openTraceFile(file, viewStore)
  if (kind === 'history') return openHistoryFile(file, viewStore)
  if (link !== undefined) return navigate(viewStore, { page: 'link', kind, link })
  if (kind === 'scenario') {
    await (await import('../../store/scenario-store')).openScenarioFile(file)
    return navigate(viewStore, debugPage('scenario'))
  }
  const { openFile } = await import('../../debug/sharing/share-run')
  const opened = await openFile(file, onProgress)
  const { route, lastPages } = viewStore.getState()
  // The history entry that is left must keep the cluster that it showed. A link shows only progress meanwhile.
  if (opened.type !== 'refused' && route.page !== 'link') navigate(viewStore, lastPages.debug)
  await showRun(opened, stores)
  if (route.page === 'link' && route.kind !== 'file') navigate(viewStore, lastPages.debug)
}
