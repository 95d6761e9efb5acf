import { RequestError } from '../../../core/lib/request-error'
import { wordsIn } from '../../../playground/sharing/scenario-link'
import { addNotice } from '../../../playground/store/cluster-store'
import { navigate, setPresenting } from '../../../playground/store/navigate'
import { restoreMoment, savedMomentOf } from '../../../playground/store/page-moment'
import { grains } from '../../../playground/store/selection-store'
import {
  debugPage,
  fieldOf,
  pageOfRun,
  sourceOf,
  withWhatIf,
  type LinkPage,
  type Page,
} from '../../../route'
import type { Stores } from '../../parts/stores'
import { showFile, showRun } from '../../playground/sharing/show-run'
import { openAnyFile } from '../pages'

/**
 * Makes the run of a link ready, then shows its page. Rejects with a sentence
 * if the link is broken. `onProgress` gets a number from 0 to 1.
 */
export async function openLink(
  route: LinkPage,
  stores: Stores,
  onProgress: (done: number) => void,
): Promise<void> {
  const { viewStore } = stores
  const { kind, link } = route
  // The user may go elsewhere meanwhile.
  function isWanted(): boolean {
    const { route: now } = viewStore.getState()
    return now.page === 'link' && now.link === link
  }
  const page = await load(route, stores, onProgress)
  if (!isWanted()) return
  const isDemo = sourceOf(link) === 'demo'
  const grain = grains.find((each) => each === fieldOf(link, 'by'))
  if (grain !== undefined || isDemo) viewStore.setState({ grain: grain ?? 'substep' })
  const moment = page.page === 'debug' ? savedMomentOf(link) : null
  if (moment !== null) await restoreMoment(stores, moment)
  if (!isWanted()) return
  navigate(viewStore, page)
  // A “what if” that is reopened stays in Present or out of it, as its address says.
  if (kind === 'demo') setPresenting(viewStore, true)
  const { title, note } = wordsIn(link)
  const words = [title, note].filter((text) => text !== null).join(': ')
  // A page that keeps the link's address shows these words itself, in `LinkTitle`.
  if (words !== '' && page.page === 'lesson')
    addNotice((stores.place?.shown() ?? stores).clusterStore, words, 'info')
}

async function load(
  { kind, link }: LinkPage,
  stores: Stores,
  onProgress: (done: number) => void,
): Promise<Page> {
  switch (kind) {
    case 'rule': {
      const { openRuleRun } = await import('./open-rule-run')
      await openRuleRun(/^\w*/u.exec(fieldOf(link, 'rule') ?? '')?.[0] ?? '', stores)
      return debugPage('branches', link)
    }
    case 'demo':
      await (await import('./open-demo')).openDemo(link, stores)
      return pageOfRun(link)
    case 'file':
      return openFileLink(link, stores, onProgress)
    case 'scenario':
      return (await import('./open-scenario')).openScenarioLink(link, stores)
    case 'board':
      return (await import('./open-board')).openBoardLink(link, stores)
    case 'chaos':
      await (await import('../../playground/chaos/start-chaos')).openChaosLink(link, stores)
      // With its branch, because a reload or the Back button must not start it again.
      return debugPage('chaos', withWhatIf(link, stores.cluster.state().live))
    case 'whatIf':
      return (await import('./open-saved-page')).openWhatIf(link, stores)
    case 'opened':
      return (await import('./open-saved-page')).openSavedFile(link, stores, onProgress)
    case 'run': {
      const { openLink: readLink } = await import('../../../playground/sharing/read-run-link')
      // The run is read, then folded. Each takes about half of the time.
      const opened = await readLink(link, (done) => onProgress(done / 2))
      if (opened === null) throw new RequestError('This link contains no run.')
      const unwatch = stores.cluster.watch(({ work }) => {
        if (work?.of != null) onProgress((1 + work.done / work.of) / 2)
      })
      await showRun(opened, stores).finally(unwatch)
      return pageOfRun(link)
    }
  }
}

/** A run stays at the link's address. Any other kind of file leaves for its own page. */
async function openFileLink(
  link: string,
  stores: Stores,
  onProgress: (done: number) => void,
): Promise<Page> {
  const { fetchFile } = await import('../../parts/files/fetch-file')
  const file = await fetchFile(fieldOf(link, 'file') ?? '')
  let page: Page = pageOfRun(link)
  await openAnyFile(file, stores, onProgress, async () => {
    const { openFile } = await import('../../../playground/sharing/share-run')
    page = await showFile(await openFile(file, onProgress), link, stores)
  })
  return page
}
