import { Option } from 'commander'
import * as v from 'valibot'

import { createWorldClock, realNow } from '../../src/runtime/adapters/clock-world'
import { createMemoryStorage, newMemoryDisk } from '../../src/runtime/adapters/disk/storage-memory'
import { takePost } from '../../src/runtime/adapters/network-broadcastchannel'
import {
  defaultClientOptions,
  type ClientOptions,
  type ClientResult,
} from '../../src/core/client/client'
import { startClientHost } from '../../src/core/client/host'
import {
  isKey,
  isValue,
  maxKeyBytes,
  maxValueBytes,
  type Operation,
} from '../../src/core/kv/operation'
import { reasonOf } from '../../src/core/lib/reason-of'
import { seedOf } from '../../src/core/lib/seed-of'
import { RawJson, sortedJson } from '../../src/core/lib/sorted-json'
import {
  allRules,
  defaultRaftOptions,
  fromMs,
  micros,
  serverId,
  type RaftOptions,
  type ServerId,
} from '../../src/core/raft/index'
import { startHost, type Host } from '../../src/core/server/host'
import type { HostPorts } from '../../src/core/server/host-options'
import { defaultLinks } from '../../src/core/server/links'
import { clientId, type Peer } from '../../src/core/server/messages'
import type { Envelope, Network } from '../../src/core/server/ports'
import { wholeNumber, type Command } from './command'
import { messageSchema, type Body, type NodeMessage } from './harness/protocol'
import { parseExact } from './lin-kv-json'
import { print, printError } from './output'

/** Milliseconds. */
type Flags = Readonly<Record<'electionTimeout' | 'heartbeatInterval' | 'requestTimeout', string>>

export const linKv: Command<Flags> = {
  name: 'lin-kv',
  about: 'a node for Maelstrom’s lin-kv workload',
  options: [
    timeFlag(
      'election-timeout',
      'the shortest election timeout; the longest is twice that',
      defaultRaftOptions.electionTimeoutMin,
    ),
    timeFlag(
      'heartbeat-interval',
      'the time between heartbeats',
      defaultRaftOptions.heartbeatInterval,
    ),
    timeFlag(
      'request-timeout',
      'how long a request is retried before it ends in error 0',
      defaultClientOptions.giveUpAfter,
    ),
  ],
  async run(flags) {
    const node = createLinKvNode(print, timingOf(flags))
    let [lineNumber, exitCode] = [0, 0]
    for await (const line of linesOf(process.stdin.setEncoding('utf8'))) {
      lineNumber++
      try {
        if (line.trim() !== '') node.receive(line.trim())
      } catch (error) {
        printError(`Line ${lineNumber} is skipped: ${reasonOf(error)}`)
        exitCode = 2
      }
    }
    await node.drain()
    node.close()
    return exitCode
  },
}

function timeFlag(name: string, help: string, usual: number): Option {
  return new Option(`--${name} <ms>`, help).default(String(usual / 1000))
}

interface Timing {
  readonly raft: RaftOptions
  readonly client: ClientOptions
}

export function timingOf(flags: Flags): Timing {
  const election = wholeNumber('--election-timeout', flags.electionTimeout, 2, 30_000)
  const heartbeat = wholeNumber('--heartbeat-interval', flags.heartbeatInterval, 1, election - 1)
  const request = wholeNumber('--request-timeout', flags.requestTimeout, 1, 600_000)
  return {
    raft: {
      ...defaultRaftOptions,
      electionTimeoutMin: fromMs(election),
      electionTimeoutMax: fromMs(2 * election),
      heartbeatInterval: fromMs(heartbeat),
    },
    client: {
      ...defaultClientOptions,
      attemptTimeout: fromMs(2 * election),
      giveUpAfter: fromMs(request),
    },
  }
}

/** The lines of a text that comes in pieces. Unlike `readline`, this doesn't end a line at U+2028, which JSON allows in a string. */
export async function* linesOf(pieces: AsyncIterable<string>): AsyncGenerator<string> {
  let unfinished = ''
  for await (const piece of pieces) {
    const [first, ...others] = piece.split('\n')
    unfinished += first
    for (const line of others) {
      yield unfinished
      unfinished = line
    }
  }
  if (unfinished !== '') yield unfinished
}

/**
 * One server and one client of this project's Raft, which talk to other nodes through Maelstrom's network. It takes and
 * writes lines of JSON. `receive` throws for a line that has no sender to answer.
 */
export function createLinKvNode(write: (line: string) => void, timing: Timing) {
  let node: ReturnType<typeof startNode> | null = null
  let answered: Promise<unknown> = Promise.resolve()

  function init(id: string, ids: unknown): Body {
    if (!v.is(v.array(v.string()), ids) || !ids.includes(id))
      return problem(12, `node_ids must be a list of names that includes ${id}.`)
    node ??= startNode(id, ids, timing, (message) => write(JSON.stringify(message)))
    return { type: 'init_ok' }
  }

  return {
    receive(line: string): void {
      const message = parseExact(line)
      if (!v.is(messageSchema, message)) throw new Error('A message needs src, dest and body.')
      const { src, dest, body } = message
      const reply = (answer: Body) =>
        write(
          sortedJson({
            src: dest,
            dest: src,
            body: { ...answer, in_reply_to: body['msg_id'] },
          }),
        )
      if (body['type'] === 'init') return reply(init(dest, body['node_ids']))
      if (body['type'] === 'raft') return node?.take(body['envelopes'])
      // An answer to an answer could go back and forth for ever.
      if ('in_reply_to' in body) return
      const operation = operationIn(body)
      if (operation.type === 'error') return reply(operation)
      if (node === null) return reply(problem(11, 'This node has had no init yet.'))
      const answer = node.submit(operation).then((result) => reply(answerFor(operation, result)))
      answered = answered.then(() => answer)
    },
    /** Resolves when every request so far has its answer. */
    drain: () => answered,
    close: () => node?.close(),
  }
}

/** The network has delays of its own. */
const rule = { ...defaultLinks.servers, delayMinMs: 0, delayMaxMs: 0 }
const common = {
  links: { ...defaultLinks, servers: rule, clients: rule },
  runSeed: 1,
  isRunning: true,
  image: null,
}

function startNode(
  node: string,
  nodes: readonly string[],
  timing: Timing,
  send: (message: NodeMessage) => void,
) {
  const servers = nodes.map((_, i) => serverId(`S${i + 1}`))
  const own = nodes.indexOf(node)
  const [id, asks] = [serverId(`S${own + 1}`), clientId(`C${own + 1}`)]
  const network: Network = {
    send(envelopes) {
      for (const [i, dest] of nodes.entries()) {
        const theirs = envelopes.filter(({ message }) => message.to.slice(1) === String(i + 1))
        if (theirs.length === 0) continue
        if (i === own) queueMicrotask(() => take(theirs))
        else send({ src: node, dest, body: { type: 'raft', envelopes: theirs } })
      }
    },
    close: () => {},
  }
  const mapping = { realMs: realNow(), worldMicros: micros(0), perMille: 1000 }
  const newClock = () => createWorldClock(mapping, { onLate: () => {}, lateAfterMs: null })
  const clocks = [newClock(), newClock()] as const
  const ports = { network, report: () => {} }
  const server = startServer(id, servers, timing.raft, { ...ports, clock: clocks[0] })
  const seed = seedOf(Date.now(), asks)
  const client = startClientHost(
    { ...common, id: asks, servers, options: timing.client, seed },
    { ...ports, clock: clocks[1], schedule: queueMicrotask },
  )

  function take(post: unknown): void {
    const give = (self: Peer, host: Pick<Host, 'receive'>) => {
      // World time is another one on each node.
      const onEnvelopes = (envelopes: readonly Envelope[]) =>
        host.receive(envelopes.map((each) => ({ ...each, due: micros(0) })))
      takePost({ self, onEnvelopes, onMalformed: () => {} }, post)
    }
    give(id, server)
    give(asks, client)
  }

  return {
    take,
    submit: (operation: Operation) =>
      new Promise<ClientResult>((resolve) => {
        client.submit({ type: 'submit', operation, server: null, mode: null }, resolve)
      }),
    close() {
      client.close()
      server.close()
      for (const each of clocks) each.close()
    },
  }
}

function startServer(
  id: ServerId,
  voters: readonly ServerId[],
  options: RaftOptions,
  { network, clock, report }: Pick<HostPorts, 'clock' | 'report'> & { readonly network: Network },
): Host {
  return startHost(
    {
      ...common,
      id,
      voters,
      incarnation: 1,
      options,
      rules: allRules,
      seed: seedOf(Date.now(), id),
      ratePerMille: 1000,
      isDiskKnown: true,
      isHolding: false,
      firstDisk: null,
    },
    {
      storage: createMemoryStorage(newMemoryDisk(), (land) => setImmediate(land)),
      servers: network,
      clients: network,
      clock,
      report,
    },
  )
}

const requiredFields = new Map<unknown, readonly string[]>([
  ['read', ['key']],
  ['write', ['key', 'value']],
  ['cas', ['key', 'from', 'to']],
])

/** Keys and values may be any JSON. */
function operationIn(body: Body): Operation | ReturnType<typeof problem> {
  const { type } = body
  const names = requiredFields.get(type)
  if (names === undefined) return problem(10, `${String(type)} is not supported here.`)
  if (body['create_if_not_exists'] === true)
    return problem(10, 'create_if_not_exists is not supported here.')
  const missing = names.find((name) => !(name in body))
  if (missing !== undefined) return problem(12, `The request has no ${missing}.`)
  const [key = '', first = '', second = ''] = names.map((name) => sortedJson(body[name]))
  if (!isKey(key)) return problem(12, `The key is longer than ${maxKeyBytes / 1024} KiB of JSON.`)
  if (!isValue(first) || !isValue(second))
    return problem(12, `The value is longer than ${maxValueBytes / 1024} KiB of JSON.`)
  if (type === 'read') return { type: 'get', key }
  return type === 'write'
    ? { type: 'put', key, value: first }
    : { type: 'cas', key, expected: first, value: second }
}

function answerFor({ type }: Operation, result: ClientResult) {
  if (result.type !== 'done') {
    const isCertain = result.type !== 'unknown' && result.type !== 'expired'
    return isCertain ? problem(11, 'No leader took the request.') : problem(0, 'No answer in time.')
  }
  const { reply } = result
  switch (reply.type) {
    case 'ok':
      if (type === 'get' && reply.value === null) return problem(20, 'There is no such key.')
      if (type === 'get') return { type: 'read_ok', value: new RawJson(reply.value ?? 'null') }
      return { type: type === 'cas' ? 'cas_ok' : 'write_ok' }
    case 'mismatch':
      return reply.actual === null
        ? problem(20, 'There is no such key.')
        : problem(22, `The value is ${reply.actual}.`)
    default:
      return problem(13, `The store answered: ${reply.type}.`)
  }
}

/** An error of Maelstrom's protocol, by its number. */
function problem(code: number, text: string) {
  return { type: 'error', code, text } as const
}
