import { useEffect, useMemo, useSyncExternalStore } from 'react'

import { findStep, stepLabel, type Lesson } from '../../../deck/lesson'
import { addNotice } from '../../../playground/store/cluster-store'
import { withPage } from '../../../playground/store/navigate'
import {
  ending,
  firstPosition,
  type LessonPage,
  type Position,
  type StepLabel,
} from '../../../route'
import type { ViewStore } from '../../../playground/store/selection-store'
import { useStores } from '../../parts/stores'
import type { PositionStore } from '../../player/deck-player'

/** The position in the lesson of the page's address. Says so if the lesson lacks the step that the address names. */
export function usePosition(name: string, lesson: Lesson): PositionStore {
  const { clusterStore, viewStore } = useStores()
  const position = useMemo(() => positionIn(viewStore, name, lesson), [viewStore, name, lesson])
  const label = useStepLabel(name)
  useEffect(() => {
    if (label === null || label === ending || findStep(lesson, label) !== null) return
    addNotice(
      clusterStore,
      typeof label === 'number'
        ? `This lesson has no step ${label}: its last one is ${lesson.steps.length}.`
        : `This lesson has no step “${label}”, so it begins with its first one.`,
    )
    position.setState({ ...position.getState(), step: positionOf(lesson, label) })
  }, [clusterStore, position, lesson, label])
  return position
}

/** The name or number by which the page's address calls the lesson's step. */
function useStepLabel(name: string): StepLabel | null {
  const { viewStore } = useStores()
  return useSyncExternalStore(viewStore.subscribe, () => openPage(viewStore, name)?.step ?? null)
}

/**
 * The route of one lesson as a position. It stands still once another page is open, because the old lesson's player
 * lives until the next render and must not act on the new one's step.
 */
export function positionIn(view: ViewStore, name: string, lesson: Lesson): PositionStore {
  let last: { page: LessonPage | null; position: Position } = {
    page: null,
    position: firstPosition,
  }
  return {
    getState() {
      const page = openPage(view, name)
      if (page === null || page === last.page) return last.position
      const solved = page.solved.flatMap((label) => findStep(lesson, label) ?? [])
      last = { page, position: { step: positionOf(lesson, page.step), solved, moves: page.moves } }
      return last.position
    },
    setState({ step, solved, moves }) {
      const page = openPage(view, name)
      if (page === null) return
      const changed = {
        ...page,
        step: step === 1 ? null : stepLabel(lesson, step),
        solved: solved.map((each) => stepLabel(lesson, each)),
        moves,
      }
      view.setState((state) => withPage(state, changed))
    },
    subscribe: view.subscribe,
  }
}

/** The position that an address leads to. An unknown name leads to the first step, and an unknown number to the last. */
export function positionOf(lesson: Lesson, label: StepLabel | null): number {
  if (label === null || label === ending) return label ?? 1
  return findStep(lesson, label) ?? (typeof label === 'number' ? lesson.steps.length : 1)
}

function openPage(view: ViewStore, name: string): LessonPage | null {
  const { route } = view.getState()
  return route.page === 'lesson' && route.name === name ? route : null
}
