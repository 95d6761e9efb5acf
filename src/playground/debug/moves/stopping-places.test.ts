import { expect, it } from 'vitest'

import { describeStep } from '../../../core/explain/sentences'
import { serverId } from '../../../core/raft/index'
import { linkedRun } from '../../testing/linked-run'
import type { BranchTree } from '../branches/branch-tree'
import { mainOf, stoppingPlaceAfter, stoppingPlaceBefore } from './stopping-places'

it('passes over plain disk writes and new link rules in a run of real servers', async () => {
  const { steps } = await linkedRun('partition-demo')
  const isBookkeeping = (sentence: string) =>
    /has write \d+ on its disk|rules of version/u.test(sentence)
  const told = steps.map((_, i) => mainOf(steps.slice(Math.max(0, i - 32), i + 1)) ?? expect.fail())
  expect(steps.map(describeStep).filter(isBookkeeping).length).toBeGreaterThan(20)
  // A write that ends in one batch with a message is part of that event.
  const alone = told.filter(({ applied }) => applied.taken.length === 0)
  expect(alone.map(describeStep).filter(isBookkeeping)).toEqual([])
})

it('passes over pauses and changes of speed with their hashes, in both directions', async () => {
  const recorded = (await linkedRun('mixed-faults')).steps
  const hash = { type: 'hash', server: serverId('S1'), incarnation: 1, n: 1, hash: 0 } as const
  const steps = recorded
    .flatMap((step) => (step.record.type === 'speed' ? [step, { ...step, record: hash }] : [step]))
    .map((step, i) => ({ ...step, event: i + 1 }))
  const tree = {
    branch: () => ({ earliest: 0, length: steps.length }),
    events: async (_: string, first: number, last: number) => steps.slice(first - 1, last),
  } as unknown as BranchTree
  const changes = steps.slice(0, -2).filter(({ record }) => record.type === 'speed')
  expect(changes.length).toBeGreaterThan(2)
  for (const { event } of changes) {
    expect(await stoppingPlaceAfter(tree, 'main', event - 1)).toBeGreaterThan(event + 1)
    expect(await stoppingPlaceBefore(tree, 'main', event + 2)).toBeLessThan(event)
  }
})
