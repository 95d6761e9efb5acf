import { expect, it } from 'vitest'

import { describeStep } from '../../../core/explain/sentences'
import { linkedRun } from '../../testing/linked-run'
import { mainOf } from './stopping-places'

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
