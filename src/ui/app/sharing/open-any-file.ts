import { navigate } from '../../../playground/store/navigate'
import { debugPage } from '../../../route'
import type { Stores } from '../../parts/stores'
import { openRunFile } from '../../playground/sharing/show-run'

/**
 * Opens a run, a scenario, a trace, a history or the workshop's code. Rejects with the reason if it can't. A run gets a
 * page of its own, unless the caller gives another `openRun`.
 */
export async function openAnyFile(
  file: File,
  stores: Stores,
  onProgress: (done: number) => void = () => {},
  openRun: typeof openRunFile = openRunFile,
): Promise<void> {
  const { viewStore } = stores
  if (/\.[cm]?js$/iu.test(file.name))
    return (await import('../../../lab/ui/workshop/tasks')).openCodeFile(file, viewStore)
  const { kind, link } = await (await import('./kind-of-file')).kindOfFile(file)
  if (kind === 'trace' || kind === 'history')
    return (await import('../../../lab/ui/judge/trace-source')).openInCheck(file, viewStore)
  if (link !== undefined) return navigate(viewStore, { page: 'link', kind, link })
  if (kind === 'scenario') {
    await (await import('../../../playground/store/scenario-store')).openScenarioFile(file)
    return navigate(viewStore, debugPage('scenario'))
  }
  return openRun(file, stores, onProgress)
}
