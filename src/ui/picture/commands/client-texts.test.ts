import { expect, it } from 'vitest'

import type { ClientResult } from '../../../core/client/client'
import type { Operation } from '../../../core/kv/operation'
import { s2 } from '../../../core/world/testing/sample-log'
import { answerText, requestText } from './client-texts'

const put: Operation = { type: 'put', key: 'x', value: '123' }
const get: Operation = { type: 'get', key: 'x' }
const exists: Operation = { type: 'exists', key: 'x' }
const remove: Operation = { type: 'delete', key: 'x' }

function ok(value: string | null): ClientResult {
  return { type: 'done', reply: { type: 'ok', value }, mode: 'local' }
}

it.each<[string, Operation | null, boolean]>([
  ['session', null, false],
  ['session', null, true],
  ['get x', get, false],
  ['exists x', exists, false],
  ['delete x', remove, false],
  ['put x=123', put, false],
  ['put x=1234', { ...put, value: '1234' }, false],
  ['#4 x=123', put, true],
])('a client’s line names the request "%s"', (request, operation, hasSerial) => {
  expect(requestText(operation, hasSerial ? 4 : null)).toBe(request)
})

it.each<[string, Operation | null, ClientResult]>([
  ['done', put, ok('7')],
  ['done', remove, ok('7')],
  ['done', null, ok('7')],
  ['x=7', get, ok('7')],
  ['x=“Good morning, dear class!”', get, ok('Good morning, dear class!')],
  ['no x', get, ok(null)],
  ['yes', exists, ok('true')],
  ['no', exists, ok('false')],
  ['ask S2', put, { type: 'redirected', leaderId: s2 }],
  ['knew no leader', put, { type: 'redirected', leaderId: null }],
  ['no answer', put, { type: 'unknown' }],
  ['too long', put, { type: 'done', reply: { type: 'tooLong' }, mode: 'local' }],
])('a client’s line says "%s"', (answer, operation, result) => {
  expect(answerText(operation, result)).toBe(answer)
})

it('an answer shows at most 200 characters of a value', () => {
  expect(answerText(get, ok('v'.repeat(200)))).toBe(`x=${'v'.repeat(200)}`)
  expect(answerText(get, ok('v'.repeat(201)))).toBe(`x=${'v'.repeat(199)}…`)
})
