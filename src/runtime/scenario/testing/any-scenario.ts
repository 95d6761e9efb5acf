import * as fc from 'fast-check'

import type { ServerId } from '../../../core/raft/index'
import { nextAfter } from '../../../core/world/new-world'
import type { Expectation } from '../language/expectation'
import { wordsOf } from '../language/print'
import type { ScenarioLine, Read, Scenario, Statement, Write } from '../language/syntax'
import { anyExpectation } from './any-expectation'
import { anyNode, anyPlainStatement, anyQuestion, anyRequest } from './any-statement'
import { anyName, anyServers } from './any-value'

/** An arbitrary valid scenario, with random spaces and comments. */
export const anyScenario: fc.Arbitrary<Scenario> = anyServers.chain(({ servers, voters }) =>
  fc
    .tuple(
      anyBeginning(servers, voters),
      fc.uniqueArray(anyName, { minLength: 20, maxLength: 20 }),
      fc.array(anyDraft(servers), { maxLength: 20 }),
    )
    .map(([beginning, names, drafts]) => [...beginning, ...named(drafts, names, servers)])
    .chain((statements) => fc.tuple(...statements.map(anyLines)))
    .map((lines) => ({ lines: lines.flat().map((line, i) => ({ ...line, number: i + 1 })) })),
)

function anyBeginning(
  servers: readonly ServerId[],
  voters: number,
): fc.Arbitrary<readonly Statement[]> {
  const cluster: Statement = { type: 'cluster', servers: servers.slice(0, voters) }
  const spares = servers.slice(voters)
  const spare: readonly Statement[] =
    spares.length === 0 ? [] : [{ type: 'spare', servers: spares }]
  const seed: Statement = { type: 'seed', seed: 7 }
  const ready: Statement = { type: 'ready' }
  return fc
    .shuffledSubarray([...servers])
    .chain((declared) => fc.tuple(...declared.map((server) => anyNode(server, servers))))
    .map((nodes) => [cluster, ...spare, seed, ...nodes, ready])
}

/** A line that still needs its name, or the name that it refers to. */
type DraftLine =
  | { readonly type: 'plain'; readonly statement: Statement }
  | { readonly type: 'request'; readonly statement: Read | Write }
  | { readonly type: 'question'; readonly lines: readonly Statement[] }
  | { readonly type: 'mark' }
  | { readonly type: 'step'; readonly numbers: number }
  | { readonly type: 'add'; readonly as: 'voter' | 'learner' }
  | { readonly type: 'fork'; readonly which: number }
  | { readonly type: 'expect'; readonly expectations: readonly Expectation[] }

function anyDraft(servers: readonly ServerId[]): fc.Arbitrary<DraftLine> {
  const expectation = anyExpectation(servers)
  return fc.oneof<fc.Arbitrary<DraftLine>[]>(
    fc.record({ type: fc.constant('plain'), statement: anyPlainStatement(servers) }),
    fc.record({ type: fc.constant('request'), statement: anyRequest('?', servers) }),
    fc.record({ type: fc.constant('question'), lines: anyQuestion(servers) }),
    fc.record({ type: fc.constant('mark') }),
    fc.record({ type: fc.constant('step'), numbers: fc.nat({ max: 2 }) }),
    fc.record({ type: fc.constant('add'), as: fc.constantFrom('voter', 'learner') }),
    fc.record({ type: fc.constant('fork'), which: fc.nat({ max: 20 }) }),
    fc.record({
      type: fc.constant('expect'),
      expectations: fc.array(expectation, { minLength: 1, maxLength: 6 }),
    }),
  )
}

/** Gives requests and marks unique names, and makes other lines refer to existing ones. */
function named(
  drafts: readonly DraftLine[],
  names: readonly string[],
  first: readonly ServerId[],
): readonly Statement[] {
  const marks: {
    readonly name: string
    readonly requests: readonly string[]
    readonly servers: readonly ServerId[]
  }[] = []
  let servers = first
  let requests: readonly string[] = []
  return drafts.flatMap((draft, i): Statement | readonly Statement[] => {
    const name = names[i] ?? 'none'
    switch (draft.type) {
      case 'plain':
        return draft.statement
      case 'question':
        return draft.lines
      case 'request':
        requests = [...requests, name]
        return { ...draft.statement, name }
      case 'step':
        return [
          { type: 'say', text: name, values: [] },
          { type: 'step', name: `s-${i}`, was: [2 * i + 1, 2 * i + 2].slice(0, draft.numbers) },
          { type: 'code', text: name },
          { type: 'skip', text: name },
        ]
      case 'mark':
        marks.push({ name, requests, servers })
        return { type: 'mark', name }
      case 'add': {
        const next = nextAfter(servers)
        if (next.type === 'none') return { type: 'settle' }
        servers = [...servers, next.server]
        return { type: 'add', server: next.server, as: draft.as }
      }
      case 'fork': {
        const mark = marks[draft.which % marks.length]
        if (mark === undefined) return { type: 'settle' }
        requests = mark.requests
        servers = mark.servers
        return { type: 'fork', name: mark.name }
      }
      case 'expect':
        return { type: 'expect', expectations: draft.expectations.map((e) => about(e, requests)) }
    }
  })
}

function about(expectation: Expectation, requests: readonly string[]): Expectation {
  if (expectation.key.type !== 'op') return expectation
  const name = requests.at(-1)
  if (name === undefined)
    return { key: { type: 'lin', text: 'lin', kind: 'lin' }, operator: '=', value: 'true' }
  return { ...expectation, key: { ...expectation.key, name, text: `op.${name}` } }
}

const anyComment = fc
  .string({ unit: fc.constantFrom(...Array.from(' \tab#=é日😀')), maxLength: 12 })
  .map((text) => text.trimEnd())

/** A statement's line with random spaces, after some blank lines and comments. */
function anyLines(statement: Statement): fc.Arbitrary<readonly ScenarioLine[]> {
  const gap = fc.oneof({ weight: 5, arbitrary: fc.constant(0) }, fc.nat({ max: 5 }))
  const words = wordsOf(statement)
  const gaps = fc.array(gap, { minLength: words.length + 1, maxLength: words.length + 1 })
  const comment = fc.option(anyComment, { freq: 5 })
  const silent = fc.tuple(gap, comment).map(([blanks, text]) => lineOf(null, [], [blanks], text))
  const spoken = fc.tuple(gaps, comment).map(([all, text]) => lineOf(statement, words, all, text))
  return fc
    .tuple(fc.array(silent, { maxLength: 2 }), spoken)
    .map(([before, line]) => [...before, line])
}

function lineOf(
  statement: Statement | null,
  words: readonly string[],
  gaps: readonly number[],
  comment: string | null,
): ScenarioLine {
  const columns: number[] = []
  let next = 1
  for (const [i, word] of words.entries()) {
    columns.push(next + (gaps[i] ?? 0))
    next += (gaps[i] ?? 0) + word.length + 1
  }
  const end = words.length === 0 ? 1 : next - 1
  const column = end + (gaps.at(-1) ?? 0)
  return {
    number: 0,
    statement,
    columns,
    comment: comment === null ? null : { column, text: comment },
  }
}
