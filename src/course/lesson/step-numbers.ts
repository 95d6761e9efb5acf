import { findStep, type Lesson } from './lesson'

/**
 * The numbers by which the page around a frame counts a lesson's steps: for each number from 1, the position that it
 * opens. They are the numbers that the lesson was published with, so several can open one step, and a step that was
 * added later has none.
 *
 * A lesson of the course claims all of its published numbers with `was`, or none. A teacher's lesson in a link may
 * claim only some, so its other numbers count as positions, as they do in an address.
 */
export function numberedPositions(lesson: Lesson, source: 'course' | 'link'): readonly number[] {
  const claimed = lesson.steps.flatMap(({ was }) => was)
  const highest = source === 'course' && claimed.length > 0 ? Math.max(...claimed) : Infinity
  const positions: number[] = []
  for (let number = 1; number <= highest; number++) {
    const position = findStep(lesson, number)
    if (position === null) break
    positions.push(position)
  }
  return positions
}

/** A step on the screen. */
export interface ShownStep {
  /** Counted from 1, in today's order. */
  readonly position: number
  /** The name or number by which the step was opened, if any. */
  readonly label: string | number | null
}

/** The number that a frame reports for a step. `positions` comes from `numberedPositions`. */
export function stepNumber(
  lesson: Lesson,
  positions: readonly number[],
  { position, label }: ShownStep,
): number {
  // A step can have several numbers. A page that counts upwards must get back the one that it asked for.
  if (typeof label === 'number' && positions[label - 1] === position) return label
  // A page that calls `next()` knows the end by `step === steps`, so no earlier position may report that number.
  if (position === lesson.steps.length) return positions.length
  const highest = Math.max(1, positions.length - 1)
  // An added step continues the numbered step before it.
  for (let earlier = position; earlier >= 1; earlier--) {
    if (positions.includes(earlier)) return Math.min(positions.indexOf(earlier) + 1, highest)
  }
  return 1
}

/**
 * The position that a frame's `goTo` opens for a name, or for a number above `steps`. Null if it opens none.
 *
 * Such a number is a position, as it is in an address. The exception is a page that counts on from the last number,
 * which would lead back into the lesson. It gets the lesson's last step, because the last number may open an earlier one.
 */
export function findUncountedStep(
  lesson: Lesson,
  label: string | number,
  { step, steps, position }: Readonly<Record<'step' | 'steps' | 'position', number>>,
): number | null {
  const countsOnFromLast = step === steps && label === steps + 1
  if (!countsOnFromLast) return findStep(lesson, label)
  const last = lesson.steps.length
  return position < last ? last : null
}
