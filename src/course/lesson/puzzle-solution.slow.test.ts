import { describe, expect, it } from 'vitest'

import { serverId } from '../../core/raft/index'
import { lessonFiles, readLesson } from './course'
import { judgeSolution, startAttempt } from './puzzle-solution'
import { codesIn, solutionLink } from './solution-link'

const puzzles = lessonFiles.flatMap((file) => {
  const lesson = readLesson(file)
  return lesson.goal === null ? [] : { name: file.name, lesson, goal: lesson.goal }
})

it.each(puzzles)(
  '$name is solved on the board, and its link says so',
  async ({ name, lesson, goal }) => {
    const { run, start, steps } = await startAttempt(lesson, goal)
    for (const line of lesson.steps.flatMap(({ lines }) => lines)) await run.take(line)
    const codes = codesIn(lesson, start, steps) ?? expect.fail('a move is not on the board')
    expect(await judgeSolution(solutionLink(name, codes))).toMatchObject({
      failure: null,
      moves: goal.par,
    })
  },
)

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
    expect(await judgeSolution(received)).toMatchObject({ failure: null, moves: 4 })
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
    ['elect-s2', 'c1 r1 c1 r1 t2 d21 d12', 'All 4 moves are used'],
    ['vote-back', 't1', 'Term 1 is over'],
  ])('forged for %s with %s is not solved', async (name, codes, failure) => {
    const verdict = await judgeSolution(solutionLink(name, codes.split(' ')))
    expect(verdict).toMatchObject({ type: 'replayed', failure: expect.stringContaining(failure) })
  })
})
