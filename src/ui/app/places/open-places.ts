import { createStore, type StoreApi } from 'zustand/vanilla'

import type { Runs } from '../../../playground/store/script-view'
import { followAddress } from '../../../playground/store/address'
import { addNotice, type NoticeStore } from '../../../playground/store/cluster-store'
import { navigate } from '../../../playground/store/navigate'
import { keepMoment } from '../../../playground/store/page-moment'
import type { SavedSandbox } from '../../../playground/store/saved/saved-sandbox'
import { stopScenario } from '../../../playground/store/scenario-run-store'
import {
  replaceLinked,
  scenarioStore,
  type ScenarioText,
} from '../../../playground/store/scenario-store'
import { createViewStore, type ViewState } from '../../../playground/store/selection-store'
import { until } from '../../../playground/store/until'
import { showWhatIf } from '../../../playground/store/what-if'
import { linkOf, whatIfIn } from '../../../route'
import type { Cluster } from '../../../runtime/cluster/cluster'
import { loadOnce } from '../../../runtime/cluster/task-queue'
import { openStoresIn, type Place, type Stores } from '../../parts/stores'
import { problemText } from '../../parts/use-request'
import { createPlaceActor } from './place.machine'

export interface PlacesOptions {
  /** The user's own cluster. */
  readonly cluster: Cluster
  /** Opens a cluster without servers for a page. `endBeside` frees what such clusters have left. */
  readonly openBeside: () => Cluster
  readonly endBeside: () => void
  /** The name under which runs are saved. */
  readonly name: string
  /** Reopens the sandbox's last run, and saves it from then on. It is called when the sandbox is first entered. */
  readonly openSaved: (sandbox: Stores) => Promise<SavedSandbox>
  /** Whether there may be a run to reopen, so that the sandbox must wait for it. */
  readonly mayReopen: boolean
  readonly view: Partial<ViewState>
  /** As in `followAddress`. */
  readonly isFrame?: boolean
}

interface Shown {
  /** The stores of the run that the user is in. */
  readonly stores: Stores
  readonly isReopening: boolean
}

export interface Places extends Runs {
  readonly sandbox: Stores
  readonly shown: StoreApi<Shown>
  /** Opens the page that the address names, and follows the address from then on. */
  start(): void
  close(): Promise<void>
}

/** The run of a demo, a lesson or a link. */
interface PageRun {
  readonly stores: Stores
  readonly whatIfs: Set<string>
  readonly saveMoment: () => void
  readonly controller: AbortController
}

/** Connects the machine of places to the sandbox, the pages and the address. */
export function openPlaces(options: PlacesOptions): Places {
  const viewStore = createViewStore(options.view)
  const savedPages = loadOnce(async () =>
    (await import('../../../playground/store/saved/saved-pages')).openSavedPages(options.name),
  )
  const savedSandbox = loadOnce(() => options.openSaved(sandbox))
  let visits = 0
  const placeOf = (): Place => ({
    visit: visits++,
    sandbox: () => sandbox,
    shown: () => shown.getState().stores,
    savedPages,
    showSandbox,
  })
  const sandbox: Stores = { ...openStoresIn(options.cluster, viewStore), place: placeOf() }
  const shown = createStore<Shown>(() => ({ stores: sandbox, isReopening: options.mayReopen }))
  let page: PageRun | null = null
  /** How the sandbox was looked at, while a page has the screen. */
  let sandboxView: ViewOfRun | null = null
  let sandboxScenario: ScenarioText | null = null
  let staysSuspended = false
  let isEntered = false
  let unsubscribe = (): void => {}

  const report = (task: Promise<unknown>) =>
    void task.catch((error: unknown) => addNotice(notices, problemText(error)))

  function enterSandbox(): void {
    if (sandboxView !== null) {
      stopScenario()
      options.endBeside()
      shown.setState({ stores: sandbox })
      viewStore.setState(sandboxView)
      if (sandboxScenario !== null) replaceLinked(sandboxScenario)
      sandboxView = null
      if (!staysSuspended) report(sandbox.cluster.unsuspend())
    }
    if (isEntered) return
    isEntered = true
    report(savedSandbox().finally(onReopened))
  }

  function onReopened(): void {
    actor.send({ type: 'reopened' })
    suspendIfLeft()
  }

  /** A task of the sandbox may still start its time after the user has left it. */
  function suspendIfLeft(): void {
    if (page !== null) report(sandbox.cluster.suspend())
  }

  function openPage(): void {
    stopScenario()
    if (sandboxView === null) sandboxScenario = scenarioStore.getState()
    sandboxView ??= viewOfRun(viewStore.getState())
    const stores = { ...openStoresIn(options.openBeside(), viewStore), place: placeOf() }
    const controller = new AbortController()
    const saveMoment = keepMoment(stores, controller.signal)
    page = { stores, whatIfs: new Set(), saveMoment, controller }
    // Scripts see the branches of both runs in one list.
    stores.cluster.reserve(sandbox.cluster.state().branches.map(({ id }) => id))
    stores.cluster.subscribeToActs(() => {
      if (page?.stores === stores) actor.send({ type: 'act' })
    })
    report(sandbox.cluster.suspend())
    shown.setState({ stores })
    viewStore.setState({ ...sandboxView, ...nothingSelected })
  }

  function closePage(): void {
    page?.controller.abort()
    void page?.stores.cluster.close()
    page = null
  }

  function takeOver(): void {
    if (page === null) return
    page.saveMoment()
    showWhatIf(page.stores)
  }

  function keepWhatIf(): void {
    if (page === null) return
    const { stores, whatIfs, controller } = page
    const isFirst = whatIfs.size === 0
    whatIfs.add(whatIfIn(linkOf(viewStore.getState().route)) ?? '')
    if (!isFirst) return
    const isWhatIf = (id: string) => whatIfs.has(id)
    report(
      savedPages().then((saved) => saved.keepWhatIfs(stores.cluster, isWhatIf, controller.signal)),
    )
  }

  async function showSandbox(isSuspended = false): Promise<void> {
    staysSuspended = isSuspended
    if (page !== null) navigate(viewStore, { page: 'sandbox' })
    staysSuspended = false
    await until(shown, ({ isReopening }) => !isReopening)
  }

  const actions = {
    showSandbox: enterSandbox,
    followUser: () => report(savedSandbox().then((saved) => saved.followUser())),
    openPage,
    closePage,
    takeOver,
    keepWhatIf,
  }
  const input = { isReopened: !options.mayReopen }
  const actor = createPlaceActor({ actions }, input)
  const notices = shownClusterStore(shown)
  actor.subscribe(({ context }) => shown.setState({ isReopening: !context.isReopened }))
  sandbox.cluster.subscribeToActs(() => actor.send({ type: 'actInSandbox' }))
  whenRunBegins(sandbox.cluster, suspendIfLeft)

  return {
    sandbox,
    shown,
    page: () => page?.stores ?? null,
    subscribe: (listener) => shown.subscribe(listener),
    showSandbox: () => showSandbox(true),
    reopening: () => (page === null && shown.getState().isReopening ? showSandbox() : null),
    start() {
      followAddress(viewStore, notices, options.isFrame)
      actor.start().send({ type: 'page', page: viewStore.getState().route })
      unsubscribe = viewStore.subscribe(({ route }, before) => {
        if (route !== before.route) actor.send({ type: 'page', page: route })
      })
    },
    async close() {
      unsubscribe()
      actor.stop()
      closePage()
      await sandbox.cluster.close()
    },
  }
}

/** Calls the listener when the time of a new run first passes. */
function whenRunBegins(cluster: Cluster, listener: () => void): void {
  let isNew = false
  cluster.subscribe((event) => {
    isNew ||= event.type === 'world' && event.isNewRun && event.world.count > 0
    if (!isNew || event.type !== 'records' || event.world.perMille === 0) return
    isNew = false
    listener()
  })
}

/** The part of the view that belongs to one run. */
type ViewOfRun = Pick<
  ViewState,
  keyof typeof nothingSelected | 'grain' | 'hasTimeDetails' | 'moved'
>

const nothingSelected = {
  selection: null,
  selectionBehind: null,
  selectionWithoutMenu: null,
  stage: 'ring',
  compared: null,
  comparedAtEnds: [],
  renamedBranch: null,
} as const satisfies Partial<ViewState>

function viewOfRun(view: ViewState): ViewOfRun {
  const { selection, selectionBehind, selectionWithoutMenu, stage, compared } = view
  const { comparedAtEnds, renamedBranch, grain, hasTimeDetails, moved } = view
  const selected = { selection, selectionBehind, selectionWithoutMenu, renamedBranch }
  return { ...selected, stage, compared, comparedAtEnds, grain, hasTimeDetails, moved }
}

/** The store of whichever run is shown, for notices. */
function shownClusterStore(shown: StoreApi<Shown>): NoticeStore {
  const current = () => shown.getState().stores.clusterStore
  return { getState: () => current().getState(), setState: (change) => current().setState(change) }
}
