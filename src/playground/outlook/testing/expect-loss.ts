import { expect } from 'vitest'

import { createCheckedFold } from '../../../core/invariants/checked-fold'
import type { EntryFate } from '../../../core/outlook/what-is-safe'
import { entryAt, isMember, logIndex, term, termAt, type Position } from '../../../core/raft/index'
import { currentTermOf, leadersOf, logOf, placedOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { recordLoss } from '../../../runtime/sim/loss/record-loss'

/** Folds the run that loses an entry as a branch does. At its end, another entry is committed, and no member has this one. */
export function expectLoss(first: World, fate: EntryFate, where: string): void {
  const entry: Position = { index: logIndex(fate.index), term: term(fate.term) }
  const what = `${fate.index}:${fate.term} in ${where}`
  const fold = createCheckedFold(first)
  let world = first
  for (const record of recordLoss(first, entry) ?? []) {
    const { applied } = fold.add(record)
    expect(applied.divergence, what).toBeNull()
    world = applied.world
  }
  // Only after a damaged disk can a committed entry be lost, and that breaks invariants.
  const isDamaged = Object.values(first.servers).some(({ fault }) => fault !== null)
  if (!isDamaged) expect(fold.violations(), what).toEqual([])
  const leader = leadersOf(world)[0]
  const isTermForgotten = highestTerm(world) < entry.term
  if (!isTermForgotten) {
    const { log, commitIndex, currentTerm } = leader?.server?.raft ?? expect.fail(what)
    expect(termAt(log, commitIndex), what).toBe(currentTerm)
  }
  const holders = Object.values(world.servers)
    .filter(({ id }) => leader === undefined || isMember(placedOf(leader).configuration, id))
    .filter((slot) => entryAt(logOf(slot), entry.index)?.term === entry.term)
  expect(
    holders.map(({ id }) => id),
    what,
  ).toEqual([])
}

export function highestTerm({ servers }: World): number {
  return Math.max(...Object.values(servers).map(currentTermOf))
}
