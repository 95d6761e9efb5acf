import { describe, expect, it } from 'vitest'

import { replicated, TraceBuilder } from '../testing/trace-builder'
import { type RuleName, stateRules } from '../rule-table'

const state = (t: TraceBuilder, node: string, fields: object): number =>
  t.add({ ev: 'state', node, ...fields })

/** a leads term 1 with two entries, which b has acknowledged. c has heard nothing. */
function stated(start: object = { states: true }): TraceBuilder {
  const t = replicated(start)
  const common = { currentTerm: 1, votedFor: 'a', log: [1, 1], commitIndex: 0 }
  state(t, 'a', { role: 'leader', ...common, matchIndex: { b: 2, c: 0 } })
  state(t, 'b', { role: 'follower', ...common })
  state(t, 'c', { role: 'follower', currentTerm: 0, votedFor: null, log: [], commitIndex: 0 })
  return t
}

const violations: readonly [RuleName, (t: TraceBuilder) => unknown][] = [
  ['vote-changes', (t) => state(t, 'b', { votedFor: null })],
  ['deletes-without-conflict', (t) => state(t, 'b', { logFrom: 2, log: [] })],
  ['match-unproven', (t) => state(t, 'a', { matchIndex: { b: 2, c: 1 } })],
  ['commits-unmatched', (t) => state(t, 'c', { commitIndex: 1 })],
  ['commits-too-early', (t) => state(t, 'a', { logFrom: 3, log: [1], commitIndex: 3 })],
  [
    'commits-differently',
    (t) => [
      state(t, 'a', { commitIndex: 1 }),
      state(t, 'c', { currentTerm: 2, log: [2], commitIndex: 1 }),
    ],
  ],
  [
    'unsaved',
    (t) => [
      state(t, 'c', { saved: true, currentTerm: 1, log: [] }),
      t.accept(t.append('a', 'c', 1, [0, 0], [1])),
    ],
  ],
]

describe('state lines', () => {
  it.each(violations)('%s', (rule, write) => {
    const [trace, without] = [stated(), stated({ states: false })]
    expect(trace.verdict().result).toBe('nothing forbidden')
    for (const each of [trace, without]) write(each)
    expect(trace.verdict().finding?.rule).toBe(rule)
    expect(without.verdict().result).toBe('nothing forbidden')
  })

  it.each(violations)(
    '%s is withdrawn after a message that may be an acknowledgement',
    (_, write) => {
      const trace = stated()
      trace.send('c', 'a', { type: 'Gossip', epoch: 1, upTo: 2 })
      write(trace)
      expect(trace.verdict()).toMatchObject({
        result: 'cannot be judged',
        finding: null,
        problems: [expect.stringContaining("Gossip is skipped, but may be Raft's")],
      })
    },
  )

  it('a finding stands after a doubt that undermines no rule', () => {
    const trace = stated()
    state(trace, 'b', { votedFor: null })
    trace.add({ ev: 'recv', id: 99 })
    expect(trace.verdict()).toMatchObject({
      finding: { rule: 'vote-changes' },
      problems: [expect.stringContaining('The trace has a gap')],
    })
  })

  it('every rule has a case', () => {
    expect(violations.map(([rule]) => rule)).toEqual(Object.keys(stateRules))
  })

  it.each([
    ['a commit that a majority holds', 'a', { commitIndex: 2 }],
    ['a new vote in a new term', 'b', { currentTerm: 2, votedFor: 'c' }],
    [
      'a compacted log',
      'b',
      { lastIncludedIndex: 2, lastIncludedTerm: 1, log: [], commitIndex: 2 },
    ],
    [
      'other spellings, and a placeholder',
      'b',
      { current_term: '1', Role: 'Follower', log: [{ Term: 0 }, { Term: 1 }, { Term: 1 }] },
    ],
  ])('allow %s', (_, node, fields) => {
    const trace = stated()
    state(trace, node, fields)
    expect(trace.verdict().result).toBe('nothing forbidden')
  })

  it.each([
    [{ commit: 2 }, 'If it means "commitIndex"'],
    [{ role: 'boss' }, '"role" must be follower, candidate or leader'],
    [{ log: ['x'] }, '"log" must be a list of terms'],
    [{ votedFor: 'z' }, '"votedFor" must be one of the servers'],
  ])('refuse %j', (fields, message) => {
    const trace = stated()
    state(trace, 'b', fields)
    expect(() => trace.verdict()).toThrow(message)
  })

  it('a log whose first entry has a later index is not accused of being short', () => {
    const trace = stated({ states: true, compacts: true })
    state(trace, 'b', { log: [{ index: 2, term: 1 }], commitIndex: 2 })
    expect(trace.verdict()).toMatchObject({
      result: 'cannot be judged',
      problems: [expect.stringContaining('its first entry has index 2')],
    })
  })

  it.each([
    [{ lastSnapshotIndex: 2 }, 'cannot be judged'],
    [{ runtime: { snapshotIndex: 2 } }, 'cannot be judged'],
    [{ raftLog: { base: 2 } }, 'cannot be judged'],
    [{ baseIndex: 0, firstLogIndex: 1, lastApplied: 2, snapshotThreshold: 10 }, 'forbidden'],
    [{ electionTimerStart: 1700, database: { x: 5 } }, 'forbidden'],
  ])('a log that becomes empty beside %j: %s', (fields, result) => {
    const trace = stated({ states: true, compacts: true })
    state(trace, 'a', { log: [], commitIndex: 2, ...fields })
    expect(trace.verdict().result).toBe(result)
  })

  it('a log that becomes empty may have been compacted if snapshots are sent, and their sender names none', () => {
    const trace = stated({ states: true, compacts: true })
    state(trace, 'b', { log: [], commitIndex: 2 })
    trace.send('a', 'c', { type: 'InstallSnapshot', term: 1, lastIncludedIndex: 2 })
    expect(trace.verdict().result).toBe('cannot be judged')
    state(trace, 'c', { lastIncludedIndex: 2, lastIncludedTerm: 1, log: [] })
    expect(trace.verdict().result).toBe('cannot be judged')
    state(trace, 'a', { lastIncludedIndex: 2, lastIncludedTerm: 1, log: [] })
    expect(trace.verdict().finding?.rule).toBe('deletes-without-conflict')
  })

  describe('a recorder that names only installed snapshots', () => {
    function install(trace: ReturnType<typeof stated>, from: string, to: string, index: number) {
      const snapshot = { lastIncludedIndex: index, lastIncludedTerm: 1 }
      trace.send(from, to, { type: 'InstallSnapshot', term: from === 'a' ? 1 : 2, ...snapshot })
      state(trace, to, { ...snapshot, log: index === 1 ? [1] : [] })
    }
    const refusal = {
      result: 'cannot be judged',
      problems: [expect.stringContaining('may have been compacted')],
    }

    it('is not trusted once every sender has installed one', () => {
      const trace = stated({ states: true, compacts: true })
      state(trace, 'a', { log: [1], commitIndex: 2 })
      install(trace, 'a', 'b', 1)
      install(trace, 'a', 'c', 1)
      trace.elect('b', 'c', 2, [2, 1])
      install(trace, 'b', 'a', 2)
      expect(trace.verdict()).toMatchObject(refusal)
    })

    it.each(['restores', 'gets back'])('is not trusted if a server %s its own', (how) => {
      const trace = stated({ states: true, compacts: true })
      state(trace, 'a', { log: [1], commitIndex: 2 })
      for (const follower of ['b', 'c']) install(trace, 'a', follower, 1)
      trace.elect('b', 'c', 2, [2, 1])
      if (how === 'restores') trace.restart('a')
      else install(trace, 'b', 'a', 1)
      state(trace, 'a', { lastIncludedIndex: 1, lastIncludedTerm: 1, log: [1] })
      expect(trace.verdict()).toMatchObject(refusal)
    })

    it('is not suspected if a leader keeps entries of the snapshot that it sends', () => {
      const trace = stated({ states: true, compacts: true })
      state(trace, 'a', { lastIncludedIndex: 1, lastIncludedTerm: 1, log: [1], commitIndex: 2 })
      install(trace, 'a', 'c', 2)
      state(trace, 'b', { log: [1] })
      expect(trace.verdict().finding?.rule).toBe('deletes-without-conflict')
    })

    it('is not suspected if a sender names its snapshot in its first state line', () => {
      const trace = stated({ states: true, compacts: true })
      state(trace, 'b', { log: [1] })
      trace.accept(trace.append('a', 'c', 1, [0, 0], [1, 1]))
      state(trace, 'c', { lastIncludedIndex: 2, lastIncludedTerm: 1, log: [] })
      trace.elect('c', 'a', 2, [2, 1])
      install(trace, 'c', 'b', 2)
      expect(trace.verdict().finding?.rule).toBe('deletes-without-conflict')
    })

    it('is not trusted because another server than the sender names a compaction', () => {
      const trace = stated({ states: true, compacts: true })
      state(trace, 'a', { log: [], commitIndex: 2 })
      install(trace, 'a', 'c', 2)
      state(trace, 'b', { lastIncludedIndex: 2, lastIncludedTerm: 1, log: [] })
      expect(trace.verdict()).toMatchObject(refusal)
    })

    it('may hide a compaction that follows an installed one', () => {
      const trace = stated({ states: true, compacts: true })
      install(trace, 'a', 'b', 1)
      state(trace, 'b', { log: [] })
      expect(trace.verdict()).toMatchObject(refusal)
    })
  })

  it('a placeholder for the snapshot is not accused', () => {
    const trace = stated({ states: true, compacts: true })
    const log = [{ term: 1 }, { term: 1, command: 'x' }]
    state(trace, 'a', { lastIncludedIndex: 1, lastIncludedTerm: 1, log })
    state(trace, 'a', { lastIncludedIndex: 2, lastIncludedTerm: 1, log: [] })
    expect(trace.verdict().problems.join()).toContain('may stand for the snapshot')
  })

  it.each([
    [true, 'vote-changes', { votedFor: 'c' }],
    [false, 'deletes-without-conflict', {}],
  ])('with such a log and compacts %s, %s stands', (compacts, rule, fields) => {
    const trace = stated({ states: true, compacts })
    state(trace, 'b', { log: [{ index: 2, term: 1 }], ...fields })
    expect(trace.verdict().finding?.rule).toBe(rule)
  })

  it.each([
    ['state-two-leaders', { role: 'leader' }],
    ['shifted-log', { logFrom: 1, log: [{ index: 2, term: 1 }] }],
    ['state-term-falls', { currentTerm: 0 }],
  ])('remark %s', (name, fields) => {
    const trace = stated()
    state(trace, 'b', fields)
    expect(trace.verdict().remarks.map((each) => each.name)).toContain(name)
  })

  it.each([
    [[], { currentTerm: 1, votedFor: 'a' }],
    [['state-vote-lost'], { currentTerm: 1, votedFor: null }],
    [['state-term-falls'], { currentTerm: 0, votedFor: null }],
  ])('a restart gets the remarks %j with %j', (names, fields) => {
    const trace = stated()
    for (const ev of ['crash', 'boot']) trace.add({ ev, node: 'b' })
    state(trace, 'b', { role: 'follower', log: [1, 1], ...fields })
    const remarks = trace.verdict().remarks.map(({ name }) => name)
    expect(remarks.filter((name) => name.startsWith('state-'))).toEqual(names)
  })

  it('a log that leaves entries out is a gap', () => {
    const trace = stated()
    state(trace, 'c', { logFrom: 2, log: [1] })
    expect(trace.verdict().result).toBe('cannot be judged')
  })
})

it("a recorder's finding is the verdict, also without any message", () => {
  const trace = new TraceBuilder()
  const line = trace.add({ ev: 'finding', rule: 'no-progress', node: 'a', text: 'a sets no timer' })
  expect(trace.verdict()).toMatchObject({ finding: { rule: 'no-progress', line }, problems: [] })
})
