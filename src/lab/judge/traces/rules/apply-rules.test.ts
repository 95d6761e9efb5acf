import { expect, it } from 'vitest'

import { coverageLines, verdictLines } from '../report'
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
  ['the keys of one that was applied as it is', [{ x: 1 }, { x: 2 }], [{ x: 1 }, { x: 3 }]],
  ['a form that was applied as it is', ['x=1', 'x=2'], ['x=1', 'delete x']],
  ['the next entry’s command', ['x=1', 'delete x'], ['delete x']],
])('a command with %s differs from the log’s', (_, logged, applied) => {
  for (const start of [{}, { membersChange: true }])
    expect(applying(logged, applied, start).finding).toMatchObject({
      rule: 'applies-wrong-entry',
      index: applied.length,
      assumes: ['applies-as-logged'],
    })
})

it('a wrong command is accused once a later entry of its form is applied as it is', () => {
  const { finding } = applying(['x=1', 'x=2', 'x=3'], ['x=7', 'x=8', 'x=3'])
  expect(finding).toMatchObject({
    rule: 'applies-wrong-entry',
    index: 1,
    assumes: ['applies-as-logged'],
    text: expect.stringMatching(/"x=7" at index 1, where the log has "x=1"/),
  })
})

it('a verdict does not list an accused command as not compared', () => {
  const verdict = applying(['x=1', 'x=2'], ['x=7', 'x=2'])
  expect(coverageLines(verdict).join()).not.toContain('another form')
})

it('a pass names the vouch with which all commands are compared', () => {
  expect(coverageLines(applying(['x=1'], ['x=7'])).join()).toContain(
    'add "applies-as-logged" to "vouches"',
  )
})

it('a finding about a command says that apply lines may be written differently', () => {
  const text = verdictLines(applying(['get', 'noop'], ['get', 'none'])).join('\n')
  expect(text).toMatch(/^Forbidden, unless apply lines count or write entries differently/)
  expect(text).toContain('add "applies-as-logged" to "vouches"')
})

it('any other command is a full proof if the recorder vouches for its apply lines', () => {
  expect(applying(['x=1'], ['y=22'], { vouches: ['applies-as-logged'] }).finding).toMatchObject({
    rule: 'applies-wrong-entry',
    assumes: [],
  })
})

it.each<[string, unknown[], unknown[]]>([
  ['encoded in the log', ['noop', 'eD0x'], ['noop', 'x=1']],
  ['encoded in the same form', ['61', '62'], ['97', '98']],
  ['encoded in one field', [{ op: 'put', value: 'onf' }], [{ op: 'put', value: 'bas' }]],
  ['changed by its encoding only at times', ['A', 'B', 'C'], ['a', 'B', 'c']],
  ['encoded, unlike those of another form', ['x=61', 'noop'], ['x=97', 'noop']],
  [
    'a no-op under another name, in an object',
    [{ op: 'noop' }, { op: 'get' }],
    [{ op: 'none' }, { op: 'get' }],
  ],
  ['changed in its form only at times', ['X=1', 'Y=2'], ['x=1', 'Y=2']],
  ['a no-op under another name', ['noop', 'get'], ['empty', 'get']],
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

it('a state machine may count from 0 although the log counts from 1', () => {
  const t = new TraceBuilder()
  const entries = ['x', 'y'].map((command) => ({ term: 1, command }))
  t.elect('a', 'b', 1)
  t.accept(t.append('a', 'b', 1, [0, 0], entries))
  for (const [index, { command }] of entries.entries()) t.apply('a', index, command)
  expect(t.verdict().result).toBe('nothing forbidden')
  expect(coverageLines(t.verdict()).join()).toContain('apply lines begin before the first entry')
  for (const index of [2, 3]) t.apply('a', index)
  expect(t.verdict().finding?.rule).toBe('applies-uncommitted')
})

it.each([
  { type: 'TimeoutNow', term: 1 },
  { type: 'ForwardReply', ok: true, requestId: 7 },
  { type: 'Heartbeat', term: 1, leaderId: 'a' },
])('%j tells a follower of no commit', (body) => {
  const t = replicated()
  t.send('a', 'b', body)
  t.apply('b', 1)
  expect(t.verdict().finding?.rule).toBe('applies-uncommitted')
})

it.each([
  { type: 'ReadIndexReply', index: 2 },
  { type: 'Heartbeat', term: 1, decided: 2 },
  { type: 'Gossip', payload: 'Ag==' },
])('a pass says so if only %j can have told a follower of a commit', (body) => {
  const t = replicated()
  t.send('a', 'b', body)
  t.apply('a', 1)
  expect(t.verdict().notChecked.join()).not.toContain('knew of a commit')
  t.apply('b', 1)
  expect(t.verdict().notChecked.join()).toContain('knew of a commit')
})

it('a pass says so if an entry is applied before the first leader', () => {
  const t = new TraceBuilder()
  t.apply('b', 1)
  t.elect('a', 'b', 1)
  expect(t.verdict().notChecked.join()).toContain('applied before the first leader')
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
