import { emptyStore, withSessions } from '../core/kv/store'
import { assert } from '../core/lib/assert'
import { digest } from '../core/lib/digest'
import { allRules, defaultRaftOptions, micros, serverId, type ServerId } from '../core/raft/index'
import { bootServer } from '../core/server/boot'
import { emptyDisk } from '../core/server/disk'
import { clientId, type Message } from '../core/server/messages'
import type { Server } from '../core/server/server'
import { step, type Input } from '../core/server/step'
import { clientNames, type Asked } from './commands'

export interface Pump {
  /** Gives the leader these commands as one batch, and continues until all servers have applied them. */
  commit(commands: readonly Asked[]): void
  /** Throws unless all servers have executed `count` commands and have equal states. */
  judge(count: number): void
}

/** How often a host compares its server with the recording. */
const hashInterval = 64
/** No time passes. */
const now = micros(0)

/**
 * Runs servers without hosts: messages are delivered at once, writes are durable at once, and everything that
 * arrives meanwhile is the next batch. The first server leads.
 *
 * This measures the cost of `step`, including its decisions, and digests as often as a host computes them. Each
 * batch is followed by a heartbeat, since followers learn only from the next message what is committed. Servers in
 * one thread share the commands that were decoded lately; in threads of their own, each decodes a command once.
 */
export function createPump(names: readonly string[]): Pump {
  const ids = names.map(serverId)
  const servers = new Map(ids.map((id, i) => [id, boot(id, ids, i + 1)]))
  const waiting = new Map<ServerId, Input[]>(ids.map((id) => [id, []]))
  const [first] = ids
  assert(first !== undefined, 'there is a server')
  const leader = first
  let answered = 0

  give([{ type: 'timeout', timer: 'election' }])
  assert(servers.get(leader)?.raft.role.type === 'leader', `${leader} leads`)

  /** Gives the leader these inputs, then runs all servers until none has any input left. */
  function give(inputs: readonly Input[]): void {
    waiting.set(leader, [...inputs])
    for (let isBusy = true; isBusy;) {
      isBusy = false
      for (const server of servers.values()) isBusy = turn(server) || isBusy
    }
  }

  /** Gives a server everything that waits for it, as one batch. Returns whether there was anything. */
  function turn(server: Server): boolean {
    const inputs = waiting.get(server.id) ?? []
    if (inputs.length === 0) return false
    waiting.set(server.id, [])
    const { server: after, write, messages } = step(server, now, inputs)
    servers.set(server.id, after)
    if (after.n % hashInterval === 0) digest(after)
    // The completion of a write must be handled before other inputs.
    if (write !== null) waiting.get(server.id)?.unshift({ type: 'stored', serial: write.serial })
    for (const message of messages) deliver(message)
    return true
  }

  function deliver(message: Message): void {
    if (message.type === 'ClientResponse') answered += message.outcome.type === 'done' ? 1 : 0
    else if (message.type !== 'ClientRequest')
      waiting.get(message.to)?.push({ type: 'receive', message })
  }

  return {
    commit(commands) {
      answered = 0
      give(commands.map((command) => request(leader, command)))
      give([{ type: 'timeout', timer: 'heartbeat' }])
      assert(answered === commands.length, `${answered} of ${commands.length} are answered`)
    },
    judge(count) {
      const expected = digest(servers.get(leader)?.store)
      for (const { id, store } of servers.values()) {
        const executed = store.executed - clientNames().length
        assert(executed === count, `${id} has executed ${executed}, not ${count}`)
        assert(digest(store) === expected, `${id} holds what ${leader} holds`)
      }
    },
  }
}

function request(to: ServerId, { client, serial, text: command }: Asked): Input {
  const from = clientId(client)
  return { type: 'receive', message: { type: 'ClientRequest', from, to, serial, command } }
}

function boot(id: ServerId, voters: readonly ServerId[], seed: number): Server {
  const server = bootServer({
    id,
    incarnation: 1,
    voters,
    options: defaultRaftOptions,
    rules: allRules,
    disk: emptyDisk,
    now,
    seed,
    links: 0,
  })
  // A new value for each server: with a shared one, `executeEntries` would return cached results.
  return { ...server, store: withSessions(emptyStore(), clientNames()) }
}
