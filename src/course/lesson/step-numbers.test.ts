import { describe, expect, it } from 'vitest'

import { lessonFiles, readLesson } from './course'
import { courseText } from './course-text'
import { findStep, stepLabel, type Lesson } from './lesson'
import { findUncountedStep, numberedPositions, stepNumber } from './step-numbers'

/** `state.steps` in the frames of the release that first counted the lesson's steps. */
// prettier-ignore
const publishedSteps: Readonly<Record<string, number>> = {
  'bad-mesh': 3, cap: 5, 'check-quorum': 6, 'cloudflare-2020': 5, commit: 6, 'conflict-repair': 6,
  'consistency-check': 6, copies: 3, depose: 3, 'deposed-leader': 3, 'elect-s2': 3, failover: 7, 'figure-7': 8,
  'figure-8': 8, 'first-leader': 5, 'five-properties': 6, 'flow-control': 7, 'late-heartbeat': 6,
  'late-message': 4, lease: 6, 'longest-log': 3, 'lost-vote': 5, 'lost-write': 3, majority: 6,
  'majority-undone': 3, members: 7, 'membership-2015': 7, 'minority-leader': 7, 'next-index': 4, 'no-winner': 3,
  'one-at-a-time': 4, 'one-order': 4, 'one-server': 5, 'possible-logs': 4, 'pre-vote': 7, readindex: 6,
  'safe-to-run': 3, 'same-term': 4, sessions: 6, 'shorter-log': 3, snapshot: 6, 'split-vote': 6,
  'stale-leader': 3, 'stale-reads-2014': 5, 'stored-everywhere': 3, terms: 5, 'three-histories': 4, timing: 4,
  'torn-write': 7, transfer: 6, 'two-crashed': 3, 'two-leaders': 3, 'unsaved-vote-2019': 5, 'remove-server': 7,
  'two-saves': 6,
}

const lessonOf = (text: string) => readLesson({ name: 'the lesson', text })
const courseLesson = (name: string) => lessonOf(courseText(name) ?? '')
const upTo = (count: number) => Array.from({ length: count }, (_, i) => i + 1)

/** The numbers that a frame reports while its page calls `goTo(state.step + 1)`, from a position on. */
function countOn(lesson: Lesson, positions: readonly number[], start: number): number[] {
  let number = stepNumber(lesson, positions, { position: start, label: stepLabel(lesson, start) })
  const reported = [number]
  // The limit ends a walk that sticks.
  while (number < positions.length && reported.length < 100) {
    const label = number + 1
    number = stepNumber(lesson, positions, { position: findStep(lesson, label) ?? 0, label })
    reported.push(number)
  }
  return reported
}

/** The numbers that a frame reports while its page calls `next()`. */
function numbersByNext(lesson: Lesson, positions: readonly number[]): number[] {
  return upTo(lesson.steps.length).map((position) =>
    stepNumber(lesson, positions, { position, label: stepLabel(lesson, position) }),
  )
}

describe.each(lessonFiles)('$name', (file) => {
  const lesson = readLesson(file)
  const positions = numberedPositions(lesson, 'course')
  const steps = publishedSteps[file.name] ?? lesson.steps.length

  it('goTo(state.step + 1) counts through the published numbers, from the start and from any step', () => {
    expect(positions).toHaveLength(steps)
    expect(countOn(lesson, positions, 1)).toEqual(upTo(steps))
    for (const start of upTo(lesson.steps.length)) {
      const reported = countOn(lesson, positions, start)
      expect(reported).toEqual(upTo(steps).slice(-reported.length))
    }
  })

  it('next() first reports state.steps at the last position', () => {
    expect(numbersByNext(lesson, positions).indexOf(steps) + 1).toBe(lesson.steps.length)
  })

  it('as a copy in a link, it can be counted to its end', () => {
    const linked = numberedPositions(lesson, 'link')
    expect(countOn(lesson, linked, 1)).toEqual(upTo(Math.max(steps, lesson.steps.length)))
  })
})

it.each([
  { name: 'first-leader', numbers: '1 2 2 2 2 3 4 5' },
  { name: 'figure-7', numbers: '1 2 3 4 6 6 8' },
  { name: 'figure-8', numbers: '1 1 1 1 2 3 3 4 4 4 5 7 7 7 7 6 8' },
  { name: 'remove-server', numbers: '1 2 3 4 5 6 6 6 7' },
])('next() through $name reports $numbers', ({ name, numbers }) => {
  const lesson = courseLesson(name)
  expect(numbersByNext(lesson, numberedPositions(lesson, 'course')).join(' ')).toBe(numbers)
})

it('an address with a position above the published numbers reports a published number', () => {
  const lesson = courseLesson('figure-8')
  const positions = numberedPositions(lesson, 'course')
  expect(stepNumber(lesson, positions, { position: 12, label: 12 })).toBe(7)
})

it.each([
  { claims: ['', '', ''], positions: [1, 2, 3] },
  { claims: ['was=2', 'was=1', '', ''], positions: [2, 1, 3, 4] },
  { claims: ['was=1', 'was=2,3'], positions: [1, 2, 2] },
  { claims: ['', '', 'was=7'], positions: [1, 2, 3] },
])('the numbers of a lesson in a link with $claims open $positions', ({ claims, positions }) => {
  const steps = claims.map((claim, i) => `say "Text."\nstep name-${i} ${claim}`)
  const lesson = lessonOf(['cluster S1', ...steps].join('\n'))
  expect(numberedPositions(lesson, 'link')).toEqual(positions)
})

it.each([
  { label: 'tempting-rule', step: 1, position: 1, opens: 8 },
  { label: 'step_9', step: 8, position: 15, opens: 9 },
  { label: 9, step: 1, position: 1, opens: 9 },
  { label: 12, step: 8, position: 15, opens: 12 },
  // As a position, 9 would lead from the last published number back into the lesson.
  { label: 9, step: 8, position: 15, opens: 17 },
  { label: 9, step: 8, position: 17, opens: null },
  { label: 18, step: 1, position: 1, opens: null },
  { label: 'nothing', step: 1, position: 1, opens: null },
])('at position $position of figure-8, $label opens $opens', ({ label, opens, ...shown }) => {
  expect(findUncountedStep(courseLesson('figure-8'), label, { ...shown, steps: 8 })).toBe(opens)
})
