import { useEffect, useLayoutEffect, useMemo, useSyncExternalStore } from 'react'

import type { Lesson } from '../../scenario/lesson/lesson'
import { addNotice } from '../../store/cluster-store'
import type { PositionStore } from '../../store/navigate'
import { ending, type LessonPosition } from '../../store/route'
import { select } from '../../store/selection-store'
import { useStores } from '../parts/stores'
import { LessonPlayer, type Playback } from './lesson-player'
import { selectionOf } from './targets'

/** Plays a lesson on the cluster of the stores, and highlights what each step speaks of. */
export function usePlayer(lesson: Lesson, position: PositionStore): LessonPlayer {
  const { cluster, clusterStore, viewStore } = useStores()
  const player = useMemo(() => new LessonPlayer(lesson, position), [lesson, position])
  useLayoutEffect(() => player.attach(cluster), [player, cluster])
  const { step, index, phase, isAsking } = usePlayerState(player)
  const { length } = lesson.steps
  useEffect(() => {
    if (step <= length || step === ending) return
    addNotice(clusterStore, `This lesson has no step ${step}: its last one is ${length}.`)
    player.goTo(length)
  }, [clusterStore, player, step, length])
  // The highlight could give the answer away.
  const look = isAsking || phase !== 'ready' ? null : (lesson.steps[index]?.look ?? null)
  useEffect(() => {
    select(viewStore, selectionOf(look, clusterStore.getState().world))
  }, [clusterStore, viewStore, look, index])
  return player
}

interface PlayerState extends Playback, LessonPosition {
  /** Whether the step's question waits for the right answer. */
  readonly isAsking: boolean
}

export function usePlayerState(player: LessonPlayer): PlayerState {
  const { playback, position } = player
  return {
    ...useSyncExternalStore(position.subscribe, position.getState),
    ...useSyncExternalStore(playback.subscribe, playback.getState),
    isAsking: player.openQuestion() !== null,
  }
}
