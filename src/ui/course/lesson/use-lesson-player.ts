import { useEffect, useMemo } from 'react'

import { mistakesInText } from '../../../course/lesson/mistakes'
import type { Deck } from '../../../deck/deck'
import type { Lesson } from '../../../deck/lesson'
import { makeDeck } from '../../../deck/make-deck'
import type { Debugger } from '../../../playground/debug/debugger'
import { addNotice, dismissNotices } from '../../../playground/store/cluster-store'
import { select } from '../../../playground/store/selection-store'
import type { Position } from '../../../route'
import { useStores } from '../../parts/stores'
import { useLastLoaded } from '../../parts/use-async'
import { projectOnDebugger } from '../../player/debugger-projector'
import { createDeckPlayer, type DeckPlayer, type PositionStore } from '../../player/deck-player'
import { usePlayerState } from '../../player/use-player'
import { createPuzzleRun, type PuzzleRun } from './puzzle/puzzle-run'
import { selectionOf } from './targets'

/** The player of a lesson's deck, with what the deck leaves out: the lesson's words, and the moves in a puzzle. */
export interface LessonPlayer extends DeckPlayer {
  readonly lesson: Lesson
  readonly puzzle: PuzzleRun
}

/** Plays a lesson on the cluster of the stores. Null until its deck is made. */
export function useLessonPlayer(lesson: Lesson, position: PositionStore): LessonPlayer | null {
  const { cluster } = useStores()
  const player = useLastLoaded([lesson, position, cluster], async () =>
    createLessonPlayer(lesson, await makeDeck(lesson), cluster, position.getState()),
  )?.value
  useEffect(() => player?.start(position), [player, position])
  useMistakeNotice(lesson)
  return player ?? null
}

export function createLessonPlayer(
  lesson: Lesson,
  deck: Deck,
  cluster: Debugger,
  position: Position,
): LessonPlayer {
  const beginning = { type: 'lesson', at: Date.now() } as const
  const projector = projectOnDebugger(cluster, deck, { label: { name: lesson.title, beginning } })
  async function onShown(index: number, signal: AbortSignal): Promise<void> {
    if (deck.goal !== null && index === 0) await puzzle.repeatMoves(signal)
  }
  const player = createDeckPlayer({ deck, projector: { ...projector, onShown }, position })
  const puzzle = createPuzzleRun(player, projector, cluster)
  return { ...player, lesson, puzzle }
}

/** Highlights what each step speaks of. */
export function useLook(player: LessonPlayer): void {
  const { clusterStore, viewStore } = useStores()
  const { index, phase, isAsking } = usePlayerState(player)
  // The highlight could give the answer away.
  const look = isAsking || phase !== 'ready' ? null : (player.lesson.steps[index]?.look ?? null)
  useEffect(() => {
    select(viewStore, selectionOf(look, clusterStore.getState().world))
  }, [clusterStore, viewStore, look, index])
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
