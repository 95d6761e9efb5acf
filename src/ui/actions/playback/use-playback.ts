import { createActor } from 'xstate'
import { useStore } from 'zustand'
import { createStore, type StoreApi } from 'zustand/vanilla'

import { canResume, isInPast } from '../../../playground/debug/debugger'
import { addNotice, setRefusal, type ClusterState } from '../../../playground/store/cluster-store'
import { isScenarioUnderWay, moveScenario } from '../../../playground/store/scenario-run-store'
import { inPerMille, type Request } from '../../../core/world/request'
import { problemText } from '../../parts/problem-text'
import { useStores, type Stores } from '../../parts/stores'
import { playbackMachine } from './playback.machine'
import { playbacks, type Playback } from './playbacks'

export function usePlayback(): Playback {
  return useStore(playbackOf(useStores()))
}

/** The page's playback. It starts when it is first shown or used. */
export function playbackOf(stores: Stores): StoreApi<Playback> {
  const playback = playbacks.get(stores.clusterStore) ?? startPlayback(stores)
  playbacks.set(stores.clusterStore, playback)
  return playback
}

/** Connects the playback state machine to the cluster. */
export function startPlayback({ cluster, clusterStore, debugStore }: Stores): StoreApi<Playback> {
  const showProblem = (error: unknown) => addNotice(clusterStore, problemText(error))
  const ask = (request: Request) => {
    cluster.request(request).catch(showProblem)
  }
  const state = debugStore.getState
  const actor = createActor(
    playbackMachine.provide({
      guards: {
        isWorking: () => state().work !== null,
        isPlayingStep: () => state().playingTo !== null,
        canResume: () => canResume(state()),
        showsPast: () => state().moment !== null,
        hasScenario: () => isScenarioUnderWay(state().live),
      },
      actions: {
        stopWork: () => cluster.stopRunning(),
        finishStep: () => void cluster.goTo(state().playingTo ?? Infinity).catch(showProblem),
        resume: () => void cluster.resume().catch(showProblem),
        continueScenario: () => void moveScenario('goOn', state().live),
        askPlay: () => ask({ type: 'play' }),
        askPause: () => ask({ type: 'pause' }),
        askSpeed: ({ context }) => ask({ type: 'setSpeed', speed: context.perMille / 1000 }),
      },
    }),
  ).start()

  const showSpeed = (speed: number | undefined) => {
    if (speed !== undefined) actor.send({ type: 'speed', perMille: inPerMille(speed) })
  }
  showSpeed(debugStore.getState().speed)
  debugStore.subscribe(({ speed }, before) => {
    if (speed !== before.speed) showSpeed(speed)
  })

  let heard: number | null = null
  const hear = (shown: ClusterState) => {
    const perMille = presentSpeed(shown)
    if (perMille === null || perMille === heard) return
    heard = perMille
    actor.send({ type: 'world', perMille })
  }
  hear(clusterStore.getState())
  clusterStore.subscribe(hear)

  const { value, context } = actor.getSnapshot()
  const playback = createStore<Playback>(() => ({
    state: value,
    perMille: context.perMille,
    isReplaying: false,
    stopReplay: () => actor.send({ type: 'stopReplay' }),
    send(event) {
      setRefusal(clusterStore, null)
      actor.send(event)
    },
  }))
  actor.subscribe(({ value: now, context: { perMille, isReplaying } }) =>
    playback.setState({ state: now, perMille, isReplaying }),
  )
  debugStore.subscribe((now) => {
    const { isReplaying, stopReplay } = playback.getState()
    if (isReplaying && !isInPast(now)) stopReplay()
  })
  return playback
}

/** The speed of the running servers, even if the past is shown. */
function presentSpeed({ present, world }: ClusterState): number | null {
  return (present === null ? world : present.world)?.perMille ?? null
}
