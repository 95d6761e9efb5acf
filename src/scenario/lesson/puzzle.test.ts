import { describe, expect, it } from 'vitest'

import { openSimulatedCluster } from '../../cluster/simulated/simulated-cluster'
import type { RecordedStep } from '../../world/recorded-step'
import { evaluatePredicate } from '../../world/predicate/predicate-holds'
import type { World } from '../../world/world'
import type { ScenarioLine } from '../language/syntax'
import { scenarioHeader } from '../run/first-world'
import { startScenario } from '../run/run'
import { puzzles } from '../testing/scenario-files'
import { parseLesson } from './lesson'
import { progressIn } from './puzzle'

/** Begins a puzzle. `play` carries out lines and returns how far they lead. */
async function begin(text: string) {
  const lesson = parseLesson(text)
  if (!('steps' in lesson) || lesson.goal === null) throw new Error(JSON.stringify(lesson))
  const { goal, opening, steps, scenario } = lesson
  const cluster = openSimulatedCluster(scenarioHeader)
  const run = startScenario(scenario, cluster)
  const now = (): World => run.world() ?? expect.fail('the cluster has a world')
  const take = async (lines: readonly ScenarioLine[]) => {
    for (const line of lines) expect((await run.take(line)).failures).toEqual([])
  }
  await take(opening)
  await run.begin()
  const start = now()
  const recorded: RecordedStep[] = []
  cluster.subscribe((event) => {
    if (event.type === 'records') recorded.push(...event.steps)
  })
  const play = async (lines: readonly ScenarioLine[]) => {
    await take(lines)
    return progressIn(goal, start, recorded)
  }
  return { goal, steps, now, play, lines: steps.flatMap((step) => step.lines) }
}

describe('the solution in each puzzle', () => {
  it('there are at least ten', () => expect(puzzles.length).toBeGreaterThanOrEqual(10))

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
