import { afterEach, describe, expect, it, vi } from 'vitest'

import { pieceLength, partsOf } from './run-file'
import { finish } from './shared-run'

const record = { type: 'step', text: '],"records":[{"\\', inputs: [{ list: [1, 2] }, {}] }
const records = Array.from({ length: 10_000 }, (_, n) => ({ ...record, n }))
const besideRecords = records.slice(0, 5000)
const head = { kind: 'run', header: { records: [1, 2] }, breakpoints: [[]] }
const layouts = {
  'on one line': JSON.stringify({ ...head, records, besideRecords }),
  'with its records first': JSON.stringify({ besideRecords, records, ...head }),
  'laid out anew': JSON.stringify({ ...head, records, besideRecords }, null, 2),
}

afterEach(() => void vi.restoreAllMocks())

describe('a large file that this page did not lay out', () => {
  it.each(Object.entries(layouts))('%s is parsed in small pieces', (_, text) => {
    const parse = vi.spyOn(JSON, 'parse')
    const parts = finish(partsOf(text))
    const lengths = parse.mock.calls.map(([piece]) => piece.length)
    expect(parts).toMatchObject({ records, beside: besideRecords })
    expect(parts?.head).toEqual({ ...head, records, besideRecords })
    expect(Math.max(...lengths)).toBeLessThan(pieceLength + 1000)
  })

  const text = layouts['on one line']
  const middle = text.indexOf('{"type"', text.length / 2)
  it.each([
    { why: 'is cut off', damaged: text.slice(0, -1000) },
    { why: 'lacks its last bracket', damaged: text.slice(0, -1) },
    { why: 'has something behind its end', damaged: `${text}]` },
    { why: 'has two commas', damaged: `${text.slice(0, middle)},${text.slice(middle)}` },
    { why: 'has a comma behind the last record', damaged: text.replace(/\]\}$/, ',]}') },
    { why: 'lacks a comma', damaged: text.slice(0, middle - 1) + text.slice(middle) },
    { why: 'closes a list as an object', damaged: text.replace(/\]\}$/, '}}') },
  ])('is no JSON where it $why', ({ damaged }) => expect(finish(partsOf(damaged))).toBeNull())

  it.each([
    '{"records":[]}',
    '{"records":[,1]}',
    '{"records":[1],"records":[2]}',
    '[[1]]',
    '{"records":{}}',
  ])('is read as JSON.parse does: %s', (short) => {
    let expected: unknown = null
    try {
      expected = { head: JSON.parse(short) }
    } catch {
      // Not JSON.
    }
    const parts = finish(partsOf(short))
    expect(parts === null ? null : { head: parts.head }).toEqual(expected)
  })
})
