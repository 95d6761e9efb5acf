import { expect, it } from 'vitest'

import { createDice, type Dice } from '../../core/lib/dice'
import { searchSeeds } from '../../core/lib/testing/search-size'
import { whatIsSafe, type EntryFate } from '../../core/outlook/what-is-safe'
import { logIndex, termAt } from '../../core/raft/index'
import { apply } from '../../core/world/apply'
import { leadersOf, logOf } from '../../core/world/queries'
import type { World } from '../../core/world/world'
import { boardOfLogs } from '../../runtime/board/board'
import { checkBoard } from '../../runtime/board/check-board'
import { drawWorld } from '../../runtime/sim/clockless/draw-world'
import { recordingOf } from '../../runtime/sim/clockless/recording'
import { runClockless } from '../../runtime/sim/clockless/run'
import { boardWorld, drawCloseLogs, drawLogs, type Logs } from './testing/boards'
import { losableByBruteForce } from './testing/brute-force'
import { expectLoss, highestTerm } from './testing/expect-loss'

const nameOf = ({ index, term }: EntryFate) => `${index}:${term}`
const withFate = (world: World, wanted: EntryFate['fate']) =>
  whatIsSafe(world).filter(({ fate }) => fate === wanted)

function drawEither(dice: Dice, servers: number, maxLength: number): Logs {
  const draw = servers > 2 && dice.chance(70) ? drawCloseLogs : drawLogs
  return draw(dice, servers, maxLength)
}

/** Any rising terms that `checkBoard` accepts. */
function drawAccepted(dice: Dice): Logs {
  const drawLog = () =>
    Array.from({ length: dice.integer(0, 3) }, () => dice.integer(1, 4)).toSorted((a, b) => a - b)
  const servers = dice.integer(3, 5)
  for (;;) {
    const logs = Array.from({ length: servers }, drawLog)
    if (checkBoard(boardOfLogs(logs)) === null) return logs
  }
}

/** One to nine servers, some of them crashed, with any combination of options. */
function drawBoard(seed: number): World {
  const dice = createDice(seed, 'board')
  const logs = drawEither(dice, dice.integer(1, 9), 6)
  const down = logs.flatMap((_, row) => (dice.chance(20) ? [row] : []))
  return boardWorld(logs, down, drawWorld(seed))
}

/** Every world of a fuzzer's run, with its messages in flight. */
function fuzzedMoments(seed: number): readonly World[] {
  const first = seed % 2 === 0 ? drawWorld(seed) : drawBoard(seed)
  const run = runClockless(first, { seed, length: 150 })
  let world = first
  return recordingOf(run).map((record) => (world = apply(world, record).world))
}

/** Whether a leader of the highest term so far lacks the entry. Compacted entries count as there. */
function isLost(world: World, { index, term }: EntryFate, sinceTerm: number): boolean {
  return leadersOf(world).some((slot) => {
    const log = logOf(slot)
    const isLater = (slot.server?.raft.currentTerm ?? 0) > sinceTerm
    return isLater && index >= log.baseIndex && termAt(log, logIndex(index)) !== term
  })
}

it('agrees with a brute force on small boards', () => {
  for (const seed of searchSeeds({ usual: 60, nightly: 5000 })) {
    const dice = createDice(seed, 'small')
    const servers = dice.pick([1, 2, 3, 3, 4, 4, 5, 5, 5])
    const logs = drawEither(dice, servers, 3)
    const losable = losableByBruteForce(logs, servers < 5 ? 2 : 1)
    const fates = whatIsSafe(boardWorld(logs))
    const expected = fates.map((each) => (losable.has(nameOf(each)) ? 'canBeLost' : 'safe'))
    expect(
      fates.map(({ fate }) => fate),
      logs.join(';'),
    ).toEqual(expected)
  }
})

it('is exact for accepted boards that no run leads to, as when a term begins at two places', () => {
  for (const seed of searchSeeds({ usual: 60, nightly: 5000 })) {
    const logs = drawAccepted(createDice(seed, 'unreachable'))
    const world = boardWorld(logs)
    const losable = losableByBruteForce(logs, logs.length < 5 ? 2 : 1)
    const expected = whatIsSafe(world).map((each) =>
      losable.has(nameOf(each)) ? 'canBeLost' : 'safe',
    )
    expect(
      whatIsSafe(world).map(({ fate }) => fate),
      logs.join(';'),
    ).toEqual(expected)
    for (const fate of withFate(world, 'canBeLost')) expectLoss(world, fate, logs.join(';'))
  }
})

it('has an answer for each entry of a board, and a run for each loss', () => {
  for (const seed of searchSeeds({ usual: 150, nightly: 5000 })) {
    const world = drawBoard(seed)
    expect(withFate(world, 'unknown'), `board ${seed}`).toEqual([])
    // The first is the hardest to lose.
    const losable = withFate(world, 'canBeLost')
    for (const fate of new Set([...losable.slice(0, 2), ...losable.slice(-1)]))
      expectLoss(world, fate, `board ${seed}`)
  }
})

it('calls no entry safe that the fuzzer then loses, and calls each committed entry safe', () => {
  for (const seed of searchSeeds({ usual: 40, nightly: 3000 })) {
    const promised = new Map<string, { fate: EntryFate; sinceTerm: number }>()
    for (const world of fuzzedMoments(seed)) {
      const where = `event ${world.count} of seed ${seed}`
      const broken = whatIsSafe(world).filter((each) => {
        const isCommitted =
          each.index === world.committed.index && each.term === world.committed.term
        return isCommitted
          ? each.fate !== 'safe'
          : each.fate === 'canBeLost' && promised.has(nameOf(each))
      })
      for (const fate of withFate(world, 'safe'))
        if (!promised.has(nameOf(fate)))
          promised.set(nameOf(fate), { fate, sinceTerm: highestTerm(world) })
      for (const { fate, sinceTerm } of promised.values())
        if (isLost(world, fate, sinceTerm)) broken.push(fate)
      if (broken.length > 0) expect(broken, where).toEqual([])
    }
  }
})

it('has a run for each loss at moments of the fuzzer’s runs', () => {
  for (const seed of searchSeeds({ usual: 40, nightly: 3000 }))
    for (const world of fuzzedMoments(seed).filter(({ count }) => count % 23 === 0))
      for (const fate of withFate(world, 'canBeLost').slice(0, 1))
        expectLoss(world, fate, `event ${world.count} of seed ${seed}`)
})
