import { expect, it } from 'vitest'

import { played } from '../../../../deck/testing/played'
import { usualSpec } from '../../../parts/picture-context'
import type { Scene } from '../../scene/scene'
import { decidingMessages } from './deciding-messages'

it('of a batch, the message with the later term is the one that has deposed a leader', async () => {
  const { steps } = await played(`cluster S1 S2 S3 S4 S5
timeout S1
settle
hb S1
deliver AE
deliver AER S5>S1
part S1|S2,S3,S4,S5
timeout S2
settle
heal
hb S1
deliver AE
deliver AER S4>S1`)
  const last = steps.findLast(({ applied }) => applied.taken.length > 0)!
  const oldReply = steps
    .flatMap(({ applied }) => applied.taken)
    .findLast(({ from, to }) => from === 'S5' && to === 'S1')!
  const batch = { ...last, applied: { ...last.applied, taken: [oldReply, ...last.applied.taken] } }
  const state = { world: last.applied.world, lately: [batch] } as unknown as Scene
  const messages = decidingMessages({ from: 1, before: null, isAtMoment: true }, usualSpec)(state)
  expect(messages).toMatchObject([{ from: 'S4', to: 'S1', term: 2, isReply: true }])
})
