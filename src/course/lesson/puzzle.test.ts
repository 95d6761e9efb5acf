import { describe, expect, it } from 'vitest'

import { evaluatePredicate } from '../../core/world/predicate/predicate-holds'
import type { ScenarioLine } from '../../runtime/scenario/language/syntax'
import { puzzles } from '../../runtime/scenario/testing/scenario-files'
import { chapters, readLesson } from './course'
import { parseLesson } from './lesson'
import { startAttempt } from './puzzle-solution'

/** Begins a puzzle. `play` carries out lines and returns how far they lead. */
async function begin(text: string) {
  const lesson = parseLesson(text)
  if (!('steps' in lesson) || lesson.goal === null) throw new Error(JSON.stringify(lesson))
  const { goal, steps } = lesson
  const { run, world, progress } = await startAttempt(lesson, goal)
  const play = async (lines: readonly ScenarioLine[]) => {
    for (const line of lines) expect((await run.take(line)).failures).toEqual([])
    return progress()
  }
  const lines = steps.flatMap((step) => step.lines).filter(({ statement }) => statement !== null)
  return { goal, steps, now: world, play, lines }
}

describe('the solution in each puzzle', () => {
  it('there are at least ten', () => expect(puzzles.length).toBeGreaterThanOrEqual(10))

  it('those on the path take 35 minutes at most', () => {
    const onPath = chapters.flatMap(({ files }) => files.map(readLesson))
    const minutes = onPath.reduce(
      (sum, { goal, minutes }) => sum + (goal === null ? 0 : minutes),
      0,
    )
    expect(minutes).toBeLessThanOrEqual(35)
  })

  it.each(puzzles)('$name reaches the goal at its end, with the moves of par', async ({ text }) => {
    const { goal, steps, now, play, lines } = await begin(text)
    expect(await play(lines.slice(0, -1))).toMatchObject({ isReached: false, lost: null })
    expect(await play(lines.slice(-1))).toMatchObject({ isReached: true, moves: goal.par })
    // Whoever watches the solution sees the goal, and not only a moment on the way.
    expect(evaluatePredicate(goal.condition, now()).holds).toBe(true)
    expect(goal.mostMoves).toBeGreaterThan(goal.par)
    expect(steps.at(-1)?.say.values).toEqual([])
  })
})

describe('a puzzle that can’t be solved any more says why', () => {
  it.each([
    { name: '02-depose', moves: 'crash S1, restart S1, crash S1', lost: null },
    { name: '02-depose', moves: 'crash S1, restart S1, crash S1, restart S1', lost: 'All 4 moves are used.' },
    { name: '03-two-leaders', moves: 'timeout S2, crash S3, restart S3, deliver RV S2>S3', lost: null },
    { name: '04-no-winner', moves: 'timeout S1, timeout S1', lost: 'Term 1 is over' },
    { name: '05-stored-everywhere', moves: 'put you x=2 @S1, deliver AE S1>S2, deliver AER', lost: 'is committed' },
    { name: '06-lost-write', moves: 'settle', lost: 'A majority has stored the write' },
    { name: '07-shorter-log', moves: 'hb S1, settle', lost: 'A majority has stored entry 2' },
    { name: '10-three-histories', moves: 'timeout S1, settle', lost: 'A majority has stored the same' },
    { name: '11-majority-undone', moves: 'put you x=2 @S1, settle', lost: 'S5 can’t win any more' },
    { name: '11-majority-undone', moves: 'restart S5, hb S1, settle', lost: 'has been replaced' },
  ])('$name after $moves: $lost', async ({ name, moves, lost }) => {
    const { text = '' } = puzzles.find((each) => each.name === `${name}.raft`) ?? {}
    const opening = text.slice(0, text.indexOf('\nsay '))
    const { play, lines } = await begin([opening, 'say "Go."', ...moves.split(', ')].join('\n'))
    const progress = await play(lines)
    expect(progress.lost).toEqual(lost === null ? null : expect.stringContaining(lost))
  }) // prettier-ignore
})
