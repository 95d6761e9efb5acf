import { expect, it } from 'vitest'

import { replicated } from '../testing/trace-builder'

/** b says yes to entries 3 and 4, and then stands with only entry 3. */
function verdictAfter(fields: object, mapping = {}) {
  const t = replicated({ complete: true, mapping })
  t.accept(t.append('a', 'b', 1, [2, 1], [1, 1]), fields)
  t.stand('b', 'c', 2, [3, 1])
  return t.verdict()
}

it.each([
  ['upto', 3, 'matchIndex'],
  ['next_index', 4, 'nextIndex'],
])('asks for a mapping if %s may acknowledge only a part of a request', (field, value, meaning) => {
  const reply = { [field]: value }
  expect(verdictAfter(reply)).toMatchObject({
    result: 'cannot be judged',
    draftMapping: { [meaning]: `<${field}>` },
  })
  expect(verdictAfter(reply, { [meaning]: field }).result).toBe('nothing forbidden')
  expect(verdictAfter(reply, { matchIndex: null }).finding?.rule).toBe('forgets-entries')
})

it.each([{ upto: 4 }, { next_index: 5 }, { commit_index: 3 }])(
  '%j excuses no lost entry',
  (reply) => {
    expect(verdictAfter(reply).finding?.rule).toBe('forgets-entries')
  },
)
