import { describe, expect, it } from 'vitest'

import { judgeTrace } from '../judge'
import { parseMapping } from './mapping'
import { TraceReader } from './reader'
import { TraceBuilder } from '../testing/trace-builder'
import { isObject, type JsonObject } from '../trace'

/** Two leaders and every kind of message. With `isEarly`, the second leader commits too early. */
function run(isEarly = false): JsonObject[] {
  const t = new TraceBuilder()
  t.elect('a', 'b', 1)
  t.accept(t.append('a', 'b', 1, [0, 0], [1, { term: 1, command: `it's "}" True` }]))
  t.refuse(t.append('a', 'c', 1, [2, 1], [], 2))
  t.reply(t.send('a', 'c', { term: 1, lastIncludedIndex: 2, lastIncludedTerm: 1 }), {})
  t.reply(t.send('a', 'b', { term: 1, leaderCommit: 2 }), {})
  t.elect('b', 'a', 2, [2, 1])
  t.accept(t.append('b', 'c', 2, [2, 1], [2], 2))
  t.accept(t.append('b', 'c', 2, [3, 2], [2], isEarly ? 4 : 3))
  return t.lines
}

const zeros = {
  RequestVote: { lastLogIndex: 0, lastLogTerm: 0, voteGranted: false },
  AppendEntries: {
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: null,
    leaderCommit: 0,
    success: false,
    matchIndex: 0,
  },
  InstallSnapshot: { lastIncludedIndex: 0, lastIncludedTerm: 0, success: false },
  Heartbeat: { leaderCommit: 0 },
}
type Rpc = keyof typeof zeros
const rpcs = Object.keys(zeros) as Rpc[]
const allZeros = Object.assign({}, ...Object.values(zeros)) as JsonObject

function rpcOf(request: JsonObject): Rpc {
  if ('lastLogTerm' in request) return 'RequestVote'
  if ('entries' in request) return 'AppendEntries'
  return 'lastIncludedTerm' in request ? 'InstallSnapshot' : 'Heartbeat'
}

type Rewrite = (body: JsonObject, rpc: Rpc, request: JsonObject | undefined) => JsonObject

function rewritten(isEarly: boolean, rewrite: Rewrite = (body) => body): JsonObject[] {
  return run(isEarly).map((line, _, lines) => {
    if (!isObject(line.body)) return line
    const request = lines[Number(line.re) - 1]?.body as JsonObject | undefined
    const rpc = rpcOf(request ?? line.body)
    return {
      ...line,
      body: { type: request ? `${rpc}Reply` : rpc, ...rewrite(line.body, rpc, request) },
    }
  })
}

const textOf = (
  lines: readonly JsonObject[],
  write: (line: JsonObject) => string = JSON.stringify,
): string => lines.map((line) => `${write(line)}\n`).join('')

function expectRightVerdicts(write: (isEarly: boolean) => string, mapping: object = {}): void {
  expect(judgeTrace(write(false), parseMapping(mapping))).toMatchObject({
    problems: [],
    finding: null,
    read: { messages: 16, leaders: 2 },
  })
  expect(judgeTrace(write(true), parseMapping(mapping))).toMatchObject({
    problems: [],
    finding: { rule: 'commit-without-majority', node: 'b' },
  })
}

describe('requests and replies with one structure', () => {
  const structures: Record<string, Rewrite> = {
    'one for all': (body) => ({ ...allZeros, ...body }),
    'one for each RPC': (body, rpc) => ({ ...zeros[rpc], ...body }),
    'the request sent back': (body, rpc, request) => ({ ...zeros[rpc], ...request, ...body }),
    'the request with an answer added': (body, _, request) => ({ ...request, ...body }),
    'one for all in an envelope': (body) => ({ payload: { ...allZeros, ...body } }),
  }
  const ids: Record<string, (line: JsonObject) => JsonObject> = {
    re: (line) => line,
    'ids from 0': (line) => ({ ...line, id: Number(line.id) - 2, re: Number(line.re ?? 2) - 2 }),
    in_reply_to: ({ re = 0, ...line }) =>
      isObject(line.body)
        ? { ...line, body: { ...line.body, msg_id: line.id, in_reply_to: re } }
        : line,
    'no reply ids': (line) => ({ ...line, re: undefined }),
  }
  const shapes = Object.entries(structures).flatMap(([structure, fill]) =>
    Object.entries(ids).flatMap(([id, pair]) =>
      ['Reply', ''].map((suffix) => ({ structure, fill, id, pair, suffix })),
    ),
  )

  it.each(shapes)(
    '$structure, $id, replies end in $suffix',
    ({ structure, fill, id, pair, suffix }) => {
      const meanings = rpcs.flatMap((rpc) => [rpc, rpc + suffix])
      const types = Object.fromEntries(meanings.map((name) => [`m${meanings.indexOf(name)}`, name]))
      const write = (isEarly: boolean): JsonObject[] =>
        rewritten(isEarly, (body, rpc, request) => ({
          ...fill(body, rpc, request),
          type: `m${meanings.indexOf(request ? rpc + suffix : rpc)}`,
        })).map(pair)
      const judge = (lines: JsonObject[]) => judgeTrace(textOf(lines), parseMapping({ types }))
      const correct = write(false)
      // Without an answer field, a name or an id, the reply to a heartbeat can only be guessed.
      if (id === 'no reply ids' && suffix === '' && !structure.startsWith('one for all')) {
        expect(judge(correct).result).toBe('nothing forbidden')
        expect(judge(write(true)).problems.join()).toContain('Give replies "re"')
      } else expectRightVerdicts((isEarly) => textOf(write(isEarly)), { types })
      for (let request = 5; request < correct.length; request += 4) {
        const kinds = new Map<number, string>()
        const reader = new TraceReader((event) => {
          if (event.ev === 'send') kinds.set(event.line, event.sent.message.kind)
        }, parseMapping({ types }))
        reader.write(textOf(correct.toSpliced(request, 2)))
        expect(kinds.get(request + 1), `without line ${request + 1}`).toMatch(/Reply$/)
      }
    },
  )
})

describe('drafts lead to the verdict', () => {
  const termName = (rpc: Rpc, request?: JsonObject): string => `${rpc[0]}${request ? 'r' : 'q'}Term`
  const zeroTerms = Object.fromEntries(
    rpcs.flatMap((rpc) => [
      [termName(rpc), 0],
      [termName(rpc, {}), 0],
    ]),
  )
  const ownTerms: Rewrite = ({ term, ...body }, rpc, request) => ({
    ...body,
    [termName(rpc, request)]: term,
  })
  const counted =
    (keep: (entries: unknown[]) => unknown): Rewrite =>
    (body) =>
      Array.isArray(body.entries)
        ? { ...body, entries: keep(body.entries), entryCount: body.entries.length }
        : body

  it.each<[string, Rewrite, RegExp?]>([
    ['a name for the term in each message', ownTerms],
    [
      'all those names, filled with zeros',
      (...message) => ({ ...zeroTerms, ...ownTerms(...message) }),
    ],
    ['no entries, but their count', counted(() => null)],
    ['the first entry and the count', counted((entries) => entries.slice(0, 1)), /entries or /g],
    [
      'an unused leaderCommit',
      (body) =>
        'entries' in body ? { ...body, leaderCommit: 0, commit: body.leaderCommit } : body,
    ],
  ])('%s', (_, rewrite, wrongGuess = /^$/g) => {
    const write = (isEarly: boolean): string => textOf(rewritten(isEarly, rewrite))
    expect(judgeTrace(write(false)).result).toBe('cannot be judged')
    let mapping = {}
    for (let round = 0; round < 3; round++) {
      const draft = JSON.stringify(
        judgeTrace(write(false), parseMapping(mapping)).draftMapping ?? mapping,
      )
      mapping = JSON.parse(
        draft.replaceAll(wrongGuess, '').replaceAll(/<(\w+)[^>]*>/g, '$1'),
      ) as object
    }
    expectRightVerdicts(write, mapping)
  })

  it("adds the replies' names to those of the requests", () => {
    const term = rpcs.map((rpc) => termName(rpc))
    const { draftMapping } = judgeTrace(textOf(rewritten(false, ownTerms)), parseMapping({ term }))
    expect(draftMapping).toEqual({
      term: ['<RrTerm>', '<ArTerm>', '<IrTerm>', '<HrTerm>', ...term],
    })
  })

  it('also if firstIndex keeps its quotes', () => {
    expect(parseMapping({ firstIndex: '1' }).firstIndex).toBe(1)
  })

  it('ranks mapped names that disagree', () => {
    const write = (isEarly: boolean): string =>
      textOf(
        rewritten(isEarly, ({ term, ...body }, _, request) =>
          request ? { ...body, asked: 9, own: term } : { ...body, asked: term },
        ),
      )
    expect(judgeTrace(write(false), parseMapping({ term: ['asked', 'own'] }))).toMatchObject({
      result: 'cannot be judged',
      draftMapping: { term: { firstOf: ['<asked or own>', 'asked', 'own'] } },
    })
    expectRightVerdicts(write, { term: { firstOf: ['own', 'asked', 'own'] } })
  })

  it('and none is needed if the second field is zero or means something else', () => {
    expectRightVerdicts((isEarly) =>
      textOf(rewritten(isEarly, (body) => ({ ...body, leaderTerm: 0, commit: 0 }))),
    )
    expect(
      judgeTrace(
        textOf(rewritten(false, (body) => ('entries' in body ? { ...body, log: 7 } : body))),
      ).result,
    ).toBe('nothing forbidden')
  })

  it.each([{ term: [] }, { term: ['a', null] }, { term: ['a', '<b>'] }, { type: ['a', 'b'] }])(
    'but %j is refused',
    (mapping) => {
      expect(() => parseMapping(mapping)).toThrow('In the mapping')
    },
  )
})

describe.each<JsonObject>([
  { type: 'append', prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 },
  { type: 'heartbeat' },
  { type: 'snapshot', lastIncludedIndex: 0 },
])('an index in the reply to $type', (request) => {
  it.each<[object, number, string?]>([
    [{ nextIndex: 'at' }, 3],
    [{ nextIndex: 'at' }, 9],
    [{ matchIndex: 'at' }, 2],
    [{ nextIndex: 'at' }, 2, 'commit-without-majority'],
    [{ nextIndex: 'at' }, 0, 'commit-without-majority'],
  ])('%j of %d', (mapping, at, rule) => {
    const t = new TraceBuilder({ mapping })
    for (const voter of ['b', 'c']) t.elect('a', voter, 1)
    t.accept(t.append('a', 'b', 1))
    t.undelivered(t.accept(t.append('a', 'b', 1, [0, 0], [1, 1])))
    t.accept(t.send('a', 'b', { term: 1, ...request }), { at })
    t.append('a', 'b', 1, [2, 1], [], 2)
    expect(t.verdict()).toMatchObject({ problems: [], finding: rule ? { rule } : null })
  })
})

describe('reads events', () => {
  function repr(value: unknown): string {
    if (typeof value === 'string') return `'${value.replaceAll("'", "\\'")}'`
    if (Array.isArray(value)) return `[${value.map(repr).join(', ')}]`
    if (isObject(value))
      return `{${Object.entries(value)
        .map((pair) => pair.map(repr).join(': '))
        .join(', ')}}`
    return { true: 'True', false: 'False' }[String(value)] ?? String(value)
  }
  const pretty = (value: unknown): string => JSON.stringify(value, null, 2)

  it.each<[string, (lines: JsonObject[]) => string]>([
    ['with dst', (lines) => textOf(lines).replaceAll('"dest"', '"dst"')],
    [
      'with From and To',
      (lines) => textOf(lines).replaceAll('"dest"', '"To"').replaceAll('"src"', '"From"'),
    ],
    [
      'in logfmt',
      (lines) =>
        textOf(lines, (line) => `time="1 2" msg=${JSON.stringify(JSON.stringify(line))} n=1`),
    ],
    ['as dicts', (lines) => textOf(lines, (line) => `INFO:root:${repr(line)}`)],
    [
      'as dicts in logfmt',
      (lines) =>
        textOf(lines, (line) => `msg=${JSON.stringify(repr(line))}`).replaceAll(
          /it\\.*?True/g,
          'y',
        ),
    ],
    ['in an array', (lines) => JSON.stringify(lines)],
    [
      'in an array, one on each line',
      (lines) => `[\n${lines.map((line) => JSON.stringify(line)).join(',\n')}\n]`,
    ],
    ['in a pretty-printed array', pretty],
    ["in Jackson's array", (lines) => `[ ${lines.map(pretty).join(', ')} ]`],
    ['as jq prints them', (lines) => textOf(lines, pretty)],
    ['after a brace in other output', (lines) => `{\n${textOf(lines)}`],
  ])('%s', (_, write) => {
    expectRightVerdicts((isEarly) => write(rewritten(isEarly)))
  })

  it('at the line where they begin', () => {
    const text = pretty(rewritten(true))
    expect(text.split('\n')[(judgeTrace(text).finding?.line ?? 0) + 1]).toContain('"id": 30')
  })

  it('but not a pretty-printed one that is damaged', () => {
    expect(
      judgeTrace(pretty(rewritten(false)).replace('"id": 32,', '"id" 32')).problems.join(),
    ).toContain('not valid JSON')
  })
})
