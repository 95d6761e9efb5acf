import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import type { History } from '../history'
import { checkLinearizability } from '../linearizability'
import { anySmallHistory } from '../testing/histories'
import { readHistory } from './read-history'

type Line = readonly [process: number, type: string, f: string, value: unknown]

const edn = (value: unknown): string =>
  Array.isArray(value)
    ? `[${value.map(edn).join(' ')}]`
    : JSON.stringify(value).replace(/^null$/, 'nil')
const map = ([process, type, f, value]: Line) =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${edn(value)}}`
const object = ([process, type, f, value]: Line) => ({ process, type, f, value })
const row = ([process, type, f, value]: Line) => `${process}\t:${type}\t:${f}\t${edn(value)}`
const maps = (...lines: readonly Line[]) => lines.map(map).join('\n')
const verdictOn = (text: string) => checkLinearizability(readHistory(text)).type

const withoutPlaces = ({ operations }: History) =>
  JSON.stringify(operations, (key, value) =>
    key === 'place' || key === 'callLine' ? undefined : value,
  )

const writers: Readonly<Record<string, (lines: readonly Line[]) => string>> = {
  'an EDN vector with comments': (lines) => `; a "{ test\n[${lines.map(map).join(' ; }\r\n')}]`,
  'an EDN list of records': (lines) =>
    `(${lines.map((line) => `#jepsen.history.Op${map(line)}`).join()})`,
  JSON: (lines) => JSON.stringify(lines.map(object), null, 2),
  'JSON lines': (lines) => lines.map((line) => JSON.stringify(object(line))).join('\n'),
  text: (lines) => `:nemesis\t:info\t:start\t"cut {"\n${lines.map(row).join('\r\n')}`,
  'JSON with client for process': (lines) =>
    JSON.stringify(lines.map(object)).replaceAll('"process"', '"client"'),
  'text with times in brackets': (lines) =>
    lines.map((line, i) => `[${i}] ${row(line)}`).join('\n'),
  'a log with times in brackets': (lines) =>
    lines.map((line, i) => `INFO  jepsen.util - [ ${i} ] ${row(line)}`).join('\n'),
  'text with quoted cells': (lines) =>
    lines.map((line) => `"${row(line).replaceAll('"', '""').replaceAll('\t', '"\t"')}"`).join('\n'),
  'a log': (lines) => lines.map((line) => `INFO  jepsen.util - ${row(line)}`).join('\n'),
}

const value = fc.oneof(fc.nat(3), fc.constantFrom('a b', '}', '"', '\\', '; x', 'ü'))
const call = fc.oneof(
  fc.tuple(fc.constant('read'), fc.option(value)),
  fc.tuple(fc.constant('write'), value),
  fc.tuple(fc.constant('cas'), fc.tuple(value, value)),
)
const anyLines = fc
  .tuple(
    fc.boolean(),
    fc.array(fc.tuple(call, fc.constantFrom('ok', 'fail', 'info')), { minLength: 1 }),
  )
  .map(([hasKeys, calls]) =>
    calls.flatMap(([[f, argument], end], i) =>
      ['invoke', end].map((type): Line => [i, type, f, hasKeys ? [i % 2, argument] : argument]),
    ),
  )

describe('a Jepsen history', () => {
  it.each(Object.entries(writers))('is the same as %s', async (_, write) => {
    await fc.assert(
      fc.property(anyLines, (lines) => {
        const history = readHistory(write(lines))
        expect(withoutPlaces(history)).toEqual(withoutPlaces(readHistory(maps(...lines))))
        expect(history.operations).toHaveLength(
          lines.filter(([, type]) => type === 'ok' || type === 'info').length,
        )
      }),
      { seed: 1, numRuns: 40 },
    )
  })

  it('is refused with a line wherever its list is cut off', async () => {
    await fc.assert(
      fc.property(anyLines, fc.nat(), (lines, n) => {
        const text = `[${maps(...lines)}`
        expect(() => readHistory(text.slice(0, 1 + (n % text.length)))).toThrow(/^Line \d+: /)
      }),
      { seed: 1 },
    )
  })

  const writeThenRead = (end: string, read: unknown) =>
    maps(
      [0, 'invoke', 'write', 7],
      [0, end, 'write', 7],
      [1, 'invoke', 'read', null],
      [1, 'ok', 'read', read],
    )

  it.each([
    ['ok', 7, 'linearizable'],
    ['ok', null, 'illegal'],
    ['ok', '7', 'illegal'],
    ['fail', 7, 'illegal'],
    ['fail', null, 'linearizable'],
    ['info', 7, 'linearizable'],
    ['info', null, 'linearizable'],
  ])('with a write of 7 that ends in %s, then a read of %j, is %s', (end, read, verdict) => {
    expect(verdictOn(writeThenRead(end, read))).toBe(verdict)
  })

  it('keeps large integers apart', () => {
    const text = writeThenRead('ok', 8).replaceAll(/[78]/g, '900000000000000000$&')
    expect(verdictOn(text)).toBe('illegal')
  })

  it("begins with empty texts in Porcupine's form", () => {
    const get =
      '{:process 0 :type :invoke :f :get :key "k"} {:process 0 :type :ok :f :get :key "k" :value'
    expect([`${get} ""}`, `${get} "a"}`].map(verdictOn)).toEqual(['linearizable', 'illegal'])
  })

  it.each([
    [map([1, 'invoke', 'txn', [['r', 1, null]]]), 'another workload'],
    [map([1, 'invoke', 'enqueue', 1]), 'another workload'],
    [map([0, 'ok', 'read', [1, 2, 3]]), 'another workload'],
    [map([1, 'ok', 'read', 1]), 'returns without a call'],
    [map([0, 'invoke', 'read', null]), 'calls again before its call in line 1'],
    [map([0, 'ok', 'write', 1]), 'not the operation'],
    [map([0, 'done', 'read', 1]), 'invoke, ok, fail or info'],
    [map([1, 'invoke', 'cas', 1]), '[old new]'],
    ['{:process 0 :type :ok :f :read}', 'returns no value'],
    ['{:process 0 :type :ok :f :read :value}', 'a key has no value'],
    ['{:process 0 :type :ok :f :read :value [1}]', "don't match"],
    [`{:process 0, :type :o\n${map([1, 'invoke', 'read', null])}`, 'not closed'],
    ['pe :ok, :f :read}', 'in braces was expected'],
    [`{:value ${'['.repeat(210)}`, 'nested more than 200'],
  ])('with the second line %s is refused: %s', (second, reason) => {
    const read = () => readHistory(`${map([0, 'invoke', 'read', null])}\n${second}`)
    expect(read).toThrow(/^Line 2: /)
    expect(read).toThrow(reason)
  })

  it.each([
    ['0;:invoke;:read;nil', 'Separate them by tabs'],
    ['My run\n0 :invoke :read nil', 'Correct the line or remove it'],
  ])('in the text %j is refused with the cause', (text, advice) => {
    expect(() => readHistory(text)).toThrow(advice)
  })

  it('in text is refused with half a line', () => {
    expect(() => readHistory('0\t:invoke\t:read\tnil\n0\t:ok\t:re')).toThrow(/^Line 2: /)
  })
})

describe('a history in our own format', () => {
  it.each([
    ['small numbers', ''],
    ['nanoseconds', '17900000000000000'],
    ['fractions of seconds', '1790000000.0000000'],
  ])('keeps its verdict with times in %s', async (_, prefix) => {
    await fc.assert(
      fc.property(anySmallHistory, (history) => {
        const text = JSON.stringify(history.operations).replaceAll(
          /(?<=[Aa]t":)\d+/g,
          (at) => `${prefix}${10 + Number(at)}`,
        )
        expect(verdictOn(text)).toBe(checkLinearizability(history).type)
      }),
      { seed: 1, numRuns: 200 },
    )
  })

  it('is malformed if an answer is a nanosecond before its request', () => {
    const asked =
      '"client":"a","operation":{"type":"get","key":"x"},"invokedAt":1790000000000000001'
    const response = '{"at":1790000000000000000,"seen":{"type":"kind","kind":"ok"}}'
    expect(() => readHistory(`[{${asked},"response":${response}}]`)).toThrow('before its request')
  })
})
