import { expect, it } from 'vitest'

import { quoted, shortOperation } from './words'

it.each([
  ['hi', 'hi'],
  ['hi there', '“hi there”'],
  ['', '“”'],
  ['a b  c', '“a b␣␣c”'],
  // Its only space is in the part that is cut off.
  [`${'a'.repeat(30)} b`, `${'a'.repeat(23)}…`],
])('the text %j is quoted as %s', (text, said) => {
  expect(quoted(text)).toBe(said)
})

it('a short append has no ellipsis, which would look like a text that is cut', () => {
  expect(shortOperation({ type: 'append', key: 'my x', value: 'a  b' })).toBe("“my x”+'a␣␣b'")
})

it('a short command quotes its texts, so that a sentence shows where they end', () => {
  expect(shortOperation({ type: 'put', key: 'x', value: 'hi there' })).toBe('x=“hi there”')
})
