import { describe, expect, it } from 'vitest'

import { replicated, TraceBuilder } from '../testing/trace-builder'
import { reportedRules, type RuleName, rules, simulatorRules, stateRules } from '../rule-table'

// The lines of `replicated`, with which every case begins.
const [vote, entries, ack] = [4, 6, 8]

/** Each case returns the lines of the proof, and last the forbidden line. */
const violations: readonly [RuleName, string, (t: TraceBuilder) => number[], object?][] = [
  ['two-votes', 'a second vote', (t) => [vote, t.grant(t.stand('c', 'b', 1))]],
  ['two-votes', 'across a crash', (t) => [vote, t.restart('b'), t.grant(t.stand('c', 'b', 1))]],
  [
    'entry-differs',
    'operands beside the operation',
    (t) =>
      [1, 2].map((value) =>
        t.append('a', 'b', 1, [2, 1], [{ term: 1, op: 'put', key: 'k', value }]),
      ),
  ],
  ['applies-out-of-order', 'leaving out the first', (t) => [t.apply('a', 1), t.apply('b', 2)]],
  [
    'applies-differently',
    'what another skipped',
    (t) => {
      t.commit(3)
      return [t.apply('a', 1), t.apply('b', 1), t.apply('a', 3), t.apply('b', 2)].slice(2)
    },
  ],
  ['two-votes', 'standing after a vote', (t) => [vote, t.stand('b', 'c', 1, [2, 1])]],
  [
    'two-votes',
    'without an id, after an ignored request',
    (t) => {
      t.stand('c', 'b', 2)
      const own = t.stand('b', 'a', 3, [2, 1])
      t.stand('c', 'b', 3)
      return [own, t.send('b', 'c', { term: 3, voteGranted: true })]
    },
  ],
  [
    'vote-for-stale-log',
    'a vote for an empty log',
    (t) => [entries, ack, t.stand('c', 'b', 2), t.grant(10)],
  ],
  [
    'accepts-older-term',
    "below the reply's term",
    (t) => [t.append('a', 'c', 1), t.accept(10, { term: 2 })],
  ],
  [
    'accepts-older-term',
    'below a term sent before',
    (t) => [t.stand('c', 'b', 2), t.append('a', 'c', 1), t.accept(12)],
  ],
  ['term-falls', 'in a reply', (t) => [t.stand('c', 'b', 2), t.refuse(t.append('a', 'c', 1))]],
  [
    'term-falls',
    'after a crash',
    (t) => [t.stand('c', 'b', 3), t.restart('c'), t.stand('c', 'b', 2)],
  ],
  ['two-leaders', 'AppendEntries', (t) => [entries, t.append('c', 'b', 1)]],
  [
    'two-leaders',
    'a snapshot',
    (t) => [entries, t.send('c', 'b', { term: 1, lastIncludedIndex: 1 })],
  ],
  [
    'leads-unelected',
    'the vote is still on its way',
    (t) => {
      const request = t.stand('b', 'c', 2, [2, 1])
      t.undelivered(t.grant(request))
      return [request, t.append('b', 'c', 2)]
    },
  ],
  [
    'leads-unelected',
    'two votes of four',
    () => [2, vote, entries],
    { nodes: ['a', 'b', 'c', 'd'] },
  ],
  [
    'leader-rewrites',
    'another term at an index',
    (t) => {
      t.elect('b', 'c', 2, [2, 1])
      return [t.append('b', 'c', 2, [2, 1]), t.append('b', 'c', 2, [1, 1], [2])]
    },
  ],
  [
    'leader-lacks-committed',
    'by its RequestVote',
    (t) => [t.append('a', 'b', 1, [2, 1], [], 2), t.stand('c', 'b', 2), t.append('c', 'b', 2)],
    { membersChange: true },
  ],
  [
    'leader-lacks-committed',
    'by its log',
    (t) => {
      const announcement = t.append('a', 'b', 1, [2, 1], [], 2)
      t.elect('b', 'c', 2, [2, 1])
      return [announcement, t.append('b', 'c', 2, [1, 1], [2])]
    },
  ],
  [
    'entry-differs',
    'two commands',
    (t) => [entries, t.append('a', 'c', 1, [0, 0], [{ term: 1, command: 'y' }])],
  ],
  [
    'entry-differs',
    'two predecessors',
    (t) => [t.append('a', 'c', 3, [2, 1], [3]), t.append('b', 'c', 4, [2, 2], [3])],
    { late: true },
  ],
  ['malformed', 'an entry of a later term', (t) => [t.append('a', 'b', 1, [2, 1], [2])]],
  ['malformed', 'falling terms', (t) => [t.append('a', 'b', 2, [2, 1], [2, 1])]],
  ['malformed', 'no term', (t) => [t.append('a', 'b', 1, [2, 0])]],
  [
    'commit-without-majority',
    'the acknowledgement is still on its way',
    (t) => {
      t.undelivered(t.accept(t.append('a', 'b', 1, [2, 1], [1])))
      return [ack, t.append('a', 'b', 1, [3, 1], [], 3)]
    },
  ],
  [
    'commit-of-older-term',
    'Figure 8',
    (t) => {
      t.elect('b', 'c', 2, [2, 1])
      return [t.accept(t.append('b', 'c', 2, [0, 0], [1, 1])), t.append('b', 'c', 2, [2, 1], [], 2)]
    },
  ],
  [
    'accepts-mismatch',
    'never delivered',
    (t) => [t.append('a', 'c', 1, [2, 1], [1]), t.accept(10)],
  ],
  [
    'accepts-mismatch',
    'delivered but refused',
    (t) => {
      t.refuse(t.append('a', 'c', 1, [1, 1], [1]))
      return [t.append('a', 'c', 1, [2, 1]), t.accept(14)]
    },
  ],
  [
    'acks-too-much',
    'beyond what was sent',
    (t) => [t.append('a', 'b', 1), t.accept(10, { matchIndex: 3 })],
  ],
  [
    'forgets-entries',
    'after an overtaken message',
    (t) => [
      entries,
      ack,
      t.append('a', 'b', 1, [0, 0], [1]) + 1,
      t.append('a', 'b', 1, [2, 1]),
      t.refuse(12),
    ],
  ],
  [
    'forgets-entries',
    'committed, where nothing is compacted',
    (t) => [entries, ack, t.append('a', 'b', 1, [1, 1], [1], 2), t.refuse(10)],
    { compacts: false },
  ],
  [
    'forgets-entries',
    'under a later leader that has the entry',
    (t) => {
      t.elect('a', 'c', 2, [2, 1])
      return [entries, ack, t.append('a', 'b', 2, [2, 1]), t.refuse(14)]
    },
  ],
  [
    'forgets-entries',
    'standing with less',
    (t) => [entries, ack, t.restart('b'), t.stand('b', 'c', 2, [1, 1])],
  ],
  ['applies-out-of-order', 'twice', (t) => [t.apply('a', 1), t.apply('a', 1)]],
  [
    'applies-out-of-order',
    'skipping what another applied',
    (t) => {
      t.commit(3)
      return [t.apply('b', 2), t.apply('a', 1), t.apply('a', 3)]
    },
  ],
  ['applies-differently', 'two commands', (t) => [t.apply('a', 1), t.apply('b', 1, 'y')]],
  [
    'applies-uncommitted',
    'a leader that has no acknowledgement',
    (t) => {
      t.undelivered(t.append('a', 'b', 1, [2, 1], [1]))
      return [ack, t.apply('a', 3)]
    },
  ],
  [
    'applies-uncommitted',
    'a follower that was told of no commit',
    (t) => [entries, t.apply('b', 1)],
  ],
  [
    'applies-wrong-entry',
    'another command than the log has',
    (t) => {
      t.apply('a', 1)
      return [entries, t.apply('a', 2, 'y')]
    },
  ],
  [
    'applies-wrong-entry',
    'a committed entry that never arrived',
    (t) => [t.append('a', 'c', 1, [0, 0], [], 2), t.apply('c', 1)],
  ],
]

describe('forbidden', () => {
  it.each(violations)('%s: %s', (rule, _, write, start = {}) => {
    const trace = replicated(start)
    const lines = write(trace)
    const { finding } = trace.verdict()
    expect(finding).toMatchObject({ rule, line: lines.at(-1) })
    expect(finding?.proof.map(({ line }) => line)).toEqual(lines.slice(0, -1))
  })

  it('every rule has a case', () => {
    const elsewhere = Object.keys({ ...stateRules, ...reportedRules, ...simulatorRules })
    expect(new Set([...violations.map(([rule]) => rule), ...elsewhere])).toEqual(
      new Set(Object.keys(rules)),
    )
  })

  it('a placeholder of term 1 leaves all rules on', () => {
    const t = new TraceBuilder()
    t.elect('a', 'b', 2, [0, 1])
    t.accept(t.append('a', 'b', 2, [0, 1]))
    const line = t.append('a', 'b', 2, [0, 1], [2], 1)
    expect(t.verdict().finding).toMatchObject({ rule: 'commit-without-majority', line })
  })

  it('committing while every request is lost', () => {
    const t = new TraceBuilder()
    t.elect('a', 'b', 1)
    const line = t.undelivered(t.append('a', 'b', 1, [0, 0], [1]))
    for (let i = 0; i < 20; i++) t.undelivered(t.append('a', 'b', 1, [0, 0], [1], 1))
    expect(t.verdict().finding).toMatchObject({
      rule: 'commit-without-majority',
      proof: [{ line }],
    })
  })

  it('later findings are only counted', () => {
    const t = replicated()
    const [first, second] = [1, 2, 3].map(() => t.append('c', 'b', 1))
    expect(t.verdict()).toMatchObject({
      finding: { line: first },
      later: [{ rule: 'two-leaders', line: second, count: 2 }],
    })
  })
})

describe('allowed', () => {
  it.each<[string, (t: TraceBuilder) => unknown, object?]>([
    [
      'a request written after one of a higher term',
      (t) => [t.stand('a', 'b', 2, [2, 1]), t.append('a', 'c', 1)],
    ],
    [
      'a reply written after a message of a higher term',
      (t) => [t.append('a', 'c', 1), t.stand('c', 'b', 2), t.accept(10)],
    ],
    [
      'a refusal written after a later acknowledgement',
      (t) => [
        t.append('a', 'c', 1, [2, 1]),
        t.accept(t.append('a', 'c', 1, [0, 0], [1, 1])),
        t.refuse(10),
      ],
    ],
    [
      'an acknowledgement written before the one that it builds on',
      (t) => [t.append('a', 'c', 1, [0, 0], [1, 1]), t.accept(t.append('a', 'c', 1, [2, 1]))],
    ],
    [
      'a falling leaderCommit',
      (t) => [t.append('a', 'b', 1, [2, 1], [], 2), t.append('a', 'b', 1, [2, 1], [], 0)],
    ],
    [
      'a vote that carries the old term',
      (t) => [t.grant(t.stand('b', 'a', 2, [2, 1]), { term: 1 }), t.append('b', 'a', 2)],
    ],
    [
      'refusing the last position of a possible snapshot',
      (t) => t.refuse(t.append('a', 'b', 1, [2, 1], [], 2)),
    ],
    ['a reply whose term is not filled in', (t) => t.accept(t.append('a', 'b', 1), { term: 0 })],
    [
      'a killed instance that sends',
      (t) => t.send('b', 'c', { term: 1, lastLogIndex: 0, lastLogTerm: 0 }, { zombie: true }),
    ],
    [
      'a send between crash and boot',
      (t) => [t.add({ ev: 'crash', node: 'b' }), t.stand('b', 'c', 1)],
    ],
    [
      'entries from a killed instance',
      (t) => {
        t.send('a', 'c', t.lines[entries - 1]?.body as object, { zombie: true })
        t.accept(t.append('a', 'c', 1, [2, 1]))
      },
    ],
    [
      'refusing a position that may be compacted',
      (t) => t.refuse(t.append('a', 'b', 1, [1, 1], [1], 2)),
    ],
    [
      'refusing after hearing of a higher term',
      (t) => [t.stand('c', 'b', 2), t.refuse(t.append('a', 'b', 1, [2, 1]))],
    ],
    [
      'an inherited leaderCommit',
      (t) => [
        t.append('a', 'b', 1, [2, 1], [], 2),
        t.elect('b', 'c', 2, [2, 1]),
        t.append('b', 'c', 2, [2, 1], [], 2),
      ],
    ],
    [
      'a leaderCommit earned silently in an earlier term',
      (t) => [t.elect('a', 'c', 2, [2, 1]), t.append('a', 'c', 2, [2, 1], [], 2)],
    ],
    [
      'committing an older entry that all have',
      (t) => {
        t.elect('b', 'c', 2, [2, 1])
        for (const node of ['a', 'c']) t.accept(t.append('b', node, 2, [0, 0], [1, 1]))
        t.append('b', 'c', 2, [2, 1], [], 2)
      },
    ],
    [
      'a smaller majority where members change',
      (t) => t.append('a', 'b', 2, [2, 1], [2], 3),
      { membersChange: true },
    ],
    [
      'a leader that loses what it sent in a crash',
      (t) => [t.append('a', 'c', 1, [2, 1], [1]), t.restart('a'), t.stand('a', 'b', 2, [2, 1])],
    ],
    [
      'losing acknowledged entries to a later leader',
      (t) => [t.append('c', 'b', 2, [0, 0], [2]), t.refuse(t.append('a', 'b', 3, [2, 1]))],
      { membersChange: true },
    ],
    [
      'accepting after a snapshot',
      (t) => [
        t.send('a', 'c', { term: 1, lastIncludedIndex: 2, lastIncludedTerm: 1 }),
        t.accept(t.append('a', 'c', 1, [2, 1])),
      ],
    ],
    [
      'accepting after entries that all had at first',
      (t) => t.accept(t.append('a', 'c', 1, [2, 1])),
      { base: 2 },
    ],
    [
      'a reply without an id, which may acknowledge the longer request but proves no holding',
      (t) => {
        t.append('a', 'b', 1, [2, 1], [1])
        t.append('a', 'b', 1, [2, 1])
        t.send('b', 'a', { term: 1, success: true })
        t.append('a', 'c', 1, [3, 1], [], 3)
        t.stand('b', 'c', 2, [2, 1])
      },
    ],
    [
      'granting pre-votes to several servers',
      (t) =>
        t.grant(t.send('c', 'b', { type: 'PreVote', term: 1, lastLogIndex: 0, lastLogTerm: 0 })),
    ],
    [
      'a pre-vote that only a flag marks',
      (t) => t.grant(t.send('c', 'b', { PreVote: true, term: 1, lastLogIndex: 0, lastLogTerm: 0 })),
    ],
    [
      'a command with its keys in another order',
      (t) =>
        [
          { k: 1, v: [], n: 2 },
          { n: 2, v: null, k: 1 },
        ].map((command) => t.append('a', 'b', 1, [2, 1], [{ term: 1, command }])),
    ],
    [
      'bookkeeping in an entry',
      (t) => t.append('a', 'c', 1, [0, 0], [{ term: 1, command: 'x', acks: 2 }]),
    ],
    ['applying again after a restart', (t) => [t.apply('a', 1), t.restart('a'), t.apply('a', 1)]],
    [
      'applying after a snapshot',
      (t) => [
        t.commit(3),
        t.apply('a', 2),
        t.apply('c', 1),
        t.add({ ev: 'apply', node: 'c', index: 2, snapshot: true }),
        t.apply('c', 3),
      ],
    ],
    [
      'huge indexes and counts',
      (t) =>
        t.accept(
          t.send('a', 'b', {
            term: 1,
            prevLogIndex: 2 ** 50,
            prevLogTerm: 1,
            entries: 2 ** 50,
            leaderCommit: 2 ** 50,
          }),
        ),
      { late: true },
    ],
  ])('%s', (_, write, start = {}) => {
    const trace = replicated(start)
    write(trace)
    expect(trace.verdict()).toMatchObject({
      result: 'nothing forbidden',
      finding: null,
      problems: [],
    })
  })

  it('a run that starts from old disks counts as one without its beginning', () => {
    const t = new TraceBuilder()
    t.elect('a', 'b', 2, [3, 1])
    t.accept(t.append('a', 'b', 2, [3, 1], [2], 3))
    expect(t.verdict().result).toBe('nothing forbidden')
    expect(t.verdict().notApplied[0]?.reason).toBe('the beginning is missing')
  })
})

describe('remarks', () => {
  it.each<[string, (t: TraceBuilder) => unknown]>([
    [
      'answers a request of term 2 with term 1',
      (t) => t.grant(t.stand('b', 'a', 2, [2, 1]), { term: 1 }),
    ],
    ["Is lastLogIndex the log's length?", (t) => t.stand('b', 'a', 2, [3, 1])],
    ['takes that field as matchIndex', (t) => t.accept(t.append('a', 'b', 1), { index: 3 })],
    ['a applies index 3 after index 1', (t) => [t.commit(3), t.apply('a', 1), t.apply('a', 3)]],
    [
      'whom it already follows',
      (t) => [t.stand('c', 'b', 1), t.append('a', 'c', 1), t.elect('a', 'c', 1)],
    ],
    ['a boot line is missing', (t) => [t.add({ ev: 'crash', node: 'b' }), t.stand('b', 'c', 1)]],
    ['write "compacts": false', (t) => t.refuse(t.append('a', 'b', 1, [2, 1], [], 2))],
    ['refuses an overtaken request', (t) => t.refuse(t.append('a', 'b', 1, [1, 1]))],
    ['without a leader: 1 of 2', (t) => t.stand('c', 'a', 2)],
    [
      'c refused AppendEntries 400 times',
      (t) => Array.from({ length: 400 }, () => t.refuse(t.append('a', 'c', 1, [2, 1]))),
    ],
  ])('%s', (text, write) => {
    const trace = replicated()
    write(trace)
    const { result, remarks } = trace.verdict()
    expect(result).toBe('nothing forbidden')
    expect(remarks.map((remark) => remark.text).join('\n')).toContain(text)
  })
})

it('compares the key and the value beside the command of an apply line', () => {
  const t = replicated()
  t.add({ ev: 'apply', node: 'a', index: 1, command: 'put', key: 'k', value: 1 })
  t.add({ ev: 'apply', node: 'b', index: 1, command: 'put', key: 'k', value: 2 })
  expect(t.verdict().finding?.rule).toBe('applies-differently')
})

it('takes a first entry of term 0 for a placeholder after a snapshot too', () => {
  const t = replicated({ states: true })
  const state = (fields: object) => t.add({ ev: 'state', node: 'a', ...fields })
  state({ role: 'leader', currentTerm: 2, log: [0, 1, 2] })
  state({ lastIncludedIndex: 1, lastIncludedTerm: 1, log: [0, 2] })
  expect(t.verdict().result).toBe('nothing forbidden')
})

it('doesn’t compare a value in an apply line that may be a result', () => {
  const t = replicated()
  t.commit()
  t.add({ ev: 'apply', node: 'a', index: 1, command: 'incr', key: 'k', value: 1 })
  t.add({ ev: 'apply', node: 'b', index: 1, command: 'incr', key: 'k' })
  expect(t.verdict().result).toBe('nothing forbidden')
})

it('compares the key beside any command of an apply line', () => {
  const t = replicated()
  for (const node of ['a', 'b']) t.add({ ev: 'apply', node, index: 1, op: 'delete', key: node })
  expect(t.verdict().finding?.rule).toBe('applies-differently')
})
