import { expect, it, onTestFinished } from 'vitest'

import { createDice } from '../../../core/lib/dice'
import { entries } from '../../../core/lib/persistent-map'
import { searchSeeds } from '../../../core/lib/testing/search-size'
import { serverId } from '../../../core/raft/index'
import { worldHash } from '../../../core/world/hash'
import { plainHeader } from '../../../core/world/testing/header'
import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { navigate } from '../../../playground/store/navigate'
import { momentOf, savedMomentOf } from '../../../playground/store/page-moment'
import { leaveWhatIf, takeOverLesson } from '../../../playground/store/what-if'
import { hasOwnRun, lessonPage, linkOf, parseRoute, whatIfIn } from '../../../route'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { copyToSandbox } from '../../actions/copy-to-sandbox'
import { goLive } from '../../actions/playback/live'
import { projected } from '../../player/testing/projected'
import type { Stores } from '../../parts/stores'
import { openLink } from '../sharing/open-link'
import { listenersOf } from '../testing/listeners'
import { waitFor } from '../testing/open-app'
import { simulatedPlaces } from '../testing/simulated-places'

const lessonText = 'cluster S1 S2 S3\nopt disk=auto\ntimeout S1\nsettle\nsay "S1 leads."'
const lessonName = scenarioLink(lessonText)
const links = ['#/demo/write', '#/demo/election', '#/run?rule=oneVotePerTerm']

/** A tab without its screen. It opens links and lessons as their pages do. */
function openTab(savedAs: string, run: string) {
  const servers = ['S1', 'S2', 'S3'].map(serverId)
  const cluster = openSimulatedCluster({ ...plainHeader, run, servers })
  const places = simulatedPlaces(cluster, { savedAs })
  const removeListeners = listenersOf(places.start)
  let opened: Stores | null = null
  const shown = () => places.shown.getState().stores

  /** Resolves once the page of the address can be used. */
  async function settle(): Promise<void> {
    await waitFor(() => undefined)
    const stores = shown()
    const { route } = stores.viewStore.getState()
    const isNew = opened !== stores
    opened = stores
    if (isNew && route.page === 'link') return openLink(route, stores, () => {}).then(settle)
    if (isNew && route.page === 'lesson') {
      await (await projected(lessonText, stores.cluster)).show(0)
    }
    await places.reopening()
    await stores.cluster.settled()
    await waitFor(() => {
      const moment = momentOf(shown())
      if (moment !== null) expect(savedMomentOf(moment.link)).toEqual(moment)
    })
  }

  function close(): Promise<void> {
    removeListeners()
    return places.close()
  }
  onTestFinished(close)
  return { places, shown, settle, close }
}

function keysIn({ clusterStore }: Stores): readonly string[] {
  const servers = Object.values(clusterStore.getState().world?.servers ?? {})
  const keys = servers.flatMap(({ server }) =>
    server === null ? [] : Array.from(entries(server.store.values), ([key]) => key),
  )
  return [...new Set(keys)]
}

/** What a person sees of a run. A reload may add the events with which servers start again. */
function lookAt(stores: Stores) {
  const { moment, branches, shown } = stores.cluster.state()
  return {
    keys: keysIn(stores).toSorted(),
    past: moment && worldHash(moment.world),
    name: branches.find(({ id }) => id === shown)?.name,
    grain: stores.viewStore.getState().grain,
  }
}

async function write({ cluster, clusterStore, ...stores }: Stores, key: string): Promise<void> {
  const put = { type: 'put', key, value: '1', server: null, mode: null, as: null } as const
  cluster.request(put).catch(() => undefined)
  await cluster.settled()
  const has = () => keysIn({ cluster, clusterStore, ...stores }).includes(key)
  for (let i = 0; i < 2000 && !has(); i++) await cluster.request({ type: 'step' })
  expect(has()).toBe(true)
}

it.each(searchSeeds({ usual: 4, nightly: 30 }))(
  'in walk %i, the last write is one click away, and watching changes nothing',
  async (seed) => {
    const dice = createDice(seed, 'walk')
    const pick = <T>(all: readonly T[]) => all[dice.integer(0, all.length - 1)] as T
    history.replaceState(null, '', '/#/sandbox')
    let tab = openTab(`walk-${seed}`, 'first')
    await tab.settle()
    const route = () => tab.shown().viewStore.getState().route
    const isSandbox = () => !hasOwnRun(route())
    const isWhatIf = () => whatIfIn(linkOf(route())) !== null
    const hasTools = () => route().page !== 'lesson'
    /** The earlier history entries, each with what it showed. */
    const visited: { address: string; entry: unknown; seen: ReturnType<typeof lookAt> }[] = []
    let sandbox = lookAt(tab.shown())
    let lastWrite = ''
    let lastOnPage = ''
    let count = 0
    const trail: string[] = []

    const moves: Record<string, [isPossible: () => boolean, act: () => unknown]> = {
      write: [
        hasTools,
        async () => {
          const key = `${isSandbox() ? 'own' : 'page'}${++count}`
          await write(tab.shown(), key)
          if (isSandbox()) lastWrite = key
          else lastOnPage = key
          const { live } = tab.shown().cluster.state()
          if (!isSandbox()) await waitFor(() => expect(whatIfIn(linkOf(route()))).toBe(live))
        },
      ],
      back: [hasTools, () => tab.shown().cluster.move('previousStep')],
      next: [() => !isSandbox() && hasTools(), () => tab.shown().cluster.move('nextStep')],
      link: [() => true, () => navigate(tab.shown().viewStore, parseRoute(pick(links))!)],
      lesson: [hasTools, () => navigate(tab.shown().viewStore, lessonPage(lessonName))],
      takeOver: [() => !hasTools(), () => takeOverLesson(tab.shown())],
      leave: [isWhatIf, () => leaveWhatIf(tab.shown())],
      copy: [
        () => isWhatIf() && keysIn(tab.shown()).includes(lastOnPage),
        async () => {
          await copyToSandbox(tab.shown())
          lastWrite = lastOnPage
        },
      ],
      sandbox: [() => !isSandbox(), () => navigate(tab.shown().viewStore, { page: 'sandbox' })],
      browserBack: [
        () => visited.length > 0,
        async () => {
          const { address, entry, seen } = visited.pop()!
          history.replaceState(entry, '', address)
          dispatchEvent(new PopStateEvent('popstate'))
          await tab.settle()
          expect(lookAt(tab.shown()), trail.join(' ')).toEqual(isSandbox() ? sandbox : seen)
        },
      ],
      reload: [
        () => true,
        async () => {
          const before = lookAt(tab.shown())
          dispatchEvent(new Event('pagehide'))
          await tab.close()
          tab = openTab(`walk-${seed}`, `reload${++count}`)
          await tab.settle()
          expect(lookAt(tab.shown()), trail.join(' ')).toEqual(before)
        },
      ],
    }

    for (let i = 0; i < 30; i++) {
      const possible = Object.keys(moves).filter((name) => moves[name]![0]())
      const name = i === 0 ? 'write' : pick([...possible, ...(hasTools() ? ['write'] : [])])
      trail.push(name)
      const wasSandbox = isSandbox()
      const left = { address: location.href, entry: history.state, seen: lookAt(tab.shown()) }
      await moves[name]![1]()
      await tab.settle()
      if (location.href !== left.address && name !== 'browserBack') visited.push(left)
      if (!isSandbox()) continue
      if (!wasSandbox && name !== 'copy')
        expect(lookAt(tab.shown()), trail.join(' ')).toEqual(sandbox)
      sandbox = lookAt(tab.shown())
      const { own, shown, moment } = tab.shown().cluster.state()
      expect(shown).toBe(own)
      // The one click is on Live.
      await goLive(tab.shown())
      expect(keysIn(tab.shown()), trail.join(' ')).toContain(lastWrite)
      if (moment !== null) await tab.shown().cluster.goTo(moment.event)
    }
  },
)
