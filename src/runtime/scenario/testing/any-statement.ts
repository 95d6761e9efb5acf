import * as fc from 'fast-check'

import { anyOperationWith } from '../../../core/kv/testing/commands'
import { logIndex, micros, type ServerId } from '../../../core/raft/index'
import {
  memberVerbs,
  messageVerbs,
  readModes,
  serverVerbs,
  wordFaults,
  type DiskFault,
  type NodeSetting,
  type Read,
  type Statement,
  type Target,
  type Write,
  type WriteOperation,
} from '../language/syntax'
import type { OptionSetting } from '../language/options'
import { picturePartNames } from '../language/picture-parts'
import { anyOptionSetting } from './any-option'
import { messageCodes, type Link, type Pattern } from '../language/pattern'
import { anyClient, anyKey, anyLink, anyPair, anyPlainValue, anyValue } from './any-value'

const is = <const T>(value: T) => fc.constant(value)
const one = <T>(values: readonly T[]) => fc.constantFrom(...values)
const some = <T>(values: readonly T[]) => fc.shuffledSubarray([...values], { minLength: 1 })
const upTo = (max: number) => fc.integer({ min: 1, max })

/** An arbitrary line that may appear after `ready`, without marks and requests. */
export function anyPlainStatement(servers: readonly ServerId[]): fc.Arbitrary<Statement> {
  const server = one(servers)
  const list = some(servers)
  const link = anyLink(servers)
  const linkOrNull: fc.Arbitrary<Link | null> = link === null ? is(null) : fc.option(link)
  const links = (minLength: number) =>
    link === null ? is([]) : fc.array(link, { minLength, maxLength: 3 })
  const pattern: fc.Arbitrary<Pattern> = fc.record({
    types: fc.oneof(is('*'), some(messageCodes)),
    link: linkOrNull,
    nth: fc.option(upTo(9)),
  })
  const always: fc.Arbitrary<Statement>[] = [
    fc.record({ type: is('opt'), settings: anyOptions }),
    fc.record({ type: is('timeout'), servers: fc.array(server, { minLength: 1, maxLength: 4 }) }),
    fc.record({ type: one(messageVerbs), pattern }),
    fc.option(pattern).map((released): Statement => ({ type: 'release', pattern: released })),
    fc.record({ type: is('settle') }),
    fc.record({ type: is('crash'), server, faults: anyFaults }),
    fc.record({ type: one(serverVerbs), server }),
    fc.record({ type: one(memberVerbs), server }),
    fc.record({ type: is('disk'), server, isFull: fc.boolean() }),
    fc.record({ type: is('heal'), links: links(0) }),
    fc.record({
      type: is('register'),
      client: anyClient,
      server,
      limit: fc.oneof(is(512), upTo(9)),
    }),
    fc.record({ type: is('wait'), duration: fc.nat({ max: 3_600_000_000 - 1 }).map(micros) }),
    upTo(10_000).map((ms): Statement => ({ type: 'run', duration: micros(ms * 1000) })),
    fc.record({ type: is('clock'), server, ratePerMille: fc.integer({ min: 100, max: 10_000 }) }),
    fc.record({ type: one(['conf', 'joint'] as const), server, voters: list }),
    fc.record({ type: is('setconf'), servers: list, voters: list }),
    fc.record({
      type: one(['title', 'about', 'source', 'hint', 'section'] as const),
      text: anyText,
    }),
    fc.record({ type: one(['level', 'minutes', 'pace', 'par', 'moves'] as const), count: upTo(5) }),
    fc.record({
      type: one(['goal', 'lost'] as const),
      text: anyText,
      condition: one(['leaders > 1', 'inFlight == 0']),
    }),
    fc.tuple(anyText, server).map(([text, named]): Statement => ({
      type: 'say',
      text: `${text} {${named}.term}`,
      values: [
        {
          type: 'server',
          text: `${named}.term`,
          kind: 'number',
          server: named,
          field: 'term',
          argument: '',
        },
      ],
    })),
    fc.record({ type: one(['show', 'hide'] as const), parts: some(picturePartNames) }),
    fc.record({
      type: is('label'),
      which: fc.record({ type: one(['servers', 'clients'] as const) }),
      rule: one([
        null,
        { lossPercent: 0.5 },
        { duplicatePercent: 0, delayMinMs: 5, delayMaxMs: 90 },
      ]),
    }),
    fc.record({ type: is('recording'), data: fc.stringMatching(/^[\w-]{1,40}$/) }),
    fc.record({ type: is('event'), event: fc.nat(100_000) }),
    anySupposition(servers),
    anyTarget(servers).map((at): Statement => ({ type: 'look', at })),
  ]
  const amongPeers: fc.Arbitrary<Statement>[] =
    link === null
      ? []
      : [
          fc.record({ type: is('cut'), links: links(1) }),
          fc.record({ type: is('part'), groups: anyGroups(servers) }),
          anyPair(servers).map(([from, to]): Statement => ({ type: 'transfer', from, to })),
        ]
  return fc.oneof(...always, ...amongPeers)
}

/** A question with its answers. */
export function anyQuestion(servers: readonly ServerId[]): fc.Arbitrary<readonly Statement[]> {
  const ask: fc.Arbitrary<Statement> = fc.record({
    type: one(['ask', 'pick', 'order'] as const),
    text: anyText,
  })
  const answer: fc.Arbitrary<Statement> = fc.record({
    type: one(['right', 'wrong'] as const),
    answer: fc.oneof(
      anyText,
      anyTarget(servers),
      fc.record({
        type: is('log'),
        terms: fc.array(fc.integer({ min: 1, max: 99 }), { maxLength: 4 }),
      }),
    ),
    why: anyText,
  })
  return fc.tuple(ask, fc.array(answer, { maxLength: 3 })).map(([first, rest]) => [first, ...rest])
}

/** A text of a lesson, with single spaces inside. */
const anyText = fc
  .string({ unit: one(Array.from('ab #=>é日😀')), minLength: 1, maxLength: 12 })
  .filter((text) => !/^ | $| {2}/.test(text))

function anySupposition(servers: readonly ServerId[]): fc.Arbitrary<Statement> {
  const small = fc.integer({ min: 1, max: 12 })
  const log = fc.option(fc.record({ type: is('log'), terms: fc.array(small, { maxLength: 4 }) }))
  return fc.record({
    type: is('suppose'),
    leader: one(servers),
    voters: some(servers),
    entry: fc.record({ type: is('entry'), server: one(servers), index: small.map(logIndex) }),
    log,
  })
}

function anyTarget(servers: readonly ServerId[]): fc.Arbitrary<Target> {
  const entry = fc.record({
    type: is('entry'),
    server: one(servers),
    index: upTo(99).map(logIndex),
  })
  const server = fc.record({ type: is('server'), server: one(servers) })
  if (servers.length < 2) return fc.oneof(entry, server)
  return fc.oneof(
    entry,
    server,
    anyPair(servers).map(([a, b]): Target => ({ type: 'link', a, b })),
    fc
      .tuple(one(messageCodes), anyPair(servers))
      .map(([code, [from, to]]): Target => ({ type: 'message', code, from, to })),
  )
}

/** A request with this name. */
export function anyRequest(name: string, servers: readonly ServerId[]): fc.Arbitrary<Read | Write> {
  const common = { name: is(name), server: one(servers) }
  const mode = fc.option(one(readModes))
  const seq = fc.option(upTo(1_000_000_000))
  return fc.oneof(
    fc.record({ type: is('read'), ...common, key: anyKey, mode }),
    fc.record({ type: is('read'), ...common, key: anyKey, mode, seq: upTo(1_000_000_000) }),
    fc.record({ type: is('write'), ...common, operation: anyWrite, seq }),
  )
}

/** A `node` line with a state that can occur in a run of Raft. */
export function anyNode(server: ServerId, servers: readonly ServerId[]): fc.Arbitrary<Statement> {
  const put = fc.option(fc.record({ key: anyKey, value: anyPlainValue }))
  const entry = fc.record({ term: upTo(5), put })
  const log = fc.array(entry, { maxLength: 6 })
  const declared = log.chain((entries) => {
    const sorted = entries.toSorted((a, b) => a.term - b.term)
    return fc.tuple(
      is<NodeSetting>({ key: 'log', value: sorted }),
      fc.record({ key: is('term'), value: fc.integer({ min: 5, max: 9 }) }),
      fc
        .nat({ max: sorted.length })
        .chain((commit) =>
          fc.tuple(
            is<NodeSetting>({ key: 'commit', value: commit }),
            fc.record({ key: is('snapshot'), value: fc.nat({ max: commit }) }),
          ),
        ),
    )
  })
  const vote = fc.record({ key: is('vote'), value: fc.option(one(servers)) })
  const conf = fc.record({ key: is('conf'), value: some(servers) })
  const down = fc.record({ key: is('down'), value: fc.boolean() })
  const role = fc.record({ key: is('role'), value: one(['leader', 'follower'] as const) })
  return fc
    .tuple(declared, fc.option(vote), fc.option(conf), fc.option(fc.oneof(down, role)))
    .chain(([[log, term, through], ...optional]) => {
      const settings = [log, term, ...through, ...optional.filter((setting) => setting !== null)]
      return fc.shuffledSubarray<NodeSetting>(settings, { minLength: settings.length })
    })
    .map((settings) => ({ type: 'node', server, settings }))
}

/** Divides some of the servers into at least two groups. */
function anyGroups(servers: readonly ServerId[]): fc.Arbitrary<readonly (readonly ServerId[])[]> {
  return fc
    .tuple(fc.shuffledSubarray([...servers], { minLength: 2 }), upTo(3))
    .map(([[first, ...rest], size]) => {
      const groups = first === undefined ? [] : [[first]]
      for (let i = 0; i < rest.length; i += size) groups.push(rest.slice(i, i + size))
      return groups
    })
}

const anyFaults: fc.Arbitrary<readonly DiskFault[]> = fc
  .option(upTo(9).map((entries): DiskFault => ({ type: 'lose', entries })))
  .chain((lose) => {
    const plain = wordFaults.map((type) => ({ type }))
    const faults: readonly DiskFault[] = [...plain, ...(lose === null ? [] : [lose])]
    return fc.shuffledSubarray([...faults])
  })

const anyWrite = anyOperationWith(anyKey, anyValue, fc.integer({ min: -99, max: 99 })).filter(
  (operation): operation is WriteOperation => operation.type !== 'get',
)

const anyOptions: fc.Arbitrary<readonly OptionSetting[]> = fc.uniqueArray(anyOptionSetting, {
  minLength: 1,
  maxLength: 5,
  selector: ({ key }) => key,
})
