import { useEffect, useEffectEvent, useRef } from 'react'

import { stepLabel, type Lesson } from '../../../deck/lesson'
import { outline, progressName, requiredPart, shortLesson } from '../../../course/lesson/outline'
import { practiceOf } from '../../../course/practice/practice'
import { ending, isLinked, type Position } from '../../../route'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

/**
 * Stores the learner's progress in a lesson, and returns the steps whose question was solved in this visit or in an
 * earlier one. The questions are still asked in each visit. A lesson is done once all are solved and its last step was
 * reached, in either order and in any visit. Practice is done with its question.
 */
export function useLessonProgress(
  name: string,
  lesson: Lesson,
  now: Pick<Position, 'step' | 'solved'> & { readonly isPuzzleSolved: boolean },
): readonly number[] {
  const stored = useFrameStore(useStores().viewStore, ({ lessonsDone }) => lessonsDone)
  const markOf = (step: number) => `${name}/${stepLabel(lesson, step)}`
  const readMark = `${name}:read`
  const solved = lesson.steps
    .map((_, i) => i + 1)
    .filter((step) => now.solved.includes(step) || stored.includes(markOf(step)))
  const required = requiredPart(name, lesson)
  const isSolved = unsolvedSteps(required, solved).length === 0
  const isAtEnd = now.step >= required.steps.length
  const isRead = isAtEnd || stored.includes(readMark) || practiceOf(name) !== null
  const isFinished = isSolved && isRead
  const isDone = lesson.goal === null ? isFinished : now.isPuzzleSolved
  const keepsSteps = lesson.goal === null && isInCourse(name)
  useStoppedStep(name, lesson, keepsSteps ? now.step : null)
  useProgressMarks([
    ...(keepsSteps ? now.solved.map(markOf) : []),
    ...(keepsSteps && isAtEnd && !isSolved ? [readMark] : []),
    ...(isDone && !isLinked(name) ? [progressName(name)] : []),
  ])
  return solved
}

function isInCourse(name: string): boolean {
  return (
    name === shortLesson ||
    outline.some(({ files, extras }) => [...files, ...extras].includes(name))
  )
}

/** Stores the step to which the reader returns, unless `step` is null. After its closing slide, a lesson begins again. */
function useStoppedStep(name: string, lesson: Lesson, step: number | null): void {
  const { viewStore } = useStores()
  // A teacher's link opens the first step, and a mere look at that must not forget the reader's own.
  const lastStep = useRef(1)
  useEffect(() => {
    if (step === null || step === lastStep.current) return
    lastStep.current = step
    const label = step === 1 || step === ending ? null : stepLabel(lesson, step)
    viewStore.setState(({ lessonSteps }) => ({ lessonSteps: { ...lessonSteps, [name]: label } }))
  }, [viewStore, name, lesson, step])
}

/** Adds these marks to the stored progress, unless it has them. */
export function useProgressMarks(marks: readonly string[]): void {
  const { viewStore } = useStores()
  const add = useEffectEvent(() => {
    const { lessonsDone } = viewStore.getState()
    const added = marks.filter((mark) => !lessonsDone.includes(mark))
    if (added.length > 0) viewStore.setState({ lessonsDone: [...lessonsDone, ...added] })
  })
  const key = marks.join()
  useEffect(() => add(), [key])
}

/** The steps, counted from 1, whose question has not been answered correctly. */
export function unsolvedSteps({ steps }: Lesson, solved: readonly number[]): readonly number[] {
  return steps.flatMap(({ question }, i) =>
    question === null || solved.includes(i + 1) ? [] : [i + 1],
  )
}
