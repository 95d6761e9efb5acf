import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import { CannotJudge } from '../../../../core/lib/cannot-judge'
import { judgeTrace, TraceJudge } from '../judge'
import { parseMapping } from './mapping'
import { readMessage } from './read-message'
import { verdictLines } from '../report'
import { replicated, TraceBuilder } from '../testing/trace-builder'
import { type JsonObject, traceLimits } from '../trace'

const committed = replicated()
committed.append('a', 'b', 1, [2, 1], [], 2)
const clean = committed.text()
const withLine = (line: number, text: string): string =>
  clean
    .split('\n')
    .with(line - 1, text)
    .join('\n')

describe('spellings', () => {
  const append = {
    kind: 'AppendEntries',
    term: 2,
    prevLogIndex: 3,
    prevLogTerm: 1,
    entryCount: 1,
    leaderCommit: 2,
  }
  const yes = { kind: 'AppendEntriesReply', success: true }
  const entries = [{ Term: 2 }]
  const union = {
    term: 2,
    prevLogIndex: 3,
    prevLogTerm: 1,
    entries,
    leaderCommit: 2,
    success: false,
  }
  it.each<[string, JsonObject, object, object?]>([
    [
      'Raft.AppendEntryHandler',
      { Term: 2, PrevLogIndex: 3, PrevLogTerm: 1, Entries: entries, CommittedIndex: 2 },
      append,
    ],
    [
      'ARPC',
      { term: 2, prev_idx: 3, prev_term: 1, entries: 1, leader_commit_idx: 2, in_reply_to: 7 },
      append,
    ],
    [
      'log_replication',
      { term: 2, prevLog: 3, prevLogTerm: 1, entries: [['x', 2]], commitedLogs: 2 },
      append,
      { entryTerm: 1 },
    ],
    [
      '',
      { AppendEntries: { term: '2', prevLogIndex: '3', prevLogTerm: '1', entries, commit: '2' } },
      append,
    ],
    [
      'sync',
      { term: 2, at: { i: 3, t: 1 }, entries, commit: 2 },
      append,
      { prevLogIndex: 'at.i', prevLogTerm: 'at.t' },
    ],
    ['append', union, { kind: 'unreadable', missing: ['types'] }],
    ['append', union, append, { types: { append: 'AppendEntries' } }],
    [
      'append',
      { term: 2, prevLogIndex: 3, prevLogTerm: 1, batch: entries, commit: 2 },
      { missing: ['entries'] },
    ],
    [
      'append',
      { term: 2, prevLogIndex: 3, prevLogTerm: 1, entries: [{ index: 3, term: 1 }], commit: 2 },
      { missing: ['entryIndex'] },
    ],
    ['append', { term: 1 }, { kind: 'unreadable' }],
    ['append', { term: 1 }, { kind: 'AppendEntries', prevLogIndex: 0 }, { omitsZero: true }],
    ['append_reply', { term: 2, sucess: true, lastAppended: 4 }, { ...yes, matchIndex: 4 }],
    [
      'append_entries_ok',
      { term: 2, res: false, entries, last_log_idx: 4 },
      { ...yes, success: false, matchIndex: 4 },
    ],
    ['append_entries', { term: 2, reject: false, lastLogIndex: 9 }, { ...yes, matchIndex: null }],
    ['AppendReply', { term: 2, success: 0 }, { missing: ['success'] }],
    ['AppendReply', { term: 2, success: 0 }, yes, { success: { field: 'success', yes: 0 } }],
    [
      'AppendReply',
      { term: 2, Err: 1 },
      { missing: ['success'] },
      { success: { field: 'Err', yes: '1' } },
    ],
    ['', { Term: 2, Voted: true }, { kind: 'RequestVoteReply', voteGranted: true }],
    [
      'request_vote_resp',
      { term: 2, success: true },
      { kind: 'RequestVoteReply', voteGranted: true },
    ],
    [
      'TransferSnapshot',
      { Term: 2, Snapshot: { Index: 5, Term: 1 } },
      { lastIncludedIndex: 5, lastIncludedTerm: 1 },
    ],
    ['MsgApp', { term: 2, index: 3, logTerm: 1, entries, commit: 2, reject: false }, append],
    [
      '3',
      { term: 2 },
      { kind: 'AppendEntries', prevLogIndex: 0, entryCount: 0 },
      { types: { 3: 'MsgApp' } },
    ],
    ['MsgAppResp', { term: 2, index: 4 }, { ...yes, matchIndex: 4 }],
    ['MsgAppResp', { term: 2 }, { kind: 'HeartbeatReply' }],
    [
      'MsgHeartbeat',
      { term: 2, commit: 2, index: 0, logTerm: 0 },
      { kind: 'Heartbeat', leaderCommit: 2 },
    ],
    ['MsgVote', { term: 1 }, { kind: 'RequestVote', lastLogIndex: 0, lastLogTerm: 0 }],
    ['MsgVoteResp', { term: 1 }, { voteGranted: true }],
    [
      'MsgSnap',
      { term: 2, snapshot: { metadata: { index: 5, term: 1 } } },
      { lastIncludedIndex: 5 },
    ],
    ['append', { key: 1 }, { missing: ['types'] }],
    [
      'append',
      { ...union, success: undefined, prevLogIndex: 0, entries: [{ index: 0, term: 0 }] },
      { missing: ['entryIndex'] },
    ],
    ['gossip', { term: 2 }, { missing: ['types'] }],
    ['gossip', { term: 2 }, { kind: 'other' }, { types: { gossip: 'ignore' } }],
  ])('%s %j', (name, body, expected, mapping = {}) => {
    expect(readMessage(name, body, null, parseMapping(mapping)).message).toMatchObject(expected)
  })

  it.each([
    [0, 0],
    [0, -1],
    [-1, -1],
    [-1, null],
    [1, 0],
  ])('a log may begin after index %d of term %s', (origin, none) => {
    const t = new TraceBuilder()
    const start = [origin, none as number] as const
    t.elect('a', 'b', 1, start)
    t.accept(t.append('a', 'b', 1, start, [1], origin))
    t.append('a', 'b', 1, [origin + 1, 1], [1], origin + 1)
    expect(t.verdict()).toMatchObject({
      result: 'nothing forbidden',
      read: { committed: origin + 1 },
    })
    t.append('a', 'b', 1, [origin + 2, 1], [], origin + 2)
    expect(t.verdict().finding?.text).toContain(`commit index ${origin + 2}`)
  })

  it('drafts a mapping, which works as an argument and in the start line', () => {
    const text = clean.replace('"success":true', '"Err":1')
    expect(judgeTrace(text)).toMatchObject({
      result: 'cannot be judged',
      draftMapping: { success: { field: '<Err>' } },
    })
    const mapping = { success: { field: 'Err', yes: 1 } }
    expect(judgeTrace(text, parseMapping(mapping))).toEqual(committed.verdict())
    expect(judgeTrace(text.replace('{', `{"mapping":${JSON.stringify(mapping)},`))).toEqual(
      committed.verdict(),
    )
  })

  it.each([
    ['[]', 'is a JSON object'],
    ['{"__proto__":"x"}', '"__proto__" is unknown'],
    ['{"success":"<Err>"}', 'placeholder'],
    ['{"term":{"field":"t","yes":1}}', "must be a field's name"],
    ['{"types":{"x":"y"}}', '"types.x" must be'],
  ])('refuses the mapping %s', (json, error) => {
    expect(() => parseMapping(JSON.parse(json))).toThrow(error)
  })
})

describe('lines', () => {
  it.each([
    ['a byte order mark and CRLF', `\ufeff${clean.replaceAll('\n', '\r\n')}`],
    ['log prefixes', clean.replaceAll(/^\{/gm, '12:00:01 [raft {1 2}] {')],
    ['several objects on a line', clean.replaceAll('\n', '')],
    ['other output', clean.replaceAll('\n', '\n=== RUN {"level":"info"}\n')],
    ['half a last line', `${clean}{"ev":"send","id":`],
    ['no recv', clean.replaceAll(/.*"recv".*\n/g, '')],
    ['events in capitals', clean.replace('"recv","id":4', '"Recv","id":4')],
    ['no reply ids', clean.replaceAll(/,"re":\d+/g, '')],
    ['64-bit ids', clean.replaceAll(/"(id|re)":/g, '$&922337203685477580')],
    [
      'names of prototypes',
      clean.replaceAll('"a"', '"__proto__"').replaceAll('"b"', '"constructor"'),
    ],
    [
      'boot lines for members',
      withLine(1, ['a', 'b', 'c'].map((node) => JSON.stringify({ ev: 'boot', node })).join('\n')),
    ],
  ])('reads %s', (_, text) => {
    const { notApplied } = committed.verdict()
    expect(judgeTrace(text)).toMatchObject({
      result: 'nothing forbidden',
      read: { messages: 5, committed: 2 },
      notApplied,
    })
    expect(judgeTrace(text.replace('"leaderCommit":2', '"leaderCommit":3')).finding?.rule).toBe(
      'commit-without-majority',
    )
  })

  it('reads pieces of any size', () => {
    const judge = new TraceJudge()
    for (const character of clean.replaceAll('\n', '\r\n')) judge.write(character)
    expect(judge.end()).toEqual(committed.verdict())
  })

  it('judges each run by itself, and counts what it skips', () => {
    const text = `${clean}{"ev":"se\nFAIL\n${clean.replaceAll('"a"', '"d"')}`
    expect(judgeTrace(text)).toMatchObject({
      result: 'nothing forbidden',
      read: { runs: 2, messages: 10 },
      skipped: { 'incomplete last line': 1, 'lines of other output': 1 },
    })
  })

  it('does not match a reply by a msg_id that was used twice', () => {
    const t = replicated()
    const request = { term: 1, prevLogTerm: 1, entries: [], leaderCommit: 0, msg_id: 1 }
    for (const prevLogIndex of [2, 3]) t.send('a', 'b', { ...request, prevLogIndex })
    t.send('b', 'a', { term: 1, success: true, in_reply_to: 1 })
    expect(t.verdict().result).toBe('nothing forbidden')
    const distinct = t.text().replace('"msg_id":1', '"msg_id":2')
    expect(judgeTrace(distinct).finding?.rule).toBe('accepts-mismatch')
  })

  it("keeps a forwarded message's msg_id apart from the server's own", () => {
    const t = replicated()
    t.append('a', 'c', 1)
    t.send('a', 'c', { term: 1, prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 0, msg_id: 1 })
    t.send('a', 'c', { type: 'read', msg_id: 1 })
    t.send('c', 'a', { type: 'read_ok', in_reply_to: 1 })
    t.send('c', 'a', { term: 1, success: true, in_reply_to: 1 })
    expect(t.verdict().finding?.rule).toBe('accepts-mismatch')
  })

  it('counts no majorities if only some servers have boot lines', () => {
    expect(judgeTrace(withLine(1, '{"ev":"boot","node":"b"}')).result).toBe('nothing forbidden')
  })

  it('passes on an omitted leaderCommit as 0', () => {
    expect(readMessage('MsgApp', { term: 1 }, null, parseMapping({})).commitIndex).toBe(0)
  })

  it('tells 64-bit commands apart', () => {
    const t = replicated()
    t.append('a', 'c', 1, [0, 0], [{ term: 1, command: 'y' }])
    const text = t.text().replace('"x"', '9007199254740992')
    expect(judgeTrace(text.replace('"y"', '9007199254740992')).finding).toBeNull()
    expect(judgeTrace(text.replace('"y"', '9007199254740993')).finding?.text).toMatch(
      /command 9007199254740993$/,
    )
  })

  const echoed = replicated()
  echoed.send('a', 'c', { term: 1, lastIncludedIndex: 1, lastIncludedTerm: 1 })
  echoed.send('c', 'a', { term: 1, lastIncludedIndex: 1 })
  const busy = replicated()
  for (let i = 0; i < 20; i++) busy.accept(busy.append('a', 'b', 1, [2, 1], [], 2))
  it.each([
    ['No line is an event', 'PASS\n'],
    ['no RequestVote or AppendEntries', new TraceBuilder().text()],
    ['Line 5: the event is not valid JSON', withLine(5, '{"ev":"rec')],
    ['Line 9: the event is not valid JSON', withLine(9, 'cv","id":8}')],
    ['Line 5: recv names id 4', withLine(4, '')],
    ['it answers line 6, which has no recv', withLine(7, '')],
    ['re names no earlier message', clean.replace('"re":6', '"re":4')],
    ['src or dest is missing', clean.replace('"src":"a"', '"src":null')],
    ["a is not among the start line's nodes", clean.replace('"a"', '"A"')],
    ['only a sends', busy.text().replaceAll(/.*"re":.*\n.*\n/g, '')],
    ['no reply to RequestVote is ever delivered', busy.text().replaceAll(/("re":.*\n).*\n/g, '$1')],
    ['Line 5: the event has no name', withLine(5, '{"t":1,"id":4}')],
    [
      'is ever a yes',
      clean
        .replace('"success":true', '"Err":1')
        .replace('{', '{"mapping":{"success":{"field":"Err","yes":0}},'),
    ],
    [
      'is read as AppendEntriesReply',
      clean.replace('"voteGranted":true},"re":2', '"success":true}'),
    ],
    ['from A to b', clean.replace('"src":"b","dest":"a"', '"src":"b","dest":"A"')],
    ['needs "ev":"send"', clean.replace('"send","id":4', '"reply","id":4')],
    ['a snapshot or the reply to one', echoed.text()],
    [
      'no such request',
      clean.replace(/\{"term":1,"prevLog.*\}\}/, '{"type":"forward"}}').replace(',"re":6', ''),
    ],
  ])('cannot be judged: %s', (problem, text) => {
    const verdict = judgeTrace(text)
    expect(verdict).toMatchObject({ result: 'cannot be judged', finding: null })
    expect(verdict.problems[0]).toContain(problem)
  })

  it('still accuses after a gap where two lines are the whole proof', () => {
    const t = replicated()
    t.add({ ev: 'recv', id: 99 })
    t.append('c', 'b', 1)
    expect(t.verdict().finding?.rule).toBe('two-leaders')
  })

  it.each([
    ['same id as line 2', () => clean + withLine(1, '')],
    ['"late" must be true or false', () => new TraceBuilder({ late: 'yes' }).text()],
    ['more than 100 servers', () => new TraceBuilder({ nodes: [...Array(101).keys()] }).text()],
    ['more than 16,000,000 characters', () => 'x'.repeat(traceLimits.lineLength + 1)],
  ])('refuses: %s', (error, text) => {
    expect(() => judgeTrace(text())).toThrow(error)
  })

  it('calls a server that is named by a number a server', () => {
    const text = clean.replaceAll('"a"', '0').replace('"leaderCommit":2', '"leaderCommit":3')
    expect(judgeTrace(text).finding).toMatchObject({
      node: '0',
      text: expect.stringMatching(/^server 0 announces/),
    })
  })

  it('reads commands and terms in two lists, with the drafted mapping', () => {
    const text = clean.replace(/\[\{.*\}\]/, '{"logs":[7,8],"terms":[1,1]}')
    expect(judgeTrace(text).draftMapping).toEqual({ entries: '<entries.logs or entries.terms>' })
    const mapping = parseMapping({ entries: 'entries.terms', entryTerm: '.' })
    expect(judgeTrace(text, mapping)).toMatchObject({
      result: 'nothing forbidden',
      read: { committed: 2 },
    })
  })

  it('keeps control characters out of its words', () => {
    const text = clean
      .replaceAll('"a"', '"\\u001b[2J\\n"')
      .replace('"leaderCommit":2', '"leaderCommit":3')
    expect(verdictLines(judgeTrace(text))[0]).toContain('\\u001b[2J\\u000a announces')
  })

  it('gives a verdict or CannotJudge for any value in any field', async () => {
    const value = /(?<=:)(\d+|"\w+"|true)/g
    const places = fc.nat({ max: clean.match(value)?.length ?? 0 })
    const property = fc.property(places, fc.json(), (place, json) => {
      let at = 0
      try {
        return (
          verdictLines(judgeTrace(clean.replaceAll(value, (old) => (at++ === place ? json : old))))
            .length > 0
        )
      } catch (error) {
        return error instanceof CannotJudge
      }
    })
    await fc.assert(property, { seed: 1, numRuns: 500 })
  })
})
