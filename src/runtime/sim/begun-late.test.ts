import { expect, it } from 'vitest'

import { allCheckers } from '../../core/invariants/all-checkers'
import type { FoldedRecord } from '../../core/invariants/checker'
import { newWorld } from '../../core/world/new-world'
import type { World } from '../../core/world/world'
import { drawPlan } from './draw-plan'
import { perform, type ActionContext } from './perform'
import { createSimulation, headerOf } from './simulation'

/** In these runs, members change, votes are lost with their writes, or servers learn late what is committed. */
const seeds = [1, 2, 3, 34, 65, 88, 137, 158, 187, 194, 266, 304]
/** The number of events at which a recording begins, for each seed. */
const beginnings = 8

/**
 * A recording can begin in the middle of a cluster's life. After a reload, only the disks show what happened
 * before. A fork or an opened link begins with a world in which anything may be in progress.
 */
it.each(seeds)('seed %i breaks no invariant, whenever the recording begins', (seed) => {
  const { records, reloadedAt } = storyWithReload(seed)
  const plain = newWorld(headerOf(drawPlan(seed)))
  expect(findings(plain, records.slice(reloadedAt))).toEqual([])
  for (let i = 0; i < beginnings; i++) {
    const at = Math.floor((records.length * i) / beginnings)
    const first = records[at]?.applied.world ?? plain
    expect(findings(first, records.slice(at + 1)), `from event ${at + 1} on`).toEqual([])
  }
})

/** Everything that the checkers report for a recording that begins with this world. */
function findings(first: World, records: readonly FoldedRecord[]): readonly string[] {
  const checkers = allCheckers(first)
  return records.flatMap((folded) =>
    checkers.flatMap((checker) => {
      const violation = checker(folded)
      const { count } = folded.applied.world
      return violation === null ? [] : [`${count}: ${violation.invariant}. ${violation.detail}`]
    }),
  )
}

/** The run of a seed, in which all servers crash and restart at the same time halfway through. */
function storyWithReload(seed: number) {
  const plan = drawPlan(seed)
  const records: FoldedRecord[] = []
  const simulation = createSimulation({ ...plan, watch: (folded) => records.push(folded) })
  const context: ActionContext = {
    simulation,
    retired: new Set(),
    isOver: () => false,
    onSettled: () => undefined,
  }
  const half = Math.floor(plan.actions.length / 2)
  let reloadedAt = 0
  let nowMs = 0
  plan.actions.forEach(({ atMs, action }, i) => {
    simulation.run(atMs - nowMs)
    nowMs = atMs
    if (i === half) {
      const all = [...plan.servers, ...plan.spares]
      for (const id of all) simulation.crash(id, 'idle')
      reloadedAt = records.length
      for (const id of all) if (!context.retired.has(id)) simulation.restart(id)
    }
    perform(context, action)
  })
  simulation.run(plan.faultsMs - nowMs)
  expect(simulation.finding()).toBeNull()
  return { records, reloadedAt }
}
