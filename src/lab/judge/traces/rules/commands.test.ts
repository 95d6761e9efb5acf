import { expect, it } from 'vitest'

import { replicated, TraceBuilder } from '../testing/trace-builder'

const put = { command: 'put', key: 'x', value: 1 }
const passesWithRemark = {
  result: 'nothing forbidden',
  remarks: expect.arrayContaining([expect.objectContaining({ name: 'partial-command' })]),
}

function applying(...commands: object[]) {
  const t = new TraceBuilder()
  const entries = [{ term: 1, op: 'put', key: 'x', value: 1 }]
  t.elect('a', 'b', 1)
  t.accept(t.append('a', 'b', 1, [0, 0], entries))
  for (const node of ['b', 'c']) t.append('a', node, 1, [0, 0], entries, 1)
  for (const [at, command] of commands.entries())
    t.add({ ev: 'apply', node: 'abc'[at], index: 1, ...command })
  return t.verdict()
}

it.each([{ command: 'put' }, { command: 'put', key: 'x' }, { ...put, key: '', value: null }])(
  'an apply line with only %j agrees with the whole put, and hides no later difference',
  (part) => {
    expect(applying(put, part)).toMatchObject(passesWithRemark)
    expect(applying(part, put)).toMatchObject(passesWithRemark)
    expect(applying(part, put, { ...put, value: 2 }).finding?.rule).toBe('applies-differently')
  },
)

it('another operation differs, whatever it leaves out', () => {
  expect(applying(put, { command: 'delete' }).finding?.rule).toBe('applies-differently')
})

it.each([
  ['x', null],
  [null, 'x'],
])('remarks on an entry that is sent with the command %j and then with %j', (...commands) => {
  const t = replicated()
  for (const command of commands) t.append('a', 'b', 1, [2, 1], [{ term: 1, command }])
  expect(t.verdict()).toMatchObject(passesWithRemark)
})

it.each([
  ['command', {}, true],
  ['Cmd', {}, true],
  ['command', { entryCommand: null }, false],
  ['command', { entryCommand: 'command.op' }, false],
])('two states commit another %s, with the mapping %j: remark %s', (field, mapping, isRemarked) => {
  const t = replicated({ states: true, mapping })
  for (const node of ['a', 'b'])
    t.add({ ev: 'state', node, log: [{ term: 1, [field]: { op: 'x', node } }], commitIndex: 1 })
  const { finding, remarks } = t.verdict()
  expect(finding).toBeNull()
  expect(remarks.some(({ name }) => name === 'state-commands')).toBe(isRemarked)
})
