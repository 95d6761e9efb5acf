import { expect, it } from 'vitest'

import type { RecordedStep } from '../../../core/world/recorded-step'
import { lastRequestOf } from './client-requests'

/** Steps that have only the fields that requests are read from. */
function shownAfter(...steps: readonly (readonly [record: object, applied?: object])[]) {
  const recent = steps.map(
    ([record, applied = { sent: [] }], i) =>
      ({ record, applied: { world: { servers: {} }, ...applied }, event: i + 1 }) as RecordedStep,
  )
  return { recent }
}

function read(from: string) {
  const request = { type: 'ClientRead', from, to: 'S1', serial: 2, key: 'x' }
  const inputs = [{ type: 'tick' }, { type: 'ask', ask: { type: 'request', request } }]
  return [{ type: 'step', inputs }] as const
}

function answer(outcome: object, fields: object = {}) {
  const message = { type: 'ClientResponse', from: 'S1', to: 'A', serial: 2, outcome, ...fields }
  return [{ type: 'step', inputs: [] }, { sent: [{ message }] }] as const
}

const crash = (server: string) => [{ type: 'crash', server }] as const
const expired = { type: 'expired' }

it.each([
  ['its answer', [answer(expired)], expired, 2],
  [
    'a redirect',
    [answer({ type: 'redirect', leaderId: 'S2' })],
    { type: 'redirected', leaderId: 'S2' },
    2,
  ],
  ['an answer from another server', [answer(expired, { from: 'S2' })], null, 1],
  ['an answer to an older request', [answer(expired, { serial: 1 })], null, 1],
  ['a crash of its server', [crash('S1')], { type: 'unknown' }, 2],
  ['a crash of another server', [crash('S2')], null, 1],
  ['its answer, a second one and a crash', [answer(expired), answer({}), crash('S1')], expired, 2],
])('a request after %s', (_, steps, result, event) => {
  expect(lastRequestOf(shownAfter(read('A'), ...steps), 'A')).toEqual({
    serial: 2,
    operation: { type: 'get', key: 'x' },
    server: 'S1',
    entry: null,
    result,
    event,
  })
})

it('remembers the eight clients that asked last', () => {
  const names = ['A', 'B', 'C', 'D', 'E', 'F', 'G', 'H', 'I']
  const shown = shownAfter(...[...names, 'A'].map(read))
  expect(names.filter((name) => lastRequestOf(shown, name) !== null).join('')).toBe('ACDEFGHI')
})
