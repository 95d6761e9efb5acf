import { expect, it } from 'vitest'

import { replicated, TraceBuilder } from '../testing/trace-builder'

it.each([1, 2])('blames a leader that gives its own term to its older entry %d', (index) => {
  const t = replicated()
  const candidacy = t.elect('b', 'c', 2, [2, 1])
  const line = t.append('b', 'a', 2, [index, 2])
  expect(t.verdict().finding).toMatchObject({
    rule: 'malformed',
    node: 'b',
    line,
    proof: [{ line: candidacy }],
  })
})

it.each([
  [
    [1, 2],
    [2, 1],
  ],
  [
    [2, 1],
    [1, 2],
  ],
] as const)('proves from the positions %j and %j alone that terms fall', (first, second) => {
  const t = replicated({ late: true })
  t.append('b', 'a', 2, first)
  const line = t.append('b', 'c', 2, second)
  expect(t.verdict().finding).toMatchObject({ rule: 'malformed', line, assumes: [] })
})

it('lets a candidate give the length of its log as lastLogIndex', () => {
  const t = replicated()
  t.elect('b', 'c', 2, [3, 1])
  t.append('b', 'a', 2, [2, 1], [2])
  expect(t.verdict().result).toBe('nothing forbidden')
})

it('forgets a candidacy that a crash has kept from the disk', () => {
  const t = replicated({ states: true })
  const save = (state: object) => t.add({ ev: 'state', node: 'c', saved: true, ...state })
  save({ currentTerm: 1, votedFor: null, log: [] })
  t.undelivered(t.stand('c', 'b', 2))
  t.restart('c')
  t.append('a', 'c', 1, [0, 0], [1, 1], 2)
  save({ currentTerm: 2, votedFor: 'c', log: [1, 1] })
  t.elect('c', 'b', 2, [2, 1])
  t.append('c', 'b', 2, [2, 1])
  expect(t.verdict().result).toBe('nothing forbidden')
})

it('doesn’t claim to know that a leader lacks a committed entry that it may only misname', () => {
  const t = replicated()
  t.append('a', 'b', 1, [2, 1], [], 2)
  t.elect('b', 'c', 2, [2, 1])
  t.append('b', 'a', 2, [2, 2])
  expect(t.verdict().finding?.text).toContain('or names a wrong term')
})

it('takes a lastLogTerm that is the current term for neither a lost entry nor a late beginning', () => {
  const t = new TraceBuilder()
  t.elect('a', 'b', 1, [0, 1])
  t.accept(t.append('a', 'b', 1, [0, 0], [1, 1]))
  t.append('a', 'b', 1, [2, 1], [], 2)
  t.elect('b', 'c', 2, [2, 2])
  t.append('b', 'a', 2, [2, 1])
  const { finding, remarks } = t.verdict()
  expect(finding?.text).toContain('or gave a wrong lastLogIndex or lastLogTerm')
  expect(remarks.map(({ name }) => name)).not.toContain('initial-entries')
})
