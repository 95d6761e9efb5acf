import { RequestError } from '../../../core/lib/request-error'
import { openRunText } from '../../../playground/sharing/share-run'
import { addNotice } from '../../../playground/store/cluster-store'
import { navigate } from '../../../playground/store/navigate'
import { openSaved } from '../../../playground/store/saved/open-saved'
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
import { showRun, takeOpenedFile } from '../../playground/sharing/show-run'

/** Continues a stored “what if”, and returns its page. Without it, the page of the demo, lesson or link opens. */
export async function openWhatIf(link: string, stores: Stores): Promise<Page> {
  const { cluster, viewStore, place } = stores
  const saved = await (await place?.savedPages())?.readWhatIf(whatIfIn(link) ?? '')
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
  return pageOfRun(withWhatIf(link, branch))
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
  await showRun(takeOpenedFile(id) ?? (await read()), stores)
  return pageOfRun(link)
}
