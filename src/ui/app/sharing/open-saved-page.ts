import { RequestError } from '../../../core/lib/request-error'
import type { Debugger } from '../../../playground/debug/debugger'
import { openRunText } from '../../../playground/sharing/share-run'
import { addNotice } from '../../../playground/store/cluster-store'
import { navigate } from '../../../playground/store/navigate'
import { addSaved, openSaved } from '../../../playground/store/saved/open-saved'
import type { SavedRun } from '../../../playground/store/saved/saved-pages'
import {
  fieldOf,
  pageOfRun,
  parseRoute,
  whatIfIn,
  withoutWhatIf,
  withWhatIf,
  type Page,
} from '../../../route'
import type { Stores } from '../../parts/stores'
import { showFile, takeOpenedFile } from '../../playground/sharing/show-run'

/** Continues a stored “what if”, and returns its page. Without it, the page of the demo, lesson or link opens. */
export async function openWhatIf(link: string, stores: Stores): Promise<Page> {
  const { cluster, viewStore, place } = stores
  const pages = await place?.savedPages()
  const saved = await pages?.readWhatIf(whatIfIn(link) ?? '')
  if (saved == null) {
    const source = parseRoute(withoutWhatIf(link)) ?? { page: 'sandbox' }
    if (place?.shown() !== stores) return source
    navigate(viewStore, source)
    const text = 'This browser doesn’t have that “what if”. To pass one on, use Share.'
    addNotice(place.shown().clusterStore, text, 'info')
    return source
  }
  const branch = await openSaved(cluster, saved, saved.text)
  await cluster.continueBranch(branch)
  // The page doesn't wait for them. One that can't be read still has its own address.
  pages
    ?.readRelatives(saved)
    .then((relatives) => addRelatives(cluster, relatives))
    .catch(() => undefined)
  return pageOfRun(withWhatIf(link, branch))
}

/** Lists the branches that the user has left on this page under Branches again. */
async function addRelatives(cluster: Debugger, relatives: readonly SavedRun[]): Promise<void> {
  for (const relative of relatives)
    if (cluster.state().isClosed !== true) await addSaved(cluster, relative, relative.text)
}

/** Shows a file that the user has opened, now or before a reload, and returns its page. */
export async function openSavedFile(
  link: string,
  stores: Stores,
  onProgress: (done: number) => void,
): Promise<Page> {
  const id = fieldOf(link, 'opened') ?? ''
  async function read() {
    const saved = await (await stores.place?.savedPages())?.readFile(id)
    if (saved == null) throw new RequestError('This browser doesn’t have that file. Open it again.')
    return openRunText(saved.text, onProgress)
  }
  return showFile(takeOpenedFile(id) ?? (await read()), link, stores)
}
