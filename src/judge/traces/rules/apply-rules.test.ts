import { expect, it } from 'vitest'

import { coverageLines } from '../report'
import { replicated, TraceBuilder } from '../testing/trace-builder'
import type { Verdict } from '../verdict'

/** a commits entries with the commands `logged`, and b applies the commands `applied`. */
function applying(logged: readonly unknown[], applied: readonly unknown[], start = {}): Verdict {
  const t = new TraceBuilder(start)
  t.elect('a', 'b', 1)
  const entries = logged.map((command) => ({ term: 1, command }))
  t.accept(t.append('a', 'b', 1, [0, 0], entries))
  t.append('a', 'b', 1, [entries.length, 1], [], entries.length)
  for (const [at, command] of applied.entries()) t.apply('b', at + 1, command)
  return t.verdict()
}

it.each<[string, unknown[], unknown[]]>([
  ['the same form', ['x=1'], ['y=22']],
  ['the same keys', [{ op: 'put', value: 1 }], [{ op: 'put', value: 2 }]],
  ['a form that was applied as it is', ['x=1', 'x=2'], ['x=1', 'delete x']],
  ['the next entry’s command', ['x=1', 'delete x'], ['delete x']],
])('a command with %s differs from the log’s', (_, logged, applied) => {
  for (const start of [{}, { membersChange: true }])
    expect(applying(logged, applied, start).finding).toMatchObject({
      rule: 'applies-wrong-entry',
      index: applied.length,
    })
})

it.each<[string, unknown[], unknown[]]>([
  ['encoded in the log', ['noop', 'eD0x'], ['noop', 'x=1']],
  ['wrapped in the log', [{ type: 'request', op: { type: 'write' } }], [{ type: 'write' }]],
  [
    'applied without a part',
    [
      { key: 1, value: 1 },
      { key: 1, value: 2 },
    ],
    [{ key: 1, value: 1 }, { key: 1 }],
  ],
])(
  'a command that is %s passes, and the verdict says that it was not compared',
  (_, logged, applied) => {
    const verdict = applying(logged, applied)
    expect(verdict.result).toBe('nothing forbidden')
    expect(coverageLines(verdict).join()).toMatch(/another form than the log.*applies-wrong-entry/)
  },
)

it('a pass says that commits were not compared if majorities are unknown', () => {
  const verdict = applying(['x'], ['x', 'y'], { membersChange: true })
  expect(verdict.result).toBe('nothing forbidden')
  expect(verdict.notApplied.flatMap(({ rules }) => rules)).toEqual(
    expect.arrayContaining(['applies-uncommitted', 'applies-wrong-entry']),
  )
})

it('a state machine may count from 1 although the log counts from 0', () => {
  const t = new TraceBuilder()
  t.elect('a', 'b', 1, [-1, 0])
  t.accept(t.append('a', 'b', 1, [-1, 0], [1], -1))
  t.apply('a', 1)
  expect(t.verdict().result).toBe('nothing forbidden')
  expect(coverageLines(t.verdict()).join()).toContain('apply lines may count from 1')
})

it('a follower may learn of a commit from a message that is not read', () => {
  const t = new TraceBuilder({ mapping: { types: { Decided: 'ignore' } } })
  t.elect('a', 'b', 1)
  t.accept(t.append('a', 'b', 1, [0, 0], [1, 1]))
  t.send('a', 'b', { type: 'Decided', upTo: 2 })
  for (const index of [1, 2]) t.apply('b', index)
  expect(t.verdict().result).toBe('nothing forbidden')
  t.append('a', 'c', 1, [2, 1], [1])
  t.apply('b', 3)
  expect(t.verdict().finding?.rule).toBe('applies-uncommitted')
})

it('apply lines under a name that no message has accuse no server', () => {
  const t = replicated()
  t.apply('machine-b', 1)
  expect(t.verdict()).toMatchObject({
    result: 'nothing forbidden',
    remarks: expect.arrayContaining([expect.objectContaining({ name: 'apply-stranger' })]),
  })
})
