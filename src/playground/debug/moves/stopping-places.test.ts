import { expect, it } from 'vitest'

import { describeStep } from '../../../core/explain/sentences'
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

it('passes over pauses and changes of speed, in both directions', async () => {
  const { steps } = await linkedRun('mixed-faults')
  const tree = {
    branch: () => ({ earliest: 0, length: steps.length }),
    events: async (_: string, first: number, last: number) => steps.slice(first - 1, last),
  } as unknown as BranchTree
  const changes = steps.slice(0, -1).filter(({ record }) => record.type === 'speed')
  expect(changes.length).toBeGreaterThan(2)
  for (const { event } of changes) {
    expect(await stoppingPlaceAfter(tree, 'main', event - 1)).toBeGreaterThan(event)
    expect(await stoppingPlaceBefore(tree, 'main', event + 1)).toBeLessThan(event)
  }
})
