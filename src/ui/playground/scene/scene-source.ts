import { shallow } from 'zustand/shallow'

import type { World } from '../../../core/world/world'
import type { Debugger } from '../../../playground/debug/debugger'
import { windowsStore } from '../../../playground/store/cluster-store'
import { loadOnce } from '../../../runtime/cluster/task-queue'
import { wrongAnswersIn } from '../../controls/verdicts/use-client-verdict'
import type { Stores } from '../../parts/stores'
import type { ReadableStore } from '../../parts/use-frame-store'
import { unknownHistory, type RunReader } from '../../picture/scene/run-reader'
import { untouched, type Scene } from '../../picture/scene/scene'
import type { SceneSource } from '../../picture/scene/SceneProvider'

/** The scenes of a run's stores. While there is a still, only what the user has chosen comes from the stores. */
export function sceneSourceOf(stores: Stores, stills: ReadableStore<Scene | null>): SceneSource {
  const { cluster, clusterStore, debugStore, viewStore } = stores
  const ofRun = { now: () => cluster.worldNow(), run: runReaderOf(cluster, null) }
  const sources = [viewStore, windowsStore, clusterStore, debugStore, stills]
  let last: { readonly states: readonly unknown[]; readonly scene: Scene } | undefined
  return {
    // Every part of the picture calls this in every frame, so it mostly returns the last scene.
    getState() {
      if (last !== undefined && areCurrent(last.states, sources)) return last.scene
      const next = {
        ...(stills.getState() ?? { ...momentIn(stores), ...ofRun }),
        ...choicesIn(stores),
      }
      const scene = last !== undefined && shallow(last.scene, next) ? last.scene : next
      last = { states: sources.map((source) => source.getState()), scene }
      return scene
    },
    subscribe(listener) {
      const stops = sources.map((source) => source.subscribe(listener))
      return () => stops.forEach((stop) => stop())
    },
  }
}

/** The moment that the stores show now, with nothing selected. It stays as it is when the run goes on. */
export function heldScene(stores: Stores): Scene {
  const moment = momentIn(stores)
  const at = stores.cluster.worldNow()
  return {
    ...moment,
    ...untouched,
    inWindows: windowsStore.getState().servers,
    now: () => at,
    branch: moment.world?.header.run ?? moment.branch,
    run: runReaderOf(stores.cluster, moment.world),
  }
}

/** Loads the code that reads histories. A page that may be printed calls it early, because printing waits for no file. */
export const loadHistoryReader = loadOnce(() => import('./read-history'))

/** Reads a debugger's run up to a world, or with null up to the moment that it shows. */
function runReaderOf(cluster: Debugger, until: World | null): RunReader {
  // Reading commands takes code that a written lesson doesn't need.
  const loadCommandReader = loadOnce(async () =>
    (await import('./page-commands')).pageCommandReader(cluster),
  )
  return {
    loadCommandReader,
    wrongAnswers: wrongAnswersIn(cluster),
    followHistory(wanted, onRead) {
      const following = loadHistoryReader().then(
        ({ followHistory }) => followHistory(cluster, until, wanted, onRead),
        (error: unknown) =>
          onRead(unknownHistory(until?.header.run ?? cluster.state().shown, error)),
      )
      return () => void following.then((stop) => stop?.())
    },
  }
}

function areCurrent(
  states: readonly unknown[],
  sources: readonly ReadableStore<unknown>[],
): boolean {
  return sources.every((source, i) => source.getState() === states[i])
}

function momentIn({ clusterStore, debugStore }: Stores) {
  const { world, recent, lately, lost, present } = clusterStore.getState()
  const { moment, shown } = debugStore.getState()
  const isPlayed = moment?.now !== undefined
  return { world, recent, lately, lost, isPast: present !== null, isPlayed, branch: shown }
}

function choicesIn({ viewStore }: Stores) {
  const { selection, marked, moved, showsWinners, showsFates, route } = viewStore.getState()
  const { isPresenting } = route
  const inWindows = windowsStore.getState().servers
  return { selection, marked, moved, showsWinners, showsFates, isPresenting, inWindows }
}
