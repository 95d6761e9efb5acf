import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
// Before all components, so that their styles override these.
import './ui/parts/tokens.css'
import './ui/parts/base.css'
import { keepOffline, loadRest, trustOwnScripts } from './hosting'
import { reasonOf } from './core/lib/reason-of'
import type { Cluster } from './runtime/cluster/cluster'
import { pendingCluster } from './runtime/cluster/pending-cluster'
import { openCluster, type Opened } from './runtime/cluster/open-cluster'
import { followAddress } from './playground/store/address'
import { addNotice, windowsStore } from './playground/store/cluster-store'
import { parseRoute, type LessonPage } from './route'
import { keepMoved, keepView, recallPage, recallView } from './playground/store/view-memory'
import { isGreeted, nextFrame } from './ui/app/first-run/first-frame'
import { App, preloadPage } from './ui/app/App'
import { viewOf } from './ui/app/pages'
import { PlainPage, type Way } from './ui/parts/PlainPage'
import { loadFonts } from './ui/app/load-fonts'
import { Region, delayLazyParts } from './ui/parts/Region'
import { StoresContext, openStores, type Stores } from './ui/parts/stores'

const address = new URL(location.href)
/** The page that the address names, or null. */
const named = parseRoute(address.hash)
const isPresenting = address.searchParams.has('present')
const root = document.getElementById('root') ?? document.body
start().catch((error: unknown) => refuse('The page could not start.', reasonOf(error)))

/**
 * Must not be awaited at the top level: the files that are loaded later import this one, so both would wait for
 * each other.
 */
async function start(): Promise<void> {
  trustOwnScripts()
  loadFonts()
  if (address.searchParams.has('bench')) {
    const { showBench } = await import('./bench/bench-page')
    root.replaceChildren()
    Object.assign(window, { bench: await showBench(document.body) })
  } else if (address.searchParams.has('embed')) {
    const { openEmbed } = await import('./ui/app/embed/open-embed')
    await openEmbed(root, address)
  } else if (address.searchParams.has('server')) {
    const { openServerWindow } = await import('./ui/playground/window/open-server-window')
    await openServerWindow(root, address)
  } else if (import.meta.env.DEV && address.searchParams.has('preview')) {
    const { preview } = await import('./ui/app/preview')
    preview(root)
  } else await (named?.page === 'lesson' ? openLessonFirst(named) : openClusterFirst())
}

async function openClusterFirst(): Promise<void> {
  const isLanding = document.querySelector('#first-frame:not([hidden], [data-returning])') !== null
  const page = isLanding ? null : preloadPage(named ?? { page: 'sandbox' })
  const opened = await openCluster(address)
  if (opened.type !== 'open') return explainRefusal(opened)
  const route = { ...recallPage(opened.site, isGreeted(address)), isPresenting }
  const stores = openStores(opened.cluster, { ...recallView(opened.site), route })
  followAddress(stores.viewStore, stores.clusterStore)
  // The lesson editor looks for the user's draft when it is first drawn.
  if (stores.viewStore.getState().route.page === 'edit') await keepScenario(opened)
  await page
  draw(stores)
  startServices(stores, opened)
}

/** A lesson's first picture comes from its rehearsal, so it needn't wait for threads and databases. */
async function openLessonFirst(lesson: LessonPage): Promise<void> {
  let provide: (cluster: Cluster) => void = () => {}
  const cluster = pendingCluster(new Promise((resolve) => (provide = resolve)))
  // The first script has applied the stored theme.
  const { theme } = document.documentElement.dataset
  const stores = openStores(cluster, {
    route: { page: 'lessons', isPresenting },
    theme: theme === 'light' || theme === 'dark' ? theme : 'auto',
  })
  followAddress(stores.viewStore, stores.clusterStore)
  await preloadPage(lesson)
  const drawn = nextFrame()
  delayLazyParts(drawn)
  const remove = flushSync(() => draw(stores))
  await drawn
  const opened = await openCluster(new URL(location.href))
  if (opened.type !== 'open') {
    remove()
    return explainRefusal(opened)
  }
  provide(opened.cluster)
  startServices(stores, opened)
}

/** Starts what the first picture doesn't need: saving, `window.raft`, windows for servers, and offline use. */
function startServices(stores: Stores, opened: OpenCluster): void {
  keepView(stores.viewStore, opened.site)
  keepMoved(stores.viewStore, opened.site, opened.name)
  // The lesson editor must find the user's drafts when it opens.
  if (stores.viewStore.getState().route.page !== 'intro') void keepScenario(opened)
  if (opened.problem !== null) addNotice(stores.clusterStore, opened.problem)
  whenIdle(loadRest)
  // On a busy machine the browser may never be idle.
  whenIdle(() => {
    void giveApi(stores)
    void keepScenario(opened)
    keepBranches(stores, opened).catch(unlessKept)
  }, 1000)
  whenIdle(() => {
    offerWindows(opened).catch(unlessKept)
    keepOffline(() =>
      addNotice(
        stores.clusterStore,
        'There is a new version of this page. A reload shows it, and your cluster stays.',
        'info',
      ),
    ).catch(unlessKept)
  }, 5000)
}

function explainRefusal(opened: Exclude<Opened, OpenCluster>): void {
  switch (opened.type) {
    case 'taken':
      if (named !== null && viewOf(named.page).needsOwnCluster !== true)
        return location.replace(opened.ownAddress)
      // Another page may not need this cluster.
      addEventListener('hashchange', () => location.reload())
      return refuse(
        'This cluster runs in another tab.',
        `Two pages cannot run the same servers, so this one left “${opened.name}” alone. Close the other tab and reload, or start another cluster here.`,
        { words: 'Open a new cluster', address: opened.ownAddress },
      )
    case 'impossible':
      return refuse('The servers cannot run here.', opened.reason)
  }
}

/** Shows why this page has no cluster. In the console and in tests, any use of `raft` throws the same text. */
function refuse(title: string, text: string, way: Way | null = null): void {
  document.getElementById('lesson-frame')?.remove()
  createRoot(root).render(<PlainPage title={title} text={text} way={way} />)
  const raft = new Proxy(
    {},
    {
      get() {
        throw new Error(`${title} ${text}`)
      },
    },
  )
  Object.assign(window, { raft })
}

/** Calls the function when the browser is idle, or after `mostMs` if that is not 0. */
function whenIdle(act: () => void, mostMs = 0): void {
  if ('requestIdleCallback' in window) requestIdleCallback(act, { timeout: mostMs })
  else setTimeout(act, 1000)
}

/** Draws the whole page. Returns a function that removes it. */
function draw(stores: Stores): () => void {
  const drawn = createRoot(root)
  drawn.render(
    <StoresContext value={stores}>
      <Region name="The page">
        <App />
      </Region>
    </StoresContext>,
  )
  return () => drawn.unmount()
}

/** Adds `window.raft` and the HTTP interface for the console and tests. The page doesn't wait for it. */
async function giveApi({ cluster, clusterStore, viewStore }: Stores): Promise<void> {
  const { serveApi } = await import('./playground/api/serve-api')
  serveApi(cluster, clusterStore, viewStore)
}

/** Lets servers run in windows of their own. */
async function offerWindows({ cluster, threads, site, name }: OpenCluster): Promise<void> {
  const { serveWindows } = await import('./runtime/cluster/windows/serve-windows')
  await serveWindows({ name: `${site}${name}`, cluster, threads }, (servers) =>
    windowsStore.setState({ servers }),
  )
}

type OpenCluster = Extract<Opened, { readonly type: 'open' }>
type ClusterNames = Pick<OpenCluster, 'site' | 'name'>

let scenarioRestored: Promise<void> | undefined

/** Restores the text of the scenario editor, and saves it from now on. Only the first call does anything. */
function keepScenario({ site, name }: ClusterNames): Promise<void> {
  scenarioRestored ??= import('./playground/store/scenario-store')
    .then((store) => store.keepScenario(site, name))
    .catch(unlessKept)
  return scenarioRestored
}

/** Shows the branch that was open before a reload, and saves branches from now on. */
async function keepBranches(stores: Stores, { site, name }: ClusterNames): Promise<void> {
  const { keepRuns } = await import('./playground/store/keep-runs')
  // A script that reloads the page expects its own cluster.
  await keepRuns(stores, `${site}${name}`, address.searchParams.get('greeting') !== 'off')
}

/** The page also works without a database, or if a file can't be loaded. It just saves less. */
function unlessKept(): void {}
