import { useEffect } from 'react'

import { stepLabel, type Lesson } from '../../../course/lesson/lesson'
import { outline } from '../../../course/lesson/outline'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

/**
 * The steps whose question was solved in this visit or in an earlier one. A lesson of the course adds them to the stored
 * progress, so that it can be finished another day. Its questions are still asked in each visit.
 */
export function useSolvedSteps(
  name: string,
  lesson: Lesson,
  solvedNow: readonly number[],
): readonly number[] {
  const { viewStore } = useStores()
  const stored = useFrameStore(viewStore, ({ lessonsDone }) => lessonsDone)
  useEffect(() => {
    if (!keepsProgress(name, lesson)) return
    const { lessonsDone } = viewStore.getState()
    const added = solvedNow
      .map((step) => markOf(name, lesson, step))
      .filter((mark) => !lessonsDone.includes(mark))
    if (added.length > 0) viewStore.setState({ lessonsDone: [...lessonsDone, ...added] })
  }, [viewStore, name, lesson, solvedNow])
  return lesson.steps
    .map((_, i) => i + 1)
    .filter((step) => solvedNow.includes(step) || stored.includes(markOf(name, lesson, step)))
}

/** Whether the learner has solved every question and has reached the last step, in either order and in any visit. */
export function useIsFinished(
  name: string,
  lesson: Lesson,
  step: number,
  isSolved: boolean,
): boolean {
  const { viewStore } = useStores()
  const mark = `${name}:read`
  const wasRead = useFrameStore(viewStore, ({ lessonsDone }) => lessonsDone.includes(mark))
  const isAtEnd = step >= lesson.steps.length
  const needsMark = isAtEnd && !isSolved && keepsProgress(name, lesson)
  useEffect(() => {
    const { lessonsDone } = viewStore.getState()
    if (needsMark && !lessonsDone.includes(mark))
      viewStore.setState({ lessonsDone: [...lessonsDone, mark] })
  }, [viewStore, mark, needsMark])
  return isSolved && (isAtEnd || wasRead)
}

function keepsProgress(name: string, lesson: Lesson): boolean {
  return lesson.goal === null && outline.some(({ files }) => files.includes(name))
}

function markOf(name: string, lesson: Lesson, step: number): string {
  return `${name}/${stepLabel(lesson, step)}`
}
