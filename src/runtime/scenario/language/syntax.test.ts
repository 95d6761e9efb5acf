import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import {
  clientOf,
  expectationColumn,
  initialServer,
  initialStateOf,
  type ScenarioLine,
  type Statement,
} from './syntax'
import { defaultScenarioOptions, withOptions } from './options'
import { parseScenario } from './parse'
import { isMatch, linksAmong } from './pattern'

/** Parses a line that follows `cluster` and `spare`. */
function lineOf(text: string): ScenarioLine {
  const parsed = parseScenario(`cluster S1 S2 S3\nspare S4\n${text}`)
  const line = parsed.type === 'ok' ? parsed.scenario.lines[2] : undefined
  if (line === undefined) throw new Error(JSON.stringify(parsed))
  return line
}

function statementOf<T extends Statement['type']>(
  type: T,
  text: string,
): Extract<Statement, { readonly type: T }> {
  const { statement } = lineOf(text)
  const isOfType = (some: Statement | null): some is Extract<Statement, { readonly type: T }> =>
    some?.type === type
  if (!isOfType(statement)) throw new Error(`${text} is no ${type}`)
  return statement
}

const ids = ['S1', 'S2', 'S3'].map(serverId)

describe('a pattern', () => {
  it.each([
    ['AE', 'AppendEntries', 'S1>S2', true],
    ['AE', 'AppendEntriesResponse', 'S1>S2', false],
    ['AER', 'AppendEntriesResponse', 'S1>S2', true],
    ['RV|AE', 'AppendEntries', 'S1>S2', true],
    ['RV|AE', 'RequestVoteResponse', 'S1>S2', false],
    ['*', 'TimeoutNow', 'S3>S1', true],
    ['AE S1>S2,S3', 'AppendEntries', 'S1>S3', true],
    ['AE S1>S2,S3', 'AppendEntries', 'S3>S1', false],
    ['* S1,S2>*', 'PreVote', 'S2>S3', true],
    ['* S1,S2>*', 'PreVote', 'S3>S2', false],
    ['* *>S1', 'InstallSnapshot', 'S3>S1', true],
  ] as const)('%s and a %s %s: %s', (text, type, link, expected) => {
    const { pattern } = statementOf('deliver', `deliver ${text}`)
    const [from = '', to = ''] = link.split('>')
    const message = { type, from: serverId(from), to: serverId(to) }
    expect(isMatch(pattern, message)).toBe(expected)
  })

  it.each([
    ['S1>S2', ['S1>S2']],
    ['S1,S2>S1,S3', ['S1>S3', 'S2>S1', 'S2>S3']],
    ['*>S1', ['S2>S1', 'S3>S1']],
    ['*>*', ['S1>S2', 'S1>S3', 'S2>S1', 'S2>S3', 'S3>S1', 'S3>S2']],
  ])('the link %s is %j', (text, expected) => {
    const { links } = statementOf('cut', `cut ${text}`)
    expect(linksAmong(links, ids).map(({ from, to }) => `${from}>${to}`)).toEqual(expected)
  })
})

describe('settings', () => {
  it('of `opt` change the options they name', () => {
    const { settings } = statementOf('opt', 'opt noop=true backtrack=fast maxEntries=1')
    const expected = {
      ...defaultScenarioOptions,
      options: { ...defaultScenarioOptions.options, noop: true, backtrack: 'fast', maxEntries: 1 },
    }
    expect(withOptions(defaultScenarioOptions, settings)).toEqual(expected)
  })

  it('of `node` declare a state, beside what holds where nothing is said', () => {
    const { settings } = statementOf('node', 'node S1 term=3 vote=- log=1,3:x~a=b conf=S1,S4')
    expect(initialServer(settings)).toEqual({
      role: 'follower',
      term: 3,
      vote: null,
      log: [
        { term: 1, put: null },
        { term: 3, put: { key: 'x', value: 'a=b' } },
      ],
      commit: 0,
      snapshot: 0,
      conf: ['S1', 'S4'],
      down: false,
    })
  })

  it('of `node` give the highest term to a server that needs a term and names none', () => {
    const parsed = parseScenario(`cluster S1 S2 S3 S4 S5 S6
node S1 log=1,4
node S2 log=1
node S3 vote=S1
node S4 term=2 log=1
node S5 down=true
ready`)
    if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
    const termOf = (n: number) => initialStateOf(parsed.scenario, serverId(`S${n}`)).term
    expect([1, 2, 3, 4, 5, 6].map(termOf)).toEqual([4, 4, 4, 2, 0, 0])
  })
})

describe('values', () => {
  it.each([
    ['wait 150', { type: 'wait', duration: 150_000 }],
    ['wait 0.5', { type: 'wait', duration: 500 }],
    ['seed 7', { type: 'seed', seed: 7 }],
    ['clock S1 rate=0.25', { type: 'clock', server: 'S1', ratePerMille: 250 }],
    [
      'crash S2 lose=1 losevote',
      { type: 'crash', server: 'S2', faults: [{ type: 'lose', entries: 1 }, { type: 'losevote' }] },
    ],
    ['part S1,S2|S3', { type: 'part', groups: [['S1', 'S2'], ['S3']] }],
    ['heal', { type: 'heal', links: [] }],
    ['release', { type: 'release', pattern: null }],
    ['release RV nth=2', { type: 'release', pattern: { types: ['RV'], link: null, nth: 2 } }],
    [
      'put A x=a=b,c @S1',
      {
        type: 'write',
        name: 'A',
        operation: { type: 'put', key: 'x', value: 'a=b,c' },
        server: 'S1',
        seq: null,
      },
    ],
    [
      'incr c1.try1 n @S1 seq=1',
      {
        type: 'write',
        name: 'c1.try1',
        operation: { type: 'increment', key: 'n', by: 1 },
        server: 'S1',
        seq: 1,
      },
    ],
    [
      'incr A n=-3 @S1',
      {
        type: 'write',
        name: 'A',
        operation: { type: 'increment', key: 'n', by: -3 },
        server: 'S1',
        seq: null,
      },
    ],
    [
      'cas A x=nil 1 @S1',
      {
        type: 'write',
        name: 'A',
        operation: { type: 'cas', key: 'x', expected: null, value: '1' },
        server: 'S1',
        seq: null,
      },
    ],
    ['register c2 @S1', { type: 'register', client: 'c2', server: 'S1', limit: 512 }],
    ['register c2 @S1 limit=1', { type: 'register', client: 'c2', server: 'S1', limit: 1 }],
    ['get C x @S1', { type: 'read', name: 'C', key: 'x', server: 'S1', mode: null }],
    ['setconf S3,S4 S1,S2', { type: 'setconf', servers: ['S3', 'S4'], voters: ['S1', 'S2'] }],
  ])('%s', (text, statement) => {
    expect(lineOf(text).statement).toEqual(statement)
  })

  it.each([
    ['S1.log=', { field: 'logTerms' }, ''],
    ['S1.vote=-', { field: 'vote' }, '-'],
    ['S1.lease=37.50', { field: 'lease' }, '37.5'],
    ['S1.voters=S1S2+S3', { field: 'voters' }, 'S1S2+S3'],
    ['S4.si=2', { server: 'S4', field: 'snapshot' }, '2'],
    ['S1.kv.a.b=nil', { field: 'kv', argument: 'a.b' }, 'nil'],
    ['S1.next.S2=-', { field: 'next', argument: 'S2' }, '-'],
    ['leader=none', { type: 'leader' }, 'none'],
    ['conf=refused:in-progress', { type: 'conf' }, 'refused:in-progress'],
  ])('expect %s', (text, key, value) => {
    const { expectations } = statementOf('expect', `expect ${text}`)
    expect(expectations).toMatchObject([{ key, operator: '=', value }])
  })

  it.each([
    'ok',
    'ok:1:2',
    'ok:nil',
    'redirect:?',
    'redirect:S3',
    'fail:lost-leadership',
    'pending',
  ])('expect op.A=%s', (value) => {
    const parsed = parseScenario(`cluster S1 S2 S3\nput A x=1 @S1\nexpect op.A=${value}`)
    const line = parsed.type === 'ok' ? parsed.scenario.lines[2] : undefined
    expect(line?.statement).toMatchObject({
      expectations: [{ key: { type: 'op', name: 'A' }, value }],
    })
  })
})

describe('a line', () => {
  it('knows where its expectations stand', () => {
    const line = lineOf('  expect S1.term=1   lin=true # so')
    expect([expectationColumn(line, 0), expectationColumn(line, 1)]).toEqual([10, 22])
    expect(line).toMatchObject({ number: 3, comment: { column: 31, text: ' so' } })
  })

  it.each([
    ['A', 'A'],
    ['c1.try1', 'c1'],
  ])('the request %s is one of client %s', (name, client) => {
    expect(clientOf(name)).toBe(client)
  })
})
