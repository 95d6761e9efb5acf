import { createInterface } from 'node:readline'

import { createWorldClock, realNow } from '../../src/adapters/clock-world'
import { createMemoryStorage, newMemoryDisk } from '../../src/adapters/disk/storage-memory'
import { takePost } from '../../src/adapters/network-broadcastchannel'
import { defaultClientOptions } from '../../src/client/client'
import type { ClientResult } from '../../src/client/client'
import { startClientHost } from '../../src/client/host'
import type { Operation } from '../../src/kv/operation'
import { seedOf } from '../../src/lib/seed-of'
import { allRules, defaultRaftOptions, micros, serverId } from '../../src/raft/index'
import type { ServerId } from '../../src/raft/index'
import { startHost } from '../../src/server/host'
import type { Host } from '../../src/server/host'
import type { HostPorts } from '../../src/server/host-options'
import { defaultLinks } from '../../src/server/links'
import { clientId } from '../../src/server/messages'
import type { Peer } from '../../src/server/messages'
import type { Envelope, Network } from '../../src/server/ports'
import type { Command } from './command'

export const linKv: Command = {
  name: 'lin-kv',
  about: 'a node for Maelstrom’s lin-kv workload',
  options: [],
  async run() {
    const node = createLinKvNode((message) => console.log(JSON.stringify(message)))
    for await (const line of createInterface(process.stdin)) node.receive(JSON.parse(line))
    node.close()
    return 0
  },
}

/** A message of Maelstrom's protocol. */
export interface NodeMessage {
  readonly src: string
  readonly dest: string
  readonly body: Readonly<Record<string, unknown>>
}

/** One server and one client of this project's Raft, which talk to other nodes through Maelstrom's network. */
export function createLinKvNode(send: (message: NodeMessage) => void) {
  let life: ReturnType<typeof startNode> | null = null
  return {
    receive({ src, dest, body }: NodeMessage) {
      const reply = (answer: Readonly<Record<string, unknown>>) =>
        send({ src: dest, dest: src, body: { ...answer, in_reply_to: body['msg_id'] } })
      if (body['type'] === 'init') {
        life = startNode(dest, body['node_ids'] as readonly string[], send)
        reply({ type: 'init_ok' })
      } else if (body['type'] === 'raft') life?.take(body['envelopes'])
      else {
        const operation = operationIn(body)
        if (operation === null || life === null)
          return reply(problem(10, `${String(body['type'])} is not supported here.`))
        life.submit(operation, (result) => reply(answerFor(operation, result)))
      }
    },
    close: () => life?.close(),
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

function startNode(node: string, nodes: readonly string[], send: (message: NodeMessage) => void) {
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
  const server = startServer(id, servers, { ...ports, clock: clocks[0] })
  const seed = seedOf(Date.now(), asks)
  const client = startClientHost(
    { ...common, id: asks, servers, options: defaultClientOptions, seed },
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
    submit: (operation: Operation, onSettled: (result: ClientResult) => void) =>
      client.submit(operation, null, onSettled),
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
  { network, clock, report }: Pick<HostPorts, 'clock' | 'report'> & { readonly network: Network },
): Host {
  return startHost(
    {
      ...common,
      id,
      voters,
      incarnation: 1,
      options: defaultRaftOptions,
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

/** Keys and values may be any JSON. */
function operationIn(body: NodeMessage['body']): Operation | null {
  const [key, value, from, to] = ['key', 'value', 'from', 'to'].map((name) =>
    JSON.stringify(body[name] ?? null),
  ) as [string, string, string, string]
  switch (body['type']) {
    case 'read':
      return { type: 'get', key }
    case 'write':
      return { type: 'put', key, value }
    case 'cas':
      return { type: 'cas', key, expected: from, value: to }
    default:
      return null
  }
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
      if (type === 'get') return { type: 'read_ok', value: JSON.parse(reply.value ?? 'null') }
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
  return { type: 'error', code, text }
}
