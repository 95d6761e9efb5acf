import { createActor } from 'xstate'
import { useStore } from 'zustand'
import { createStore, type StoreApi } from 'zustand/vanilla'

import { canResume, isInPast } from '../../../playground/debug/debugger'
import { addNotice, setRefusal, type ClusterState } from '../../../playground/store/cluster-store'
import { moveScenario } from '../../../playground/store/scenario-run-store'
import { inPerMille, type Request } from '../../../core/world/request'
import { useStores, type Stores } from '../../parts/stores'
import { problemText } from '../../parts/use-request'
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
  const actor = createActor(
    playbackMachine.provide({
      actions: {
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
  const hear = (state: ClusterState) => {
    const perMille = presentSpeed(state)
    if (perMille === null || perMille === heard) return
    heard = perMille
    actor.send({ type: 'world', perMille })
  }
  hear(clusterStore.getState())
  clusterStore.subscribe(hear)

  const { value, context } = actor.getSnapshot()
  const playback = createStore<Playback>((set, get) => ({
    state: value,
    perMille: context.perMille,
    isReplaying: false,
    stopReplay: () => set({ isReplaying: false }),
    send(event) {
      setRefusal(clusterStore, null)
      const { moment, live, work, playingTo } = debugStore.getState()
      const isToggle = event.type === 'toggle'
      if (isToggle && work !== null) cluster.stopRunning()
      else if (isToggle && playingTo !== null) cluster.goTo(playingTo).catch(showProblem)
      else if (isToggle && get().isReplaying) get().stopReplay()
      else if (isToggle && canResume(debugStore.getState())) cluster.resume().catch(showProblem)
      else if (isToggle && moment !== null) set({ isReplaying: true })
      else if (!isToggle || !moveScenario('goOn', live)) actor.send(event)
    },
  }))
  actor.subscribe((now) => playback.setState({ state: now.value, perMille: now.context.perMille }))
  debugStore.subscribe((state) => {
    const { isReplaying, stopReplay } = playback.getState()
    if (isReplaying && !isInPast(state)) stopReplay()
  })
  return playback
}

/** The speed of the running servers, even if the past is shown. */
function presentSpeed({ present, world }: ClusterState): number | null {
  return (present === null ? world : present.world)?.perMille ?? null
}
