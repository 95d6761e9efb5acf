import { describe, expect, it } from 'vitest'

import { recorderAssumptions, wholeAndInOrder } from '../../../../core/lib/assumptions'
import { judgeTrace } from '../judge'
import { verdictJson, verdictLines } from '../report'
import { replicated, TraceBuilder } from '../testing/trace-builder'

type Line = Record<string, unknown>

const judgeLines = (lines: readonly Line[]) =>
  judgeTrace(lines.map((line) => JSON.stringify(line)).join('\n'))

/** c accepts a request after entries that it never got. */
function mismatch(start: object = {}) {
  const t = replicated(start)
  t.accept(t.append('a', 'c', 1, [2, 1]))
  return t
}

/** Gives the nth message the id `idOf(n)`. */
function renumbered({ lines }: TraceBuilder, idOf: (n: number) => unknown): Line[] {
  const ids = new Map(
    lines.filter(({ ev }) => ev === 'send').map(({ id }, at) => [id, idOf(at + 1)]),
  )
  return lines.map((line) => ({ ...line, id: ids.get(line.id), re: ids.get(line.re) }))
}

const refused = (text: string) => ({
  result: 'cannot be judged',
  problems: expect.arrayContaining([expect.stringContaining(text)]),
})

describe('a finding says what it assumes', () => {
  it('two votes are a full proof', () => {
    const t = replicated()
    t.grant(t.stand('c', 'b', 1))
    expect(verdictLines(t.verdict())[0]).toMatch(/^Forbidden at line 12: b votes/)
    expect(verdictJson(t.verdict())).toMatchObject({ assumes: [] })
  })

  it('a vote without an id may answer a request that is missing', () => {
    const t = replicated()
    t.stand('c', 'b', 1)
    t.send('b', 'c', { term: 1, voteGranted: true })
    expect(t.verdict().finding).toMatchObject({ rule: 'two-votes', assumes: wholeAndInOrder })
  })

  it.each([
    [{}, 'Forbidden, unless lines are missing or out of order: at line 12,', wholeAndInOrder],
    [
      { vouches: ['lines-in-order'] },
      'Forbidden, unless lines are missing: ',
      ['no-missing-lines'],
    ],
    [{ complete: true }, 'Forbidden at line 12: ', []],
  ])('with %j', (start, beginning, assumes) => {
    const verdict = judgeLines(renumbered(mismatch(start), (n) => n))
    expect(verdictLines(verdict)[0]).toContain(beginning)
    expect(verdictJson(verdict)).toMatchObject({ result: 'forbidden', assumes })
  })

  it('two votes may be of two runs if all servers begin anew', () => {
    const t = replicated()
    for (const node of ['a', 'b', 'c']) t.restart(node)
    t.elect('c', 'b', 1)
    expect(t.verdict().finding).toMatchObject({
      rule: 'two-votes',
      assumes: ['no-missing-lines', 'disks-survive'],
    })
  })

  it('refuses a misspelt assumption', () => {
    expect(() => mismatch({ vouches: ['order'] }).verdict()).toThrow('a list of no-missing-lines')
  })

  it('prefers a later full proof, unless the recorder vouches', () => {
    const [plain, vouched] = [mismatch(), mismatch({ complete: true })]
    for (const t of [plain, vouched]) t.append('c', 'b', 1)
    expect(plain.verdict()).toMatchObject({
      finding: { rule: 'two-leaders', assumes: [] },
      earlier: { rule: 'accepts-mismatch' },
      later: [],
    })
    const told = verdictLines(plain.verdict()).filter((line) => /c accepts|line 10/.test(line))
    expect(told).toEqual([
      expect.stringMatching(/^An earlier finding, unless .*: at line 12, c accepts/),
    ])
    expect(vouched.verdict()).toMatchObject({
      finding: { rule: 'accepts-mismatch' },
      earlier: null,
    })
  })
})

describe('the file speaks against an assumption', () => {
  const jumping = (n: number) => (n > 4 ? n + 2 : n)

  it.each([
    [
      {},
      'Forbidden, unless lines are missing (the ids jump at line 10) or out of order: at line 12',
    ],
    [{ complete: true }, 'Forbidden at line 12'],
  ])('the ids jump, with %j', (start, beginning) => {
    const verdict = judgeLines(renumbered(mismatch(start), jumping))
    expect(verdictLines(verdict)[0]).toContain(beginning)
    expect(verdict.finding?.proof).toMatchObject([{ line: 10 }])
  })

  it('a hole after the finding is not named', () => {
    const t = mismatch()
    t.append('a', 'b', 1)
    const { finding } = judgeLines(renumbered(t, (n) => (n > 6 ? n + 1 : n)))
    expect([finding?.line, finding?.hole]).toEqual([12, undefined])
  })

  it('a full proof stands all the same', () => {
    const t = mismatch()
    t.append('c', 'b', 1)
    expect(judgeLines(renumbered(t, jumping))).toMatchObject({
      finding: { rule: 'two-leaders', assumes: [] },
      earlier: { rule: 'accepts-mismatch', hole: 'the ids jump at line 10' },
    })
  })

  it.each<[string, (n: number) => unknown, number?]>([
    ['count from 400', (n) => n + 400],
    ['count in tens', (n) => n * 10, 4],
    ['are exchanged', (n) => [1, 3, 2, 4, 5, 6][n - 1]],
    ['have a range for each side', (n) => (n % 2) * 1000 + Math.ceil(n / 2), 2],
    ['have a range for each server', (n) => [101, 201, 102, 202, 103, 301][n - 1], 4],
    ['begin a new thousand', (n) => (n > 4 ? 1996 + n : 1000 + n), 10],
    ['are texts', (n) => `m${jumping(n)}`],
  ])('ids that %s withdraw no finding', (_, idOf, holeLine) => {
    const verdict = judgeLines(renumbered(mismatch(), idOf))
    expect(verdict.finding?.hole).toBe(holeLine && `the ids jump at line ${holeLine}`)
    expect(verdict).toMatchObject({
      finding: { rule: 'accepts-mismatch', assumes: wholeAndInOrder },
      remarks: [],
    })
  })

  it('seq shows a missing recv, which the ids cannot', () => {
    const lines = replicated({ complete: true }).lines.map((line, seq) => ({ ...line, seq }))
    expect(judgeLines(lines).result).toBe('nothing forbidden')
    expect(judgeLines(lines.toSpliced(4, 1))).toMatchObject(refused('seq goes from 3 to 5'))
    expect(judgeLines(lines.toSpliced(4, 0, ...lines.slice(4, 5)))).toMatchObject(
      refused('from 4 to 4'),
    )
  })

  it('a whole seq counts for more than ids that jump', () => {
    const lines = renumbered(mismatch({ complete: true }), jumping)
    expect(judgeLines(lines.map((line, seq) => ({ ...line, seq }))).result).toBe('forbidden')
  })

  it('a gap withdraws the repeats after it', () => {
    const t = mismatch()
    t.add({ ev: 'recv', id: 99 })
    t.accept(t.append('a', 'c', 1, [2, 1]))
    expect(t.verdict()).toMatchObject({ finding: { line: 12 }, later: [] })
  })

  it('applying 2 and then 1 is no restart', () => {
    const t = replicated()
    t.commit()
    for (const index of [2, 1]) t.apply('b', index)
    expect(t.verdict().finding?.rule).toBe('applies-out-of-order')
  })

  it('the run begins in term 7', () => {
    const t = new TraceBuilder()
    t.accept(t.append('a', 'b', 7, [41, 6], [7], 41))
    expect(t.verdict()).toMatchObject(refused('begins in term 7'))
  })

  it('a server applies from 1 again, which is a finding only if the recorder vouches', () => {
    const [plain, vouched] = [replicated(), replicated({ complete: true })]
    for (const t of [plain, vouched]) {
      t.commit()
      for (const index of [1, 2, 1]) t.apply('b', index)
    }
    expect(plain.verdict()).toMatchObject(refused('as after a restart'))
    expect(vouched.verdict().finding?.rule).toBe('applies-out-of-order')
  })

  it('a leader seems to have a second name', () => {
    const t = replicated()
    t.add({ ev: 'boot', node: 'a.local' })
    t.append('a.local', 'b', 1, [2, 1])
    expect(t.verdict()).toMatchObject(refused('Give each server one name'))
  })

  it('one server never gets a reply', () => {
    const t = replicated()
    t.undelivered(t.grant(t.stand('b', 'a', 2, [2, 1])))
    for (let i = 0; i < 5; i++) t.undelivered(t.accept(t.append('b', 'a', 2, [2, 1])))
    expect(t.verdict()).toMatchObject(refused('none of the 6 replies to b'))
  })

  it.each([6, 11, 12, 14])('a clock that passes midnight at line %d is no sign', (midnight) => {
    const t = mismatch()
    for (let i = 0; i < 2; i++) t.accept(t.append('a', 'c', 1))
    t.refuse(t.append('a', 'b', 1, [9, 1]))
    t.stand('b', 'c', 2, [2, 1])
    const lines = t.lines.map((line, at) => ({ ...line, t: (86_401 - midnight + at) % 86_400 }))
    expect(judgeLines(lines).finding).toMatchObject({
      rule: 'accepts-mismatch',
      assumes: wholeAndInOrder,
    })
  })

  it('a state is older than an acknowledgement', () => {
    const t = new TraceBuilder({ states: true })
    for (const node of ['a', 'b', 'c']) t.add({ ev: 'state', node, log: [] })
    t.elect('a', 'b', 1)
    t.accept(t.append('a', 'b', 1, [0, 0], [1]))
    t.add({ ev: 'state', node: 'a', log: [1], commitIndex: 1 })
    expect(t.verdict()).toMatchObject(refused('the last state of b, in line 3'))
  })
})

describe('nothing that could hide a finding is skipped in silence', () => {
  function clearsVote(start: object, write: (votedFor: string | null) => object) {
    const t = replicated(start)
    for (const votedFor of ['a', null]) t.add({ ev: 'state', node: 'b', ...write(votedFor) })
    return t.verdict()
  }
  const plain = (votedFor: string | null) => ({ currentTerm: 1, votedFor })

  it.each<[string, object, (votedFor: string | null) => object]>([
    ['Write "states": true', {}, plain],
    ['Write "states": true', { state: true }, plain],
    ['"vars.votedFor" is not read', { states: true }, (vote) => ({ vars: plain(vote) })],
    ['"choice" is not read', { states: true }, (choice) => ({ currentTerm: 1, choice })],
    ['the event "status"', { states: true }, (vote) => ({ ...plain(vote), ev: 'status' })],
    [
      'leaves out only votedFor',
      { states: true },
      (vote) => (vote ? plain(vote) : { currentTerm: 1 }),
    ],
  ])('%s', (text, start, write) => {
    expect(clearsVote(start, write)).toMatchObject(refused(text))
  })

  it('reads "states": 1, "term" and a state whose role is a number', () => {
    expect(clearsVote({ states: 1 }, (votedFor) => ({ term: 1, votedFor, role: 2 }))).toMatchObject(
      {
        finding: { rule: 'vote-changes', assumes: recorderAssumptions },
        remarks: [{ text: expect.stringContaining('are not read: role') }],
      },
    )
  })

  it('a state with only what has changed passes', () => {
    const partial = (vote: string | null) => (vote ? plain(vote) : { currentTerm: 1, log: [1, 1] })
    expect(clearsVote({ states: true }, partial).result).toBe('nothing forbidden')
  })

  it("a client's boot line turns no rule off", () => {
    const t = replicated()
    t.add({ ev: 'boot', node: 'client1' })
    t.append('a', 'b', 1, [2, 1], [1], 3)
    expect(t.verdict().finding?.rule).toBe('commit-without-majority')
  })

  it('a dying server may answer what it got before its crash', () => {
    const t = replicated()
    t.append('a', 'b', 1)
    t.add({ ev: 'crash', node: 'b' })
    t.append('a', 'b', 1)
    t.send('b', 'a', { term: 1, success: true })
    expect(t.verdict().result).toBe('nothing forbidden')
  })

  it('a server answers a new request after its crash', () => {
    const t = replicated()
    t.add({ ev: 'crash', node: 'b' })
    t.grant(t.stand('c', 'b', 1))
    expect(t.verdict()).toMatchObject(refused('a boot line is missing'))
  })
})

it.each([
  "DEBUG timer {'id': 3, 't': 0.15}",
  '{\n  "type": "start",\n  "node": "a"\n}',
  `{"msg":"got {'ev': 'timeout', 'role': <Role.LEADER: 2>}"}`,
])('%j is other output', (output) => {
  const text = replicated().text().replace('\n', `\n${output}\n`)
  expect(judgeTrace(text).result).toBe('nothing forbidden')
})

it("reads applies from a logger's dicts beside bare messages", () => {
  const t = replicated()
  for (const [node, command] of Object.entries({ a: 'x', b: 'y' }))
    t.add({ msg: `{'ev': 'apply', 'node': '${node}', 'index': 1, 'command': '${command}'}` })
  expect(t.verdict().finding?.rule).toBe('applies-differently')
})

it('a request that really has term 0 withdraws no finding', () => {
  const t = replicated({ mapping: { term: 'term' } })
  t.stand('c', 'a', 0)
  t.elect('c', 'b', 1)
  expect(t.verdict().finding?.rule).toBe('two-votes')
})

it('a mapped nextIndex acknowledges nothing that the follower never got', () => {
  const t = replicated({ mapping: { nextIndex: 'next' } })
  t.accept(t.append('a', 'b', 1, [2, 1]), { next: 4 })
  t.append('a', 'b', 1, [2, 1], [1], 3)
  expect(t.verdict().finding?.rule).toBe('commit-without-majority')
})

it('a mapping that gives requests term 0 accuses no server', () => {
  const t = new TraceBuilder({ mapping: { term: 'vT' } })
  for (const src of ['a', 'b'])
    t.send(src, 'c', {
      vT: 0,
      cT: t.lines.length,
      prevLogIndex: 0,
      prevLogTerm: 0,
      leaderCommit: 0,
    })
  expect(t.verdict()).toMatchObject(refused('gives this request term 0'))
})

describe('the right server is blamed', () => {
  /** The reply to an overtaken request is all that the leader has when it commits entry 4. */
  function commitsOn(reply: object, start: object = {}) {
    const t = replicated({ complete: true, ...start })
    t.undelivered(t.accept(t.append('a', 'b', 1, [2, 1], [1, 1])))
    t.accept(t.append('a', 'b', 1, [2, 1], [1]), reply)
    t.append('a', 'b', 1, [4, 1], [], 4)
    return t.verdict()
  }

  it.each([
    [{ next_index: 5 }, { nextIndex: '<next_index>' }],
    [{ progress: { upTo: 4 } }, { matchIndex: '<progress.upTo>' }],
  ])('%j may explain a commit', (reply, draftMapping) => {
    expect(commitsOn(reply)).toMatchObject({ ...refused('which is not read'), draftMapping })
    const ignored = commitsOn(reply, { mapping: { matchIndex: null } })
    expect(ignored.finding?.rule).toBe('commit-without-majority')
  })

  it.each([{ next_index: 4 }, { msg_id: 4 }, { Me: 4 }, { sentAt: 900 }])(
    '%j does not',
    (reply) => {
      expect(commitsOn(reply).finding).toMatchObject({
        rule: 'commit-without-majority',
        assumes: ['fixed-voters'],
      })
    },
  )

  it("a leader gives its placeholder an entry's term", () => {
    const t = new TraceBuilder({ compacts: false })
    t.elect('a', 'b', 2, [1, 0])
    t.accept(t.append('a', 'b', 2, [0, 0], [0, 2, 2]))
    t.refuse(t.append('a', 'b', 2, [1, 2], [2, 2]))
    expect(t.verdict()).toMatchObject({
      finding: { rule: 'leader-rewrites', node: 'a' },
      later: [],
    })
  })

  it('a later leader takes prevLogTerm from the next entry', () => {
    const t = replicated({ compacts: false })
    t.elect('a', 'b', 2, [2, 1])
    t.accept(t.append('a', 'b', 2, [2, 1], [2]))
    t.elect('a', 'b', 3, [3, 2])
    t.refuse(t.append('a', 'b', 3, [2, 2]))
    expect(t.verdict()).toMatchObject({ finding: { rule: 'entry-differs', node: 'a' }, later: [] })
  })
})

describe('a line of other output', () => {
  const withLine = (t: TraceBuilder, at: number, line: string) =>
    judgeTrace(t.text().split('\n').toSpliced(at, 0, line).join('\n'))

  it.each([
    ['... 310 lines omitted ...', 9, 'cannot be judged'],
    ['[Output was truncated]', 9, 'cannot be judged'],
    ['... 310 lines omitted ...', 0, 'forbidden'],
    ['... 310 lines omitted ...', 13, 'forbidden'],
    ['... [truncated] ...', 9, 'cannot be judged'],
    ['[log truncated: 310 lines omitted]', 9, 'cannot be judged'],
    ['node.py line 88: log truncated', 9, 'forbidden'],
    ['network: dropped 3 messages', 9, 'forbidden'],
  ])('%j after line %i leaves a mismatch %s', (line, at, result) => {
    expect(withLine(mismatch(), at, line).result).toBe(result)
  })

  it.each([
    ['... 310 lines omitted ...', 'lines-cut'],
    ['level=info ev=apply node=a index=1', 'logfmt-event'],
    ['{"src":"c1","dest":"a","body":{"msg_id":1}}', 'headless-event'],
    ['"dest":"c","body":{"term":1,"voteGranted":true}}', 'headless-event'],
  ])('%j is named in a pass', (line, name) => {
    expect(withLine(replicated(), 9, line).remarks).toContainEqual({
      name,
      text: expect.stringContaining('Line 10'),
    })
  })
})

it('two fields that disagree about the entries leave two votes a full proof', () => {
  const t = replicated()
  const heartbeat = { term: 1, prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 0 }
  t.send('a', 'b', { ...heartbeat, entries: null, numEntries: 2 })
  t.grant(t.stand('c', 'b', 1))
  expect(t.verdict().finding).toMatchObject({ rule: 'two-votes', assumes: [] })
})

it('an unlisted server that is addressed beside all listed ones excuses no finding', () => {
  const t = replicated()
  t.add({ ev: 'boot', node: 'd' })
  for (const follower of ['b', 'c', 'd']) t.append('a', follower, 1, [2, 1])
  t.append('c', 'b', 1)
  expect(t.verdict().finding?.rule).toBe('two-leaders')
})

it('a second name is still suspected beside an unlisted server', () => {
  const t = replicated()
  t.add({ ev: 'boot', node: 'd' })
  for (const follower of ['b', 'c', 'd']) t.append('a', follower, 1, [2, 1])
  t.add({ ev: 'boot', node: 'a.local' })
  t.append('a.local', 'b', 1, [2, 1])
  expect(t.verdict()).toMatchObject(refused('Give each server one name'))
})

it.each([
  [{ op: 'put', args: ['x', 1] }, true],
  [{ op: 1, key: 'x' }, true],
  [{ op: { type: 'put' }, key: 'x' }, true],
  [{ key: 'x', value: 1 }, true],
  [{ op: 'cas', key: 'x', to: 1 }, true],
  [{ op: 'put', key: 'x', value: 1 }, false],
])('remarks on a part of %j that is not compared: %s', (fields, isRemarked) => {
  const [applied, sent] = [replicated(), replicated()]
  applied.add({ ev: 'apply', node: 'a', index: 1, ...fields })
  sent.append('a', 'b', 1, [2, 1], [{ term: 1, ...fields }])
  for (const t of [applied, sent])
    expect(t.verdict().remarks.some(({ name }) => name === 'unread-operand')).toBe(isRemarked)
})

it.each([
  [3, []],
  [4, ['no-missing-lines']],
])('another command after entry 2, whose own index is %d, assumes %j', (index, assumes) => {
  const t = replicated()
  t.append('a', 'b', 1, [2, 1], [{ term: 1, index: 3, command: 'y' }])
  t.append('a', 'c', 1, [2, 1], [{ term: 1, index, command: 'z' }])
  const withJump = judgeLines(renumbered(t, (n) => (n > 4 ? n + 2 : n)))
  for (const { finding } of [t.verdict(), withJump])
    expect(finding).toMatchObject({ rule: 'entry-differs', assumes })
})

it('ids that count in twos are no sign, although many fit the count of the events', () => {
  const t = replicated()
  t.undelivered(t.append('a', 'b', 1))
  t.accept(t.append('a', 'c', 1, [2, 1]))
  const lines = renumbered(t, (n) => 2 * n).filter(
    ({ ev }) => ev === 'start' || ev === 'send' || ev === 'recv',
  )
  expect(judgeLines(lines).finding?.rule).toBe('accepts-mismatch')
})

it('an ok that is true beside every answer withdraws no finding', () => {
  const t = replicated()
  t.accept(t.append('a', 'b', 1), { ok: true })
  t.reply(t.append('a', 'c', 1, [2, 1]), { success: false, ok: true })
  t.grant(t.stand('c', 'b', 1))
  expect(t.verdict().finding?.rule).toBe('two-votes')
})

it('remarks on an index that one server applies without a command', () => {
  const t = replicated()
  t.add({ ev: 'apply', node: 'a', index: 1, command: 'x' })
  t.add({ ev: 'apply', node: 'b', index: 1, command: null })
  expect(t.verdict().remarks.map(({ name }) => name)).toContain('partial-command')
})

it('refuses a draft’s list of choices as a message’s type', () => {
  const types = { Ping: 'Heartbeat, AppendEntries, one of them with Reply, or ignore' }
  expect(() => replicated({ mapping: { types } }).verdict()).toThrow('"types.Ping" must be')
})

describe('a pass in which a server refuses a committed entry that it had', () => {
  function refusal(start: object = {}) {
    const t = replicated(start)
    t.accept(t.append('a', 'b', 1, [2, 1], [], 2))
    t.refuse(t.append('a', 'b', 1, [2, 1], [], 2))
    return t
  }

  it.each([{}, { compacts: true, complete: true }])('says so first, with %j', (start) => {
    const verdict = refusal(start).verdict()
    expect(verdict.result).toBe('nothing forbidden')
    expect(verdictLines(verdict)[0]).toBe(
      'Nothing forbidden only if b has compacted its log: at line 16, b refuses entry 2 of term 1, which it had at line 8, and the trace shows no snapshot.',
    )
  })

  it.each<[string, (t: TraceBuilder) => unknown]>([
    ['a message', (t) => t.send('a', 'c', { term: 1, lastIncludedIndex: 2, lastIncludedTerm: 1 })],
    ['an apply line', (t) => t.add({ ev: 'apply', node: 'b', index: 2, snapshot: true })],
    [
      'a state',
      (t) => t.add({ ev: 'state', node: 'b', lastIncludedIndex: 2, lastIncludedTerm: 1, log: [] }),
    ],
  ])('is a plain pass if %s shows a snapshot', (_, showSnapshot) => {
    const t = refusal({ states: true })
    showSnapshot(t)
    expect(verdictLines(t.verdict())[0]).toMatch(/^Nothing forbidden in this trace/)
  })
})

describe('the first line names the cause', () => {
  it.each(['a', 'b'])('of the own log of %s', (server) => {
    const { lines } = replicated()
    const isOwn = ({ ev, src, id }: Line) =>
      ev === 'start' || (ev === 'send' ? src : lines[Number(id) - 1]?.['dest']) === server
    expect(verdictLines(judgeLines(lines.filter(isOwn)))[0]).toContain(
      `one server's own log: only ${server} sends`,
    )
  })

  it('of a follower’s own log without a start line', () => {
    const own = replicated().lines.filter(
      ({ ev, src, id }) => src === 'b' || (ev === 'recv' && id === 2),
    )
    expect(verdictLines(judgeLines(own))[0]).toContain("one server's own log")
  })

  it('of a new leader’s heartbeat without a position, which is no reply', () => {
    const t = replicated()
    t.elect('b', 'a', 2, [2, 1])
    t.send('b', 'a', { type: 'append_entries', term: 2, leaderCommit: 0, entries: [] })
    expect(verdictLines(t.verdict())[0]).toContain('append_entries has no prevLogIndex')
  })

  it('of a leader’s own log with a damaged line, and accuses no server', () => {
    const own = replicated().lines.filter(({ ev, src }) => ev === 'start' || src === 'a')
    expect(judgeLines([...own, { ev: 'recv' }])).toMatchObject(refused("one server's own log"))
  })

  it.each([
    ['"ev":"sent"', 'needs "ev":"send"'],
    ['"ev":send', 'not valid JSON'],
  ])('of send lines that all have %s', (slip, cause) => {
    const verdict = judgeTrace(replicated().text().replaceAll('"ev":"send"', slip))
    expect(verdictLines(verdict)[0]).toContain(cause)
  })

  it('of a damaged line after the first message', () => {
    const [start, request, ...rest] = replicated().text().split('\n')
    const verdict = judgeTrace([start, request, '{"ev":"send","id":}', rest[0]].join('\n'))
    expect(verdictLines(verdict)[0]).toContain('not valid JSON')
  })

  function twoVotes(reply: object, start = {}) {
    const t = new TraceBuilder(start)
    for (const candidate of ['a', 'c']) {
      t.send(candidate, 'b', { type: 'request_vote', term: 1, lastLogIndex: 0, lastLogTerm: 0 })
      t.send('b', candidate, { term: 1, ...reply })
    }
    return t.verdict()
  }

  it.each([
    [{ type: 'response_vote' }, { field: 'type', yes: 'response_vote' }],
    [
      { type: 'response_vote', lastLogIndex: 0 },
      { field: 'type', yes: 'response_vote' },
    ],
    [{ type: 'Vote' }, { field: 'type', yes: 'Vote' }],
    [{ type: 'request_vote', ans: true }, 'ans'],
  ])('of the reply %j, and its draft finds the mistake', (reply, voteGranted) => {
    const verdict = twoVotes(reply)
    expect(verdictLines(verdict)[0]).toContain(
      `${reply.type} seems to be a reply, but has no voteGranted`,
    )
    const mapping = JSON.parse(JSON.stringify(verdict.draftMapping).replaceAll(/[<>]/g, ''))
    expect(mapping).toEqual({ voteGranted })
    expect(twoVotes(reply, { mapping }).finding?.rule).toBe('two-votes')
  })

  it.each([
    ['denied', false],
    ['notDenied', true],
    ['notGranted', false],
  ])('of a reply with the field %s, whose draft asks which value means yes', (field, yes) => {
    const reply = { type: 'Vote', [field]: yes }
    expect(twoVotes(reply).draftMapping).toEqual({
      voteGranted: { field: `<${field}>`, yes: expect.stringContaining('<true or false') },
    })
    const mapping = { voteGranted: { field, yes } }
    expect(twoVotes(reply, { mapping }).finding?.rule).toBe('two-votes')
  })

  it('of a reply with two fields that differ in which value means yes, which the draft asks for', () => {
    const t = new TraceBuilder({})
    t.send('a', 'b', { type: 'request_vote', term: 1, lastLogIndex: 0, lastLogTerm: 0 })
    t.send('b', 'a', { type: 'Vote', term: 1, denied: false, busy: false })
    expect(t.verdict().draftMapping).toEqual({
      voteGranted: { field: '<denied or busy>', yes: expect.stringContaining('<true or false') },
    })
  })

  it('of a reply to AppendEntries without an answer, whose name is not drafted as a yes', () => {
    const t = replicated()
    t.append('a', 'b', 1, [2, 1])
    t.send('b', 'a', { type: 'appended', term: 1, matchIndex: 0 })
    expect(t.verdict().draftMapping).toBeNull()
    expect(verdictLines(t.verdict())[0]).toContain(
      'appended seems to be a reply, but has no success',
    )
  })
})
