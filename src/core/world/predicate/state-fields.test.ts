import { expect, it } from 'vitest'

import { parsePredicate } from './predicate-parse'

it.each([
  ['S1.termAt.2 == 1', '"argument":"2"'],
  ['S1.termAt[2] == 1', '"argument":"2"'],
  ['S1.termAt == 1', 'needs an index'],
  ['S1.termAt.S2 == 1', 'an index is expected'],
  ['S1.termAt.1.5 == 1', 'an index is expected'],
])('a field that takes an index: %s gives %s', (text, part) => {
  expect(JSON.stringify(parsePredicate(text))).toContain(part)
})

it.each([
  ['not Violated(electionsafety)', ['ElectionSafety'], '"property":"ElectionSafety"'],
  ['violated(Election)', ['ElectionSafety'], 'Column 10: “Election” is not one of ElectionSafety.'],
  ['violated', ['ElectionSafety'], '“(” is expected'],
  ['violated(ElectionSafety)', [], 'there is no “violated”'],
])('%s with the properties %j gives %s', (text, properties, part) => {
  expect(JSON.stringify(parsePredicate(text, properties))).toContain(part)
})
