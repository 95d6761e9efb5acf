import { RequestError } from '../../../core/lib/request-error'
import { shownDemo } from '../../../playground/demos/shown-demo'
import { wordsIn } from '../../../playground/sharing/scenario-link'
import { addNotice } from '../../../playground/store/cluster-store'
import { navigate, setPresenting } from '../../../playground/store/navigate'
import { grains } from '../../../playground/store/selection-store'
import { until } from '../../../playground/store/until'
import { debugPage, fieldOf, pageOfRun, type LinkPage, type Page } from '../../../route'
import type { Stores } from '../../parts/stores'
import { showRun } from '../../playground/sharing/show-run'
import { openAnyFile } from './open-any-file'

/**
 * Makes the run of a link ready, then shows its page. The user's own cluster waits meanwhile. Rejects with a sentence
 * if the link is broken. `onProgress` gets a number from 0 to 1.
 */
export async function openLink(
  route: LinkPage,
  stores: Stores,
  onProgress: (done: number) => void,
): Promise<void> {
  const { cluster, clusterStore, viewStore } = stores
  const page = await load(route, stores, onProgress)
  const { route: now } = viewStore.getState()
  if (now.page === 'link' && now.link === route.link) {
    navigate(viewStore, page)
    if (route.kind === 'demo') presentInDetail(stores)
    const grain = grains.find((each) => each === fieldOf(route.link, 'by'))
    if (grain !== undefined) viewStore.setState({ grain })
    const { title, note } = wordsIn(route.link)
    const words = [title, note].filter((text) => text !== null).join(': ')
    // A page that keeps the link's address shows these words itself, in `LinkTitle`.
    const isKept = page.page === 'debug' && page.link !== null
    if (words !== '' && !isKept) addNotice(clusterStore, words, 'info')
  }
  // The user has gone elsewhere meanwhile.
  else if (now.page !== 'link' && now.page !== 'lesson') await cluster.backToSandbox()
}

/** The user's own grain returns when the demo is left, unless they have chosen another. */
function presentInDetail({ debugStore, viewStore }: Stores): void {
  const { grain } = viewStore.getState()
  setPresenting(viewStore, true)
  viewStore.setState({ grain: 'substep' })
  void until(debugStore, (state) => shownDemo(state) === null).then(() => {
    if (viewStore.getState().grain === 'substep') viewStore.setState({ grain })
  })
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
    case 'file': {
      const { fetchFile } = await import('../../parts/files/fetch-file')
      await openAnyFile(await fetchFile(fieldOf(link, 'file') ?? ''), stores, onProgress)
      return pageOfRun(link)
    }
    case 'scenario':
      return (await import('./open-scenario')).openScenarioLink(link, stores)
    case 'chaos':
      await (await import('../../playground/chaos/start-chaos')).openChaosLink(link, stores)
      // Without the link, because a reload or the Back button must not start it again.
      return debugPage('chaos')
    case 'run': {
      const { openLink: readLink } = await import('../../../playground/sharing/share-run')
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
