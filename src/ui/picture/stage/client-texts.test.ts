import { expect, it } from 'vitest'

import type { ClientResult } from '../../../core/client/client'
import type { Operation } from '../../../core/kv/operation'
import { s1, s2 } from '../../../core/world/testing/sample-log'
import type { LastRequest } from './client-requests'
import { clientTexts } from './client-texts'

const put: Operation = { type: 'put', key: 'x', value: '123' }
const get: Operation = { type: 'get', key: 'x' }
const exists: Operation = { type: 'exists', key: 'x' }
const remove: Operation = { type: 'delete', key: 'x' }
const waiting: LastRequest = { serial: 4, operation: put, server: s1, result: null, event: 9 }

function ok(value: string | null): ClientResult {
  return { type: 'done', reply: { type: 'ok', value }, mode: 'local' }
}

it.each<[string, Operation | null, boolean]>([
  ['register', null, false],
  ['register', null, true],
  ['get x', get, false],
  ['exists x', exists, false],
  ['delete x', remove, false],
  ['put x=123', put, false],
  ['x=1234', { ...put, value: '1234' }, false],
  ['#4 x=123', put, true],
])('a client’s card names the request "%s"', (request, operation, hasSerial) => {
  expect(clientTexts({ ...waiting, operation }, hasSerial).request).toBe(request)
})

it.each<[string, string, Partial<LastRequest>]>([
  ['waits for S1', 'waiting', {}],
  ['waits', 'waiting', { server: null }],
  ['S1: done', 'done', { result: ok('7') }],
  ['S1: done', 'done', { operation: remove, result: ok('7') }],
  ['S1: done', 'done', { operation: null, result: ok('7') }],
  ['S1: x=7', 'done', { operation: get, result: ok('7') }],
  ['S1: no x', 'done', { operation: get, result: ok(null) }],
  ['S1: yes', 'done', { operation: exists, result: ok('true') }],
  ['S1: no', 'done', { operation: exists, result: ok('false') }],
  ['S1: ask S2', 'failed', { result: { type: 'redirected', leaderId: s2 } }],
  ['S1: not leader', 'failed', { result: { type: 'redirected', leaderId: null } }],
  ['no answer', 'failed', { server: null, result: { type: 'unknown' } }],
  [
    'S1: too long',
    'failed',
    { result: { type: 'done', reply: { type: 'tooLong' }, mode: 'local' } },
  ],
])('a client’s card says "%s" in the state %s', (answer, state, last) => {
  expect(clientTexts({ ...waiting, ...last })).toMatchObject({ answer, state })
})
