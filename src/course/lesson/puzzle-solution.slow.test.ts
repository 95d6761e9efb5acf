import { readFileSync } from 'node:fs'

import { describe, expect, it } from 'vitest'

import { serverId } from '../../core/raft/index'
import { playRandomly, startTrial } from '../testing/break-it-claims'
import { lessonFiles, readLesson } from './course'
import { hasHeld, progressIn } from './puzzle'
import { judgeSolution } from './puzzle-solution'
import { startAttempt } from './simulated-attempt'
import { codesIn, solutionLink } from './solution-link'

const puzzles = lessonFiles.flatMap((file) => {
  const lesson = readLesson(file)
  return lesson.goal === null ? [] : { ...file, lesson, goal: lesson.goal }
})

it.each(puzzles)(
  '$name is solved on the board, and its link says so',
  async ({ name, lesson, goal }) => {
    const { run, start, steps } = await startAttempt(lesson, goal)
    for (const line of lesson.steps.flatMap(({ lines }) => lines)) await run.take(line)
    const codes = codesIn(lesson, start, steps) ?? expect.fail('a move is not on the board')
    expect(await judgeSolution(solutionLink(name, codes))).toMatchObject({
      failure: null,
      isEarlierGoal: false,
    })
  },
)

/** Links that an earlier release gave out: for each puzzle's own solution, and for random variations of it. They never change. */
const published = readFileSync('src/course/testing/published-solutions.txt', 'utf8')
  .trim()
  .split('\n')

it.each(published)('%s still counts as solved', async (link) => {
  expect(await judgeSolution(link)).toMatchObject({ failure: null })
})

it.each(puzzles.filter(({ goal }) => goal.lost.length > 0))(
  'random play of $name never reaches a goal that the board has called lost',
  async (puzzle) => {
    const { lesson, goal } = puzzle
    const solution = lesson.steps
      .flatMap(({ lines }) => lines)
      .filter(({ statement }) => statement !== null)
    const endless = { ...goal, condition: { type: 'boolean', value: false } } as const
    let deadEnds = 0
    const wanted = 8 * Number(process.env['BREAK_IT_SEEDS'] ?? 1)
    for (let seed = 0; deadEnds < wanted && seed < 50 * wanted; seed++) {
      const trial = await startTrial(puzzle)
      for (const line of solution.slice(0, seed % solution.length)) await trial.run.take(line)
      // Chance alone seldom reaches a goal, so the solution goes on after a detour.
      await playRandomly(trial, { seed, draws: 1 + ((7 * seed) % 47), isWild: false })
      for (const line of solution.slice(seed % solution.length)) await trial.run.take(line)
      await playRandomly(trial, { seed, draws: 60, isWild: false })
      const { start, steps } = trial
      const { lost, beforeLoss } = progressIn(endless, start, steps)
      if (beforeLoss === null) continue
      // A run that reaches the goal first is solved, so only a dead end before the goal counts.
      const announced = steps.findIndex(
        (step, i) =>
          step.event > beforeLoss &&
          progressIn(endless, start, steps.slice(0, i + 1)).lost !== null,
      )
      if (hasHeld(goal.condition, start, steps.slice(0, announced + 1))) continue
      deadEnds++
      expect(hasHeld(goal.condition, start, steps), `seed ${seed}: ${lost}`).toBe(false)
    }
    expect(deadEnds).toBe(wanted)
  },
)

it.each([
  ['no-check', 't1 d12 d21 p1 p1 d13.3 d13.3', false],
  ['forget-term', 'p2 d23 d32 c2 r2 c3 r3', true],
  [
    'two-at-once',
    'd14 d15 x41 x51 c1 r1 t1 d14 d15 d41 d51 t2 d23 d32 d14 d15 d41 d51 p1 d14 d15 d41 d51',
    false,
  ],
  ['one-by-one', 't1 d12 d21 d12 d21 d12 d21', true],
  ['one-by-one', 'r3 t1 d12 d21 d13 d31 d13 d31 d13 d31', true],
  ['depose', 'c1 r1 t3 d31', true],
  ['two-crashed', 'r2 c2 t3 d34 d35 d43 d53 p3 d34.2 d35.2 d43 d53', true],
])(
  'the released solution of %s by %s opens with all its moves',
  async (name, moves, isEarlierGoal) => {
    const codes = moves.split(' ')
    const verdict = await judgeSolution(solutionLink(name, codes))
    expect(verdict).toMatchObject({ failure: null, isEarlierGoal })
    expect(verdict).toHaveProperty('moments.length', codes.length + 1)
  },
)

it('a link still counts if its goal held only until a server sent its messages', async () => {
  const link = solutionLink('no-refusal', ['c3', 'p1', 'x12', 'x13', 't2'])
  expect(await judgeSolution(link)).toMatchObject({ failure: null, isEarlierGoal: false })
})

it('a run with a move that the board doesn’t offer has no link', async () => {
  const { lesson, goal } = puzzles.find(({ name }) => name === 'elect-s2') ?? expect.fail()
  const { make, start, steps } = await startAttempt(lesson, goal)
  await make({ type: 'timeout', server: serverId('S2'), timer: 'election' })
  expect(codesIn(lesson, start, steps)).toEqual(['t2'])
  await make({ type: 'setRule', rule: 'majorityElects', isOn: false })
  expect(codesIn(lesson, start, steps)).toBeNull()
})

describe('the link of a solution', () => {
  const link =
    '#/learn/solution?puzzle=always-delete&moves=p1-d12.2-d21-d12-t2-d23-d32&check=1kadoqr'

  it.each([link, `${link}.`, `${link})`])('stays valid as %s', async (received) => {
    expect(await judgeSolution(received)).toMatchObject({ failure: null })
  })

  it.each([
    ['cut off', link.slice(0, 50), 'incomplete'],
    ['with another move', link.replace('t2', 't3'), 'was changed'],
    ['for another puzzle', link.replace('always-delete', 'any-log'), 'was changed'],
    ['empty', '#/learn/solution', 'incomplete'],
    ['for a lesson', solutionLink('figure-8', ['t1']), 'no puzzle “figure-8”'],
    ['too long', solutionLink('elect-s2', Array(301).fill('t1')), 'more than 300'],
  ])('%s is refused', async (_, changed, why) => {
    expect(await judgeSolution(changed)).toEqual({
      type: 'unreadable',
      why: expect.stringContaining(why),
    })
  })

  it.each([
    ['elect-s2', 't2 d21', 'end before the goal'],
    ['elect-s2', 't2 d12', 'no move “d12” after step 1'],
    ['elect-s2', 'f1', 'no move “f1”'],
    ['vote-back', 't3', 'no longer a candidate'],
    ['no-refusal', 't2 d23', 'end before the goal'],
  ])('forged for %s with %s is not solved', async (name, codes, failure) => {
    const verdict = await judgeSolution(solutionLink(name, codes.split(' ')))
    expect(verdict).toMatchObject({ type: 'replayed', failure: expect.stringContaining(failure) })
  })
})
