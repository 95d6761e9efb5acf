import { describe, expect, it } from 'vitest'

import { parseJson } from './json'

const nested = (depth: number) => `${'['.repeat(depth)}${']'.repeat(depth)}`

describe('JSON from outside', () => {
  it.each([
    { text: '{"a":[1,null,"x"]}', why: 'a value' },
    { text: JSON.stringify({ a: '['.repeat(5000) }), why: 'brackets in a string' },
    { text: JSON.stringify({ a: `${'\\'.repeat(3)}"${'{'.repeat(5000)}` }), why: 'after a quote' },
    { text: JSON.stringify(Array(5000).fill([])), why: 'brackets beside each other' },
    { text: nested(100), why: 'as deep as anything is' },
  ])('is read: $why', ({ text }) => expect(parseJson(text)).toEqual(JSON.parse(text)))

  it.each([
    { text: '', why: 'nothing' },
    { text: '{"a":', why: 'it ends too early' },
    { text: `"${'a'.repeat(2000)}`, why: 'a string without an end' },
    { text: nested(10_000_000), why: 'brackets for minutes' },
    { text: '{"a":'.repeat(5000), why: 'objects within each other' },
  ])('is none: $why', ({ text }) => expect(parseJson(text)).toBeUndefined())
})
