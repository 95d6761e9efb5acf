import { expect, it } from 'vitest'

import type { ServerState } from '../../src/playground/api/snapshot'
import { checkExactlyOnce } from './exactly-once'
import type { Asked } from './running-load'

const swap = (number: number, replaced: string | null): Asked => ({
  number,
  kind: 'cas',
  isAcknowledged: true,
  replaced,
})
const check = (asked: readonly Asked[], values: object) => () =>
  checkExactlyOnce(asked, [{ id: 'S1', values } as ServerState], '')

it('finds a swap that was lost', () => {
  const chain = [swap(0, null), swap(1, 'value-0')]
  expect(check(chain, { register: 'value-1' })).not.toThrow()
  expect(check(chain, { register: 'value-0' })).toThrow('Lost commands: 1.')
  expect(check([swap(0, null), swap(1, null)], { register: 'value-1' })).toThrow(
    'Lost commands: 0.',
  )
})

it('takes no answered read for an acknowledged write', () => {
  const read: Asked = { number: 0, kind: 'get', isAcknowledged: true }
  expect(check([read], {})).not.toThrow()
  expect(check([read, { number: 1, kind: 'put', isAcknowledged: false }], {})).toThrow(
    'shows nothing',
  )
})
