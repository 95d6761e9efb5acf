import { describe, expect, it } from 'vitest'

import { judgeTrace } from './judge'
import { parseMapping } from './importer/mapping'
import { verdictLines } from './report'
import { replicated, TraceBuilder } from './testing/trace-builder'
import { isObject, type JsonObject } from './trace'

/** a is elected, and commits two entries in two rounds. With `isEarly`, it then commits a third too early. */
function run(isEarly = false, start: object = {}): JsonObject[] {
  const t = new TraceBuilder(start)
  t.elect('a', 'b', 1)
  t.accept(t.append('a', 'b', 1, [0, 0], [1]), { matchIndex: 1 })
  t.accept(t.append('a', 'b', 1, [1, 1], [{ term: 1, command: 'y' }], 1), { matchIndex: 2 })
  t.refuse(t.append('a', 'c', 1, [2, 1], [1], isEarly ? 3 : 2))
  return t.lines
}

type Rewrite = (body: JsonObject) => unknown

const textOf = (lines: readonly JsonObject[], rewrite: Rewrite = (body) => body): string =>
  lines
    .map((line) => (isObject(line.body) ? { ...line, body: rewrite(line.body) } : line))
    .map((line) => `${JSON.stringify(line)}\n`)
    .join('')

const mapFields =
  (to: (key: string, value: unknown) => readonly [string, unknown]): Rewrite =>
  (body) =>
    Object.fromEntries(Object.entries(body).map(([key, value]) => to(key, value)))

const renamed = (names: Readonly<Record<string, string>>): Rewrite =>
  mapFields((key, value) => [names[key] ?? key, value])

const withoutZeros: Rewrite = (body) =>
  Object.fromEntries([
    ['type', nameOf(body)],
    ...Object.entries(body).filter(([, value]) => value !== 0 && value !== false),
  ])

function nameOf(body: JsonObject): string {
  if ('voteGranted' in body) return 'vote_granted'
  if ('success' in body) return body.success === true ? 'append_ok' : 'append_rejected'
  return 'entries' in body ? 'append' : 'request_vote'
}

function tinyKv(body: JsonObject): JsonObject {
  const isReply = 'voteGranted' in body || 'success' in body
  return {
    msg_type: ('entries' in body || 'success' in body ? 3 : 5) + Number(isReply),
    to: 1,
    term: body.term,
    log_term: body.prevLogTerm || undefined,
    index: body.matchIndex ?? (body.prevLogIndex || undefined),
    entries: body.entries,
    commit: body.leaderCommit || undefined,
    reject: body.success === false || undefined,
  }
}

const nullForNone = (first: number): Rewrite =>
  mapFields((key, value) => {
    if (value === 0) return [key, null]
    return [key, /Index|Commit/.test(key) ? Number(value) - 1 + first : value]
  })

function expectRightVerdicts(write: (isEarly: boolean) => string, mapping: object = {}): void {
  expect(judgeTrace(write(false), parseMapping(mapping))).toMatchObject({
    result: 'nothing forbidden',
    read: { messages: 8 },
    draftMapping: null,
  })
  expect(judgeTrace(write(true), parseMapping(mapping)).finding?.rule).toBe(
    'commit-without-majority',
  )
}

describe('reads', () => {
  it.each<[string, Rewrite, object?]>([
    [
      'a payload beside the term',
      (body) => ({ type: nameOf(body), term: body.term, payload: body }),
    ],
    ['an envelope in an envelope', (body) => ({ region: { id: 1 }, message: { body } })],
    ['a body in a text', (body) => JSON.stringify(body)],
    ['null for no entry, counting from 0', nullForNone(0)],
    ['null for no entry, counting from 1', nullForNone(1)],
    ["TinyKV's messages", tinyKv],
    [
      'zeros that are left out beside other numbers',
      (body) => withoutZeros({ me: 2, ...body }),
      { omitsZero: true },
    ],
    ['zeros that are left out', withoutZeros, { omits_zero: true }],
    [
      'paths with dots',
      ({ term, ...rest }) => ({ head: { epoch: term }, ...rest }),
      { term: 'head.epoch' },
    ],
    [
      'a name in another field, which also is the answer',
      (body) => ({
        meta: { kind: nameOf(body) },
        ...body,
        voteGranted: undefined,
        success: undefined,
      }),
      {
        type: 'meta.kind',
        voteGranted: { field: 'meta.kind', yes: 'VOTE_GRANTED' },
        success: { field: 'meta.kind', yes: 'append_ok' },
      },
    ],
    [
      'types, whatever the name suggests',
      (body) => ({
        type: 'entries' in body ? '__proto__' : 'lastLogTerm' in body ? 'ask_ok' : undefined,
        ok: true,
        ...body,
      }),
      JSON.parse('{"types":{"__proto__":"AppendEntries","ask_ok":"RequestVote"}}') as object,
    ],
  ])('%s', (_, rewrite, mapping) => {
    expectRightVerdicts((isEarly) => textOf(run(isEarly), rewrite), mapping)
  })

  const inLines = (text: string, wrap: (piece: string) => object, piece = /.*\n/g): string =>
    text.replaceAll(piece, (found) => `${JSON.stringify(wrap(found))}\n`)
  it.each<[string, (text: string) => string]>([
    [
      'go test -json, which cuts long lines',
      (text) => inLines(text, (Output) => ({ Action: 'output', Output }), /.{1,50}\n?/g),
    ],
    ["a logger's JSON", (text) => inLines(text, (msg) => ({ level: 'info', msg }))],
    [
      "Go's capitals",
      (text) => text.replaceAll(/"(ev|id|src|dest|body|nodes)":/g, (key) => key.toUpperCase()),
    ],
  ])('%s', (_, rewrite) => expectRightVerdicts((isEarly) => rewrite(textOf(run(isEarly)))))

  it.each<[JsonObject, string]>([
    [{ preVote: 1 }, 'nothing forbidden'],
    [{ phase: 'PRE_VOTE' }, 'nothing forbidden'],
    [{ preVote: 'maybe' }, 'cannot be judged'],
    [{ isPre: true }, 'cannot be judged'],
    [{ preVote: 0 }, 'forbidden'],
  ])('a second vote with %j: %s', (flag, result) => {
    const t = new TraceBuilder()
    t.elect('a', 'b', 1)
    t.grant(t.send('c', 'b', { term: 1, lastLogIndex: 0, lastLogTerm: 0, ...flag }))
    expect(t.verdict().result).toBe(result)
  })

  it('members_change as membersChange', () => {
    const text = textOf(run(true, { members_change: true }))
    expect(judgeTrace(text).notApplied[0]?.reason).toBe('the members change')
  })
})

describe('a draft leads to the verdict', () => {
  it.each<[string, Rewrite]>([
    [
      "the vote's names in AppendEntries",
      renamed({ prevLogIndex: 'lastLogIndex', prevLogTerm: 'lastLogTerm' }),
    ],
    [
      'lengths',
      (body) => ({
        type: 'entries' in body ? 'LogRequest' : undefined,
        ...(renamed({
          lastLogIndex: 'logLength',
          prevLogIndex: 'prefixLen',
          prevLogTerm: 'prefixTerm',
          entries: 'suffix',
        })(body) as object),
      }),
    ],
    [
      'the answer in the name',
      (body) => ({ type: nameOf(body), ...body, voteGranted: undefined, success: undefined }),
    ],
    [
      'a nested commit index',
      ({ leaderCommit, ...rest }) => ({
        ...rest,
        ...(leaderCommit !== undefined && { state: { committed: leaderCommit } }),
      }),
    ],
    ['zeros that are left out', withoutZeros],
  ])('%s', (title, rewrite) => {
    const { draftMapping } = judgeTrace(textOf(run(), rewrite))
    expect(draftMapping?.omitsZero).toBe(title.startsWith('zeros') || undefined)
    const completed = JSON.parse(JSON.stringify(draftMapping).replaceAll(/[<>]/g, '')) as object
    expectRightVerdicts((isEarly) => textOf(run(isEarly), rewrite), completed)
  })

  it('and is not printed again once it is completed', () => {
    const text = textOf(run(), renamed({ success: 'fits' }))
    const { problems, draftMapping } = judgeTrace(text, parseMapping({ success: 'other' }))
    expect(draftMapping).toBeNull()
    expect(problems[0]).toContain('The mapping reads it from "other"')
  })
})

describe('cannot be judged', () => {
  const omits = { omitsZero: true }
  const sparse =
    (rewrite: Rewrite): Rewrite =>
    (body) =>
      withoutZeros(rewrite(body) as JsonObject)
  const timed = (isEarly: boolean): JsonObject[] =>
    run(isEarly)
      .map((line, t) => ({ ...line, t }))
      .filter((line: JsonObject) => line.ev !== 'recv')
  const sentBy = (lines: JsonObject[], ...servers: unknown[]): JsonObject[] =>
    [undefined, ...servers].flatMap((server) => lines.filter(({ src }) => src === server))
  const unknown: Rewrite = (body) =>
    'lastLogTerm' in body || 'voteGranted' in body
      ? body
      : { type: 'sync', ...('entries' in body ? { data: 'AAEC' } : { term: 1, success: true }) }

  it.each<[string, (isEarly: boolean) => string, object?]>([
    [
      'committed may hold it',
      (isEarly) => textOf(run(isEarly), sparse(renamed({ leaderCommit: 'committed' }))),
      omits,
    ],
    [
      'No message has it',
      (isEarly) =>
        textOf(
          run(isEarly),
          sparse((body) => ({ ...body, leaderCommit: undefined })),
        ),
      omits,
    ],
    [
      'Other messages write 0',
      (isEarly) =>
        textOf(run(isEarly), sparse(nullForNone(0)))
          .replaceAll(/,"\w+":null/g, '')
          .replace('"prevLogTerm":1', '"prevLogIndex":0,$&'),
      omits,
    ],
    [
      'is ever a yes',
      (isEarly) =>
        textOf(
          run(isEarly),
          mapFields((key, value) => [key, key === 'success' ? 'OK' : value]),
        ),
      { success: { field: 'success', yes: 'fine' } },
    ],
    [
      'Does it mean "trial"',
      (isEarly) => textOf(run(isEarly), (body) => ({ ...body, trial: false })),
      { preVote: 'trail' },
    ],
    ['the time goes back', (isEarly) => textOf(sentBy(timed(isEarly), 'a', 'b', 'c'))],
    [
      'as if their logs were joined',
      (isEarly) => textOf(sentBy(timed(isEarly), 'a', 'b', 'c')).replaceAll(/,"t":\d+/g, ''),
    ],
    ['only a sends', (isEarly) => textOf(sentBy(timed(isEarly), 'a'))],
    [
      'sync is skipped',
      (isEarly) =>
        textOf(run(isEarly), unknown).replaceAll(
          /"term":1,"success":true|,"re":(6|10|14)/g,
          (found) => (found.startsWith(',') ? '' : '"n":1'),
        ),
    ],
    [
      'a second region_id',
      (isEarly) =>
        textOf(run(isEarly), (message) => ({ region_id: message.prevLogIndex ?? 0, message })),
    ],
    [
      'propose is skipped',
      (isEarly) =>
        textOf(run(isEarly), (body) =>
          'entries' in body ? { type: 'propose', epoch: 1, after: 0, items: [] } : body,
        ),
    ],
    ['If it means "recv"', (isEarly) => textOf(run(isEarly)).replaceAll('"recv"', '"deliver"')],
    [
      'Line 18: the event is not valid JSON',
      () => `${textOf(run())}{"ev":"send","id":99,"body":{"term":1},}`,
    ],
    ['Line 18: the event is not valid JSON', () => `${textOf(run())}{ev: 'recv', id: 2}\n`],
  ])('%s', (problem, write, mapping = {}) => {
    for (const isEarly of [false, true]) {
      const verdict = judgeTrace(write(isEarly), parseMapping(mapping))
      expect(verdict.result).toBe('cannot be judged')
      expect(verdict.problems.join('\n')).toContain(problem)
    }
  })

  it("a follower's own log, in which another server wins without its vote", () => {
    const t = replicated()
    t.reply(t.stand('c', 'b', 2, [2, 1]), { voteGranted: false })
    t.append('c', 'b', 2, [2, 1])
    expect(t.verdict().problems).toEqual([
      expect.stringContaining('from or to b, as in its own log'),
    ])
  })

  it("a follower's own log, in which the leader commits without it", () => {
    const t = replicated()
    for (let i = 0; i < 10; i++) t.accept(t.append('a', 'b', 1, [2 + i, 1], [1], 3 + i))
    expect(t.verdict().problems).toEqual([
      expect.stringContaining('from or to b, as in its own log'),
    ])
  })

  it('but times that jitter change no verdict', () => {
    expectRightVerdicts((isEarly) =>
      textOf(run(isEarly).map((line, at) => ({ ...line, t: at === 5 ? 3 : at }))),
    )
  })

  it.each<[object, string]>([
    [
      { nodes: undefined, servers: ['a'] },
      'Line 1: The field "servers" is not read. If it means "nodes"',
    ],
    [{ learners: ['c'] }, '"membersChange" must be true'],
    [{ omitsZero: true }, 'must be inside "mapping"'],
    [{ mapping: { omitZero: true } }, 'If it means "omitsZero"'],
  ])('the start line %j', (start, error) => {
    expect(() => judgeTrace(textOf(run(false, start)))).toThrow(error)
  })
})

describe('the proof of leads-unelected', () => {
  it('cites the line where an old vote arrives', () => {
    const t = new TraceBuilder()
    const vote = t.undelivered(t.grant(t.stand('a', 'b', 1)))
    t.undelivered(t.stand('a', 'c', 2))
    t.add({ ev: 'recv', id: vote })
    t.append('a', 'c', 2)
    expect(verdictLines(t.verdict())).toContain(
      "  line 6: a receives the vote of b for term 1, which doesn't count in term 2.",
    )
  })

  it('cites the second delivery of a vote', () => {
    const t = new TraceBuilder({ nodes: ['a', 'b', 'c', 'd', 'e'] })
    t.add({ ev: 'recv', id: t.grant(t.stand('a', 'b', 1)) })
    t.append('a', 'c', 1)
    expect(t.verdict().finding?.proof.map(({ line }) => line)).toEqual([2, 4, 6])
  })
})
