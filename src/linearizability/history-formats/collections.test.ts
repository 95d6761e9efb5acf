import { expect, it } from 'vitest'

import { checkLinearizability } from '../linearizability'
import { readHistory } from './read-history'

const verdictOn = (text: string, initial?: string) =>
  checkLinearizability(readHistory(text, { initial })).type
const read = (value: string, asked = 'nil') => `1 :invoke :read ${asked}\n1 :ok :read ${value}\n`
const write = (value: string) => `0 :invoke :write ${value}\n0 :ok :write ${value}\n`

it.each([
  ['{:a 1 :b [2]}', '{:b (2), :a 1}', 'linearizable'],
  ['{:a 1}', '{:a "1"}', 'illegal'],
  ['[{1 :x}]', '[{2 :x}]', 'illegal'],
  ['[{:a 1}]', '[{"a" 1}]', 'illegal'],
  ['[1 2]', '[1 2]', 'linearizable'],
  ['[1 2 3]', '[3 2 1]', 'illegal'],
])('a write of %s, then a read of %s, is %s', (written, seen, verdict) => {
  expect(verdictOn(write(written) + read(seen))).toBe(verdict)
  expect(verdictOn(write(`[7 ${written}]`) + read(`[7 ${seen}]`, '[7 nil]'))).toBe(verdict)
})

it('finds a stale read among values of several forms', () => {
  expect(verdictOn(write('{:a 1}') + write('{:b 1}') + read('{:a 1}'))).toBe('illegal')
  expect(verdictOn(write('{:b 1}') + read('{:a 0}'), '{:a 0}')).toBe('illegal')
})

it('takes a map as the first value', () => {
  expect(verdictOn(read('{:a 0}'), '{:a 0}')).toBe('linearizable')
})

it.each([
  [write('1') + write('2') + read('[1 2]'), 'another workload'],
  [write('{:x 1}') + write('{:y 2}') + read('{:x 1 :y 2}'), 'another workload'],
  [write('{:k 1 :v 1}') + read('{:k 2 :v nil}', '{:k 2}'), 'another workload'],
  [write('{:x 1 :y 1}') + write('{:x 2}') + read('{:x 2 :y 1}'), 'another workload'],
  [write('[1]') + write('[2]') + read('[1 2]'), 'another workload'],
  [write('[#{1}]') + read('[#{2}]'), 'another workload'],
  [write('[1 5]') + write('[2 6]') + read('[1 5]'), '[key value]'],
])('does not take %j for one register', (text, problem) => {
  expect(() => readHistory(text)).toThrow(problem)
})
