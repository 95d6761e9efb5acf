import { describe, expect, it } from 'vitest'

import { verdictLines } from '../report'
import { replicated, TraceBuilder } from '../testing/trace-builder'

const four = { nodes: ['a', 'b', 'c', 'd'], complete: true }

const doubted = (text: string) => ({
  result: 'cannot be judged',
  problems: [expect.stringContaining(text)],
})

const wordsOf = (t: TraceBuilder): string => verdictLines(t.verdict()).join('\n')

describe('not every server may be a voter', () => {
  /** a asks b and c, leads with the vote of b, and sends an entry to d. */
  function withLearner(start: object = {}): TraceBuilder {
    const t = new TraceBuilder({ ...four, ...start })
    t.undelivered(t.stand('a', 'c', 1))
    t.elect('a', 'b', 1)
    t.accept(t.append('a', 'd', 1, [0, 0], [1]))
    return t
  }

  it('a server that gets entries but is not asked for its vote may be a learner', () => {
    expect(withLearner().verdict()).toMatchObject(doubted('never asks d for a vote'))
    expect(withLearner({ membersChange: true }).verdict().result).toBe('nothing forbidden')
    expect(withLearner({ membersChange: false }).verdict().finding).toMatchObject({
      rule: 'leads-unelected',
      assumes: [],
    })
  })

  it('a single voter may lead before the others boot', () => {
    const t = new TraceBuilder(four)
    t.add({ ev: 'boot', node: 'a' })
    t.undelivered(t.append('a', 'b', 1, [0, 0], [1], 1))
    for (const node of ['b', 'c', 'd']) t.add({ ev: 'boot', node })
    t.accept(t.append('a', 'b', 1, [0, 0], [1], 1))
    expect(t.verdict()).toMatchObject(doubted('"membersChange": true'))
  })

  it('a learner excuses no leader that lacks a majority of the others too', () => {
    const t = new TraceBuilder(four)
    for (const voter of ['b', 'c']) t.grant(t.stand('a', voter, 1), { voteGranted: false })
    t.append('a', 'd', 1)
    expect(t.verdict().finding?.rule).toBe('leads-unelected')
  })

  it('a learner excuses no second vote', () => {
    const t = withLearner()
    t.elect('c', 'b', 1)
    expect(t.verdict().finding).toMatchObject({ rule: 'two-votes', assumes: [] })
  })

  it('a commit after servers may have been removed names its assumption and the key', () => {
    const t = new TraceBuilder(four)
    for (const voter of ['b', 'c', 'd']) t.elect('a', voter, 1)
    t.accept(t.append('a', 'b', 1, [0, 0], [1]))
    t.append('a', 'b', 1, [1, 1], [], 1)
    expect(wordsOf(t)).toMatch(
      /^Forbidden, unless not all servers are voters: .*"membersChange": true/s,
    )
  })
})

describe('a server may have lost its disk', () => {
  it.each<[string, (t: TraceBuilder) => unknown]>([
    ['two-votes', (t) => t.elect('c', 'b', 1, [2, 1])],
    ['vote-for-stale-log', (t) => t.elect('c', 'b', 2)],
    ['forgets-entries', (t) => t.stand('b', 'c', 2)],
  ])('%s after a restart says so', (rule, write) => {
    const findingOf = (start: object, restarts: boolean) => {
      const t = replicated({ complete: true, ...start })
      if (restarts) t.restart('b')
      write(t)
      return t.verdict().finding
    }
    expect(findingOf({}, true)).toMatchObject({ rule, assumes: ['disks-survive'] })
    expect(findingOf({}, false)).toMatchObject({ rule, assumes: [] })
    expect(findingOf({ vouches: ['disks-survive'] }, true)).toMatchObject({ rule, assumes: [] })
  })
})

describe('a server may be busy', () => {
  /** b refuses a request that follows an entry that it has acknowledged. */
  function refusing(fields: object, start: object = {}): TraceBuilder {
    const t = replicated({ complete: true, ...start })
    t.refuse(t.append('a', 'b', 1, [2, 1], [1]), fields)
    return t
  }

  it.each([
    [{ error: 'busy' }, 'error="busy"', { field: 'error', yes: 'busy' }],
    [{ status: { code: 429 } }, 'status.code=429', { field: 'status.code', yes: 429 }],
    [{ throttled: true, conflictIndex: 3 }, 'throttled=true', 'throttled'],
    [{ retryAfterMs: 50 }, 'retryAfterMs=50', 'retryAfterMs'],
  ])('%j in a refusal is shown, and a mapping settles it', (fields, shown, busy) => {
    expect(refusing(fields).verdict()).toMatchObject(doubted(shown))
    expect(refusing(fields, { mapping: { busy } }).verdict().result).toBe('nothing forbidden')
    expect(refusing(fields, { mapping: { busy: null } }).verdict().finding?.assumes).toEqual([])
  })

  it.each([{}, { XTerm: -1, XIndex: 1, XLen: 1 }, { reason: 'log mismatch' }, { error: '' }])(
    '%j gives no other reason, so the finding stands and names its assumption',
    (fields) => {
      expect(wordsOf(refusing(fields))).toMatch(/^Forbidden, unless the server was only busy: /)
    },
  )

  it('a mapping excuses only the refusals that it marks', () => {
    const mapping = { busy: { field: 'error', yes: 'busy' } }
    expect(refusing({ error: 'gap' }, { mapping }).verdict().finding).toMatchObject({
      rule: 'forgets-entries',
      assumes: [],
    })
  })
})
