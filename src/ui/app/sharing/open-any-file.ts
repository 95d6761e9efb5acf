import { navigate } from '../../../playground/store/navigate'
import { debugPage } from '../../../route'
import type { Stores } from '../../parts/stores'
import { openRunFile } from '../../playground/sharing/show-run'

/** How the lab's pages open their files. */
interface LabOpeners {
  readonly openCode: (file: File, view: Stores['viewStore']) => Promise<void>
  readonly openInCheck: (file: File, view: Stores['viewStore']) => Promise<void>
}

/**
 * Returns the function that opens a run, a scenario, a trace, a history or the workshop's code. It rejects with the
 * reason if it can't. A run gets a page of its own, unless the caller gives another `openRun`.
 */
export function createFileOpener(lab: LabOpeners) {
  return async (
    file: File,
    stores: Stores,
    onProgress: (done: number) => void = () => {},
    openRun: typeof openRunFile = openRunFile,
  ): Promise<void> => {
    const { viewStore } = stores
    if (/\.[cm]?js$/iu.test(file.name)) return lab.openCode(file, viewStore)
    const { kind, link } = await (await import('./kind-of-file')).kindOfFile(file)
    if (kind === 'trace' || kind === 'history') return lab.openInCheck(file, viewStore)
    if (link !== undefined) return navigate(viewStore, { page: 'link', kind, link })
    if (kind === 'scenario') {
      await (await import('../../../playground/store/scenario-store')).openScenarioFile(file)
      return navigate(viewStore, debugPage('scenario'))
    }
    return openRun(file, stores, onProgress)
  }
}
