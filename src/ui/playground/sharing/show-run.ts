import { RequestError } from '../../../core/lib/request-error'
import { openedLink, pageOfRun, type Page } from '../../../route'
import { newRunName } from '../../../runtime/cluster/reload/settings'
import { inSlices } from '../../../runtime/recording/in-slices'
import type { Opened } from '../../../runtime/recording/shared-run'
import { withWords, wordsIn } from '../../../playground/sharing/scenario-link'
import { addNotice } from '../../../playground/store/cluster-store'
import { navigate } from '../../../playground/store/navigate'
import { stopScenario } from '../../../playground/store/scenario-run-store'
import type { Stores } from '../../parts/stores'

/** Shows a run from a link or a file as it was shared. Resolves with its branches, or rejects with the reason if it was refused. */
export async function showRun(opened: Opened, stores: Stores): Promise<readonly string[]> {
  const { cluster, clusterStore, viewStore, place } = stores
  if (opened.type === 'refused') throw new RequestError(opened.refusal)
  const { run, complaints } = opened
  // Its next line would bring the present back.
  stopScenario()
  const { branch, beside } = await cluster.open(run)
  const branches = beside === null ? [branch] : [branch, beside]
  if (place !== undefined && place.shown() !== stores) return branches
  const compared = beside === null ? null : { a: branch, b: beside }
  // Compare needs a second branch, which this run doesn't have.
  const stage = run.stage === 'compare' && compared === null ? 'ring' : run.stage
  viewStore.setState({ selection: run.selection, selectionWithoutMenu: run.selection, stage })
  if (compared !== null) {
    viewStore.setState({
      compared: run.beside?.isFirst ? { a: compared.b, b: compared.a } : compared,
      comparedAtEnds: run.beside?.showsEnds ? [compared.a, compared.b] : [],
    })
  }
  for (const complaint of complaints.concat(run.failure ?? [])) addNotice(clusterStore, complaint)
  return branches
}

/**
 * Shows the run of the file at an address, and returns its page. That page's address gets the file's title and note,
 * unless it has its own, so that they are shown and passed on like those of a link.
 */
export async function showFile(opened: Opened, link: string, stores: Stores): Promise<Page> {
  await showRun(opened, stores)
  const { title, note } = wordsIn(link)
  const hasWords = title !== null || note !== null
  return pageOfRun(opened.type === 'refused' || hasWords ? link : withWords(link, opened.run))
}

/** Opens a file that holds a run, and shows it on a page of its own. Rejects with the reason if it can't. */
export async function openRunFile(
  file: File,
  stores: Stores,
  onProgress: (done: number) => void,
): Promise<void> {
  const { viewStore, place } = stores
  const { openFile } = await import('../../../playground/sharing/share-run')
  const opened = await openFile(file, onProgress)
  if (opened.type === 'refused') throw new RequestError(opened.refusal)
  if (place === undefined) {
    navigate(viewStore, { page: 'sandbox' })
    await showRun(opened, stores)
    return
  }
  const id = newRunName()
  latest = { id, opened }
  navigate(viewStore, { page: 'link', kind: 'opened', link: openedLink(id) })
  const { writeRunFile } = await import('../../../runtime/recording/run-file')
  const text = (await inSlices(writeRunFile(opened.run))).join('')
  const saved = await place.savedPages()
  saved.putFile({ id, name: file.name, isNamed: false, at: Date.now(), text })
}

/** The file that was just read, until its page takes it. */
let latest: { readonly id: string; readonly opened: Opened } | null = null

export function takeOpenedFile(id: string): Opened | null {
  const opened = latest?.id === id ? latest.opened : null
  latest = null
  return opened
}
