import { expect, it } from 'vitest'

import { linkedRun } from '../../../playground/testing/linked-run'
import { rowsInDetail } from './story-rows'

it('names the step of a substep that other rows separate from it', async () => {
  const { story } = await linkedRun('timeout-by-hand')
  const apart = rowsInDetail(story).flatMap(({ step, owner }) =>
    owner ? [[step.event, owner.title]] : [],
  )
  expect(apart).toEqual([
    [152, 'put x=5 goes to S4'],
    [155, 'put x=5 is committed'],
    [166, expect.stringContaining('S1 catches up')],
  ])
})
