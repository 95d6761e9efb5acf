import * as fc from 'fast-check'
import { expect, it } from 'vitest'

import { readHistory } from './history-formats/read-history'
import { describeCalls, explainHistory, headlineOf, sentenceWithAdvice } from './explain-history'

function call(request: string, result = 'ok', process = 0): string {
  return `${process} :invoke :${request}\n${process} :${result} :${request}\n`
}

const calls = (...requests: string[]) => requests.map((each) => call(each)).join('')
const explain = (text: string, initial?: string) => explainHistory(readHistory(text, { initial }))
const stale = calls('write 1', 'write 2', 'read 1')

it.each([
  ['; 1 was written at line 2 and overwritten at line 4.', stale],
  ['; the first value was overwritten at line 2.', calls('write 1', 'read nil')],
  ['overwritten no later than line 6.', call('write 3', 'info', 1) + stale],
  ['; 1 was written at line 4 and overwritten at line 6.', call('write 1', 'fail') + stale],
  [
    '; 1 may come from a write that was reported as failed (line 6).',
    calls('write 1', 'write 2') + call('write 1', 'fail') + call('cas [1 5]'),
  ],
  [
    '; 1 may come from a swap that was reported as failed (line 6).',
    calls('write 1', 'write 2') + call('cas [2 1]', 'fail') + call('read 1'),
  ],
  [
    'and overwritten at line 4.',
    calls('write 1', 'write 2') + call('cas [3 1]', 'fail') + call('read 1'),
  ],
  [
    'the only write of 5 until then was reported as failed (line 2).',
    call('write 5', 'fail') + calls('write 1', 'read 5'),
  ],
  ['5 was written only later (line 6).', calls('write 1', 'cas [5 6]', 'write 5')],
  ['a write of 5 was tried only later (line 3).', call('read 5') + call('write 5', 'info')],
  ['written as a number (line 2) and read as text.', calls('write 7', 'read "7"')],
  ['written as text (line 2) and found as a number.', calls('write "7"', 'cas [7 8]')],
  ['5 was never written by another call.', call('cas [5 5]')],
  ['If it was 5, check again with --initial 5.', calls('read 5', 'write 5')],
  [`check again with --initial '"a b"'.`, call('read "a b"')],
  [
    'If it was “a b”, check again',
    '{:process 0 :type :invoke :f :get :key "k"} {:process 0 :type :ok :f :get :key "k" :value "a b"}',
  ],
  ['never written. Checking again with --initial 5 would not help.', calls('write 1', 'read 5')],
])('says: %s', (words, text) => {
  expect(sentenceWithAdvice(explain(text), 'commandLine')).toContain(words)
})

it('counts every call, and has nothing to check until an answer tells a value', () => {
  const blind = call('write 1') + call('read nil', 'fail').repeat(2) + call('write 2', 'info', 1)
  expect(describeCalls(explain(blind))).toBe('4 calls: 1 succeeded, 2 failed, 1 unknown')
  expect(explain(blind).verdict).toBe('empty')
  expect(explain(blind + call('cas [1 3]')).verdict).toBe('linearizable')
  const { initial, operations } = readHistory(blind)
  expect(explainHistory({ initial, operations }).verdict).toBe('linearizable')
})

it('names an assumption in the headline, and only suspects an answer after a gap', () => {
  const history = readHistory(stale)
  const assuming = explainHistory({ ...history, assumes: ['no-missing-lines'] })
  expect(headlineOf(assuming)).toBe('Not linearizable, unless lines are missing: ')
  const { verdict, sentence } = explainHistory({
    ...history,
    gaps: [{ text: 'It jumps.', from: 0, to: Infinity }],
  })
  expect(verdict).toBe('unknown')
  expect(sentence).toMatch(/^Cannot be judged.* It jumps\. .*read register=1 \(line 6\)/)
})

interface Call {
  readonly f: 'read' | 'write' | 'cas'
  readonly result: 'ok' | 'fail' | 'info'
  readonly old: number
  readonly value: number
  /** The lines of the call and of its return. */
  readonly from: number
  readonly to: number
}

/** Few values, so that they repeat. Each call has lines that no other can have. */
const anyCalls = fc
  .array(
    fc.record({
      f: fc.constantFrom('read', 'write', 'write', 'cas'),
      result: fc.constantFrom('ok', 'ok', 'ok', 'fail', 'fail', 'info'),
      old: fc.nat(2),
      value: fc.nat(2),
      overlaps: fc.constantFrom(0, 0, 1, 3),
    }),
    { minLength: 6, maxLength: 9 },
  )
  .map((all) =>
    all.map((each, i): Call => ({
      ...each,
      from: 10 * i + 1,
      to: 10 * (i + each.overlaps) + i + 2,
    })),
  )

function textOf(all: readonly Call[]): string {
  const lines: string[] = []
  for (const [i, { f, result, old, value, from, to }] of all.entries()) {
    const argument = { read: old, write: value, cas: `[${old} ${value}]` }[f]
    lines[from - 1] = `${i} :invoke :${f} ${argument}`
    lines[to - 1] = `${i} :${result} :${f} ${argument}`
  }
  return lines.join('\n')
}

/** For each phrase, whether it is true of the lines that it cites. */
function claimsAbout(
  all: readonly Call[],
  wrong: Call,
): Record<string, (a: Call, b: Call) => boolean> {
  const after = (each: Call) => (each.f === 'read' ? each.old : each.value)
  const writes = all.filter(
    (each) => each !== wrong && each.f !== 'read' && each.value === wrong.old,
  )
  const early = writes.filter(({ from }) => from < wrong.to)
  const isLegalWith = (revived: Call | null, initial?: string) => {
    const changed = all.map((each): Call => {
      if (each === revived) return { ...each, result: 'ok' }
      return each.result === 'ok' && each.to > wrong.to ? { ...each, result: 'info' } : each
    })
    return explain(textOf(changed), initial).verdict === 'linearizable'
  }
  return {
    'never written': () => writes.length === 0,
    'only later \\(line (\\d+)': (a) => early.length === 0 && writes.includes(a),
    'until then .*?line (\\d+)': (a) =>
      early.includes(a) && early.every(({ result }) => result === 'fail'),
    'may come from .*?line (\\d+)': (a) =>
      early.includes(a) && a.result === 'fail' && isLegalWith(a) && !isLegalWith(null),
    'line (\\d+) and overwritten .*?line (\\d+)': (a, b) =>
      [a, b].every(({ result }) => result === 'ok') &&
      after(a) === wrong.old &&
      after(b) !== wrong.old &&
      a.to < b.from &&
      b.to < wrong.from,
    'If it was': () => isLegalWith(null, String(wrong.old)),
    'would not help': () => !isLegalWith(null, String(wrong.old)),
  }
}

it('says only what is true of random histories', async () => {
  const said = new Set<string>()
  for (const all of await fc.sample(anyCalls, { seed: 1, numRuns: 1500 })) {
    const explained = explain(textOf(all))
    const sentence = sentenceWithAdvice(explained, 'commandLine')
    const callAt = (line?: string) => all.find(({ from, to }) => [from, to].includes(Number(line)))
    const wrong = callAt(/line (\d+)/.exec(sentence)?.[1])
    if (wrong === undefined) continue
    for (const [phrase, isTrue] of Object.entries(claimsAbout(all, wrong))) {
      const match = new RegExp(phrase).exec(sentence)
      if (match === null) continue
      said.add(phrase)
      const [a = wrong, b = wrong] = match.slice(1).map(callAt)
      expect({ sentence, all, isTrue: isTrue(a, b) }).toEqual({ sentence, all, isTrue: true })
    }
  }
  expect(said.size).toBe(7)
})

it.each([
  ['abc', 'a'],
  ['bbc', 'b'],
  ['acb', undefined],
])('after appending b and c, a read of %s fits the first value %s', (read, first) => {
  const rows = [
    ['append', 'b'],
    ['append', 'c'],
    ['get', read],
  ].flatMap(([f, value]) =>
    ['invoke', 'ok'].map((type) => JSON.stringify({ process: 0, type, f, key: 'k', value })),
  )
  const { firstValue, assumes } = explain(rows.join('\n'))
  expect(firstValue?.value).toBe(first)
  expect(assumes?.includes('first-value')).toBe(first !== undefined)
})

it('says that our own format leaves out refused writes', () => {
  const seen = { type: 'outcome', outcome: { type: 'ok', value: '7' } }
  const read = {
    client: 'A',
    operation: { type: 'get', key: 'x' },
    invokedAt: 1,
    response: { at: 2, seen, place: 'line 2' },
  }
  expect(explain(JSON.stringify([read]))).toMatchObject({
    sentence: expect.stringContaining('never written in this file, which leaves out refused calls'),
    notes: [],
  })
})
