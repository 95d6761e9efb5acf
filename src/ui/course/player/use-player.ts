import { useEffect, useLayoutEffect, useMemo, useSyncExternalStore } from 'react'

import type { Lesson } from '../../../course/lesson/lesson'
import { mistakesInText } from '../../../course/lesson/mistakes'
import type { LessonPosition } from '../../../route'
import type { Move } from '../../../playground/debug/debugger'
import { addNotice, dismissNotices } from '../../../playground/store/cluster-store'
import { select } from '../../../playground/store/selection-store'
import type { Player } from '../../controls/time/player'
import { useStores } from '../../parts/stores'
import { LessonPlayer, type Playable, type Playback } from './lesson-player'
import { startLessonRun } from './lesson-run'
import type { PositionStore } from './position'
import { rehearse } from './rehearsal'
import { selectionOf } from './targets'

/** Plays a lesson on the cluster of the stores, and highlights what each step speaks of. */
export function usePlayer(lesson: Lesson, position: PositionStore): LessonPlayer {
  const { cluster, clusterStore, viewStore } = useStores()
  const player = useMemo(
    () => new LessonPlayer(lesson, position, rehearse(lesson)),
    [lesson, position],
  )
  useLayoutEffect(
    () => player.attach(cluster, startLessonRun(player.lesson, cluster)),
    [player, cluster],
  )
  const { index, phase, isAsking } = usePlayerState(player)
  // The highlight could give the answer away.
  const look = isAsking || phase !== 'ready' ? null : (lesson.steps[index]?.look ?? null)
  useEffect(() => {
    select(viewStore, selectionOf(look, clusterStore.getState().world))
  }, [clusterStore, viewStore, look, index])
  useMistakeNotice(lesson)
  return player
}

function useMistakeNotice({ scenario }: Lesson): void {
  const { clusterStore } = useStores()
  const [mistake] = useMemo(() => mistakesInText(scenario), [scenario])
  const text = mistake ? `Line ${mistake.line} of the lesson: ${mistake.sentence}` : null
  useEffect(() => {
    if (text === null) return undefined
    addNotice(clusterStore, text)
    return () => dismissNotices(clusterStore, (notice) => notice.text === text)
  }, [clusterStore, text])
}

interface PlayerState extends Playback, LessonPosition {
  /** Whether the step's question waits for the right answer. */
  readonly isAsking: boolean
}

export function usePlayerState(player: LessonPlayer<Playable>): PlayerState {
  const { playback, position } = player
  return {
    ...useSyncExternalStore(position.subscribe, position.getState, position.getState),
    ...useSyncExternalStore(playback.subscribe, playback.getState, playback.getState),
    isAsking: player.openQuestion() !== null,
  }
}

/** A player for the keys and the timeline. Its steps have no titles, because a sentence may give an answer away. */
export function playerOf(player: LessonPlayer<Playable>, next: () => void): Player {
  const { steps } = player.lesson
  const goTo = (step: number) => player.goTo(Math.max(1, Math.min(step + 1, steps.length)))
  const previous = () => player.previous()
  const moves: Partial<Record<Move, () => void>> = {
    nextStep: next,
    next,
    previousStep: previous,
    previous,
    start: () => goTo(0),
    end: () => goTo(steps.length),
  }
  return {
    steps: steps.map(() => ({})),
    current: player.playback.getState().index,
    goTo,
    move: (to) => moves[to]?.(),
    toggleMotion: () => player.toggleMotion(),
  }
}
