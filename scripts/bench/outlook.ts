import { createDice } from '../../src/core/lib/dice'
import { whatIsSafe } from '../../src/core/outlook/what-is-safe'
import { whoCanWin } from '../../src/core/outlook/who-can-win'
import { logAfter, logIndex, term } from '../../src/core/raft/index'
import type { World } from '../../src/core/world/world'
import { boardWorld, drawCloseLogs } from '../../src/playground/outlook/testing/boards'
import { toldRun } from '../../src/runtime/sim/testing/told-run'
import { atMost, exactly, required, rounded, type Result } from './runner'

/** Times both answers on boards, at moments of the timed fuzzer's runs, and for long logs. */
export function* outlook(): Generator<Result> {
  const boards = Array.from({ length: 1000 }, (_, seed) => answer(drawBoard(seed)))
  yield* report('boards with nine logs of up to twenty entries', boards)
  yield required(exactly('boards on which the search gave up', givenUp(boards), 0))
  const moments: Answer[] = []
  for (let seed = 1; seed <= 50; seed++)
    for (const { applied } of toldRun(seed))
      if (applied.world.count % 10 === 0) moments.push(answer(applied.world))
  yield* report('moments of runs with faults', moments)
  yield `The search gave up at ${givenUp(moments)} of these moments.`
  const long = Array.from({ length: 20 }, () => answer(withLongLogs(drawBoard(0))))
  yield* report('times nine logs of 10,000 entries', long)
}

interface Answer {
  readonly ms: number
  readonly hasGivenUp: boolean
}

function answer(world: World): Answer {
  const start = performance.now()
  whoCanWin(world)
  const fates = whatIsSafe(world)
  const ms = performance.now() - start
  return { ms, hasGivenUp: fates.some(({ whyUnknown }) => whyUnknown === 'gaveUp') }
}

function givenUp(answers: readonly Answer[]): number {
  return answers.filter(({ hasGivenUp }) => hasGivenUp).length
}

function report(what: string, answers: readonly Answer[]): Result[] {
  const times = answers.map(({ ms }) => ms).sort((a, b) => a - b)
  const median = rounded(times[times.length >> 1] ?? 0)
  return [
    `${times.length} ${what}: ${median} ms at the median`,
    atMost('the slowest of them', times.at(-1) ?? 0, 100, 'ms'),
  ]
}

/** Logs that need more than one election, after as many shared entries as make the longest twenty. */
function drawBoard(seed: number): World {
  const logs = drawCloseLogs(createDice(seed, 'board'), 9, 20)
  const before = Array<number>(20 - Math.max(...logs.map(({ length }) => length))).fill(1)
  return boardWorld(logs.map((log) => [...before, ...log.map((each) => each + 1)]))
}

/** A board can't be so long, so its servers get their logs afterwards. */
function withLongLogs(world: World): World {
  const slots = Object.values(world.servers).map((slot, row) => {
    const entry = (_: unknown, at: number) =>
      ({ type: 'noop', term: term(1 + Math.floor(at / 500)) }) as const
    const log = logAfter(logIndex(0), term(0), Array.from({ length: 10_000 - row }, entry))
    const server = slot.server && { ...slot.server, raft: { ...slot.server.raft, log } }
    return [slot.id, { ...slot, server }] as const
  })
  return { ...world, servers: Object.fromEntries(slots) }
}
