import { describe, expect, it } from 'vitest'

import { createCheckedFold } from '../../../core/invariants/checked-fold'
import type { Rules } from '../../../core/raft/index'
import { newWorld } from '../../../core/world/new-world'
import { newCoverage, unseen } from '../coverage'
import { drawPlan } from '../draw-plan'
import { runPlan } from '../run-plan'
import { headerOf } from '../simulation'
import { watchInto } from '../watch'
import { drawWorld } from './draw-world'
import { recordingOf } from './recording'
import { runClockless, type ClocklessRun } from './run'
import { shrinkClockless } from './shrink'

const runSeed = (seed: number, change: Partial<Rules> = {}) =>
  runClockless(drawWorld(seed, change), { seed })

function firstFailure(rule: keyof Rules, what: string): ClocklessRun {
  for (let seed = 1; seed <= 300; seed++) {
    const run = runSeed(seed, { [rule]: false })
    if (run.finding?.what === what) return run
  }
  throw new Error(`No seed breaks ${what}.`)
}

function expectReplayable(run: ClocklessRun): void {
  const fold = createCheckedFold(run.first)
  for (const record of recordingOf(run)) fold.add(record)
  expect(fold.divergence()).toBeNull()
  expect(fold.hashesCompared()).toBe(Object.keys(run.first.servers).length)
}

describe('with all rules on', () => {
  it('60 seeds pass, and reach the rare cases', () => {
    const coverage = newCoverage()
    for (let seed = 1; seed <= 60; seed++) {
      const { finding } = runClockless(drawWorld(seed), { seed, watch: watchInto(coverage) })
      expect(finding, `seed ${seed}`).toBeNull()
    }
    const wanted = [
      'entryOverwritten',
      'snapshotSentInPieces',
      'transferDone',
      'jointLeft',
      'learnerPromoted',
      'configurationRolledBack',
      'readForwarded',
      'leaseRead',
      'sessionEvicted',
      'writeLost',
      'writeLandedUnseen',
    ] as const
    for (const point of wanted) expect(unseen(coverage)).not.toContain(point)
  })

  it.each([1, 2, 3, 4])('seed %i repeats from its moves and from its recording', (seed) => {
    const run = runSeed(seed)
    const moves = structuredClone(run.moves)
    expect(runClockless(run.first, { moves }).last).toEqual(run.last)
    expectReplayable(run)
  })

  it.each([1, 2, 3])('it continues from any moment of timed seed %i', (seed) => {
    const plan = drawPlan(seed)
    // The schedule draws lease reads, which assume equal clock rates.
    const actions = plan.actions.filter(({ action }) => action.type !== 'skew')
    const { records } = runPlan({ ...plan, actions }, newCoverage())
    const fold = createCheckedFold(newWorld(headerOf(plan)), { checkers: [] })
    for (const [i, record] of records.entries()) {
      fold.add(record)
      if (i % Math.ceil(records.length / 6) !== 1) continue
      // A worker gets its world as a structured clone.
      const run = runClockless(structuredClone(fold.world()), { seed: i, length: 100 })
      expect(run.finding).toBeNull()
      expectReplayable(run)
    }
  })
})

describe('with a rule off', () => {
  it.each<[keyof Rules, string, RegExp]>([
    ['echoOnlyWithinTerm', 'Local Invariant', /ackedRound ≤ round/],
    ['ignoreStaleRefusals', 'Local Invariant', /matchIndex < nextIndex/],
    ['readAfterOwnTermCommit', 'Read Index', /was committed before it began/],
    ['readWhenApplied', 'Linearizability', /No order/],
    ['executeOnce', 'Exactly Once', /was executed at/],
    ['countOwnCopyWhenDurable', 'Durability', /on disk/],
    ['equalLogIsUpToDate', 'Liveness', /could win/],
    ['stepDownWhenRemoved', 'Agreement', /was removed/],
  ])('%s breaks %s', (rule, what, detail) => {
    expect(firstFailure(rule, what).finding?.detail).toMatch(detail)
  })

  it('a double vote shrinks to a few moves', () => {
    const failing = firstFailure('oneVotePerTerm', 'Terms and Votes')
    const shrunk = shrinkClockless(failing)
    expect(shrunk.finding?.what).toBe('Terms and Votes')
    expect(shrunk.moves.length).toBeLessThan(Math.min(15, failing.moves.length))
  })
})
