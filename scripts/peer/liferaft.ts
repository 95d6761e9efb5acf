import { mkdtempSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'

import type { Contestant, Replicated } from '../../src/bench/core-speed'
import { assert } from '../../src/core/lib/assert'
import { MemoryLog } from './memory-log'
import type { LifeRaft, Packet } from './peer'

/** Only `npm run bench:core` installs the peer, into this folder. */
const requirePeer = createRequire(resolve('scripts/peer/package.json'))
const Peer: typeof LifeRaft = requirePeer('@markwylde/liferaft')
const LevelLog: object = requirePeer('@markwylde/liferaft/log.js')

/** Timers never fire: the benchmark triggers elections and heartbeats itself. */
const never = '1 hour'
/**
 * The peer refuses messages that arrive too fast for its database, and repairs that only with its next
 * heartbeat.
 */
const beatMs = 50

/** The peer as it comes: its log is a LevelDB that it doesn't sync. */
export const liferaft: Contestant = {
  name: 'liferaft 1.4',
  open: async (names) => {
    const folder = mkdtempSync(join(tmpdir(), 'liferaft-'))
    const opened = await open(names, (name) => ({ Log: LevelLog, path: join(folder, name) }))
    return {
      ...opened,
      async close() {
        await opened.close()
        rmSync(folder, { recursive: true, force: true })
      },
    }
  },
  commandCount: 1000,
  rounds: 3,
}

/** The peer with an array instead of its database. */
export const bareLiferaft: Contestant = {
  name: 'its algorithm alone',
  open: (names) => open(names, () => ({ Log: MemoryLog })),
  commandCount: 10_000,
  rounds: 3,
}

/**
 * Starts servers of the peer in this process, which pass messages by reference. Committed commands are counted
 * but not executed. The peer takes one command at a time, so a batch is sent one by one. Each batch is followed
 * by a heartbeat, as in `createPump`, and by more if they are needed.
 */
async function open(
  names: readonly string[],
  logOf: (name: string) => object,
): Promise<Replicated> {
  /** The peer may report an entry as committed twice, and in a wrong order. */
  const applied = new Map<string, Set<string>>(names.map((name) => [name, new Set()]))
  const rafts = names.map(start)
  const [leader] = rafts
  assert(leader !== undefined, 'there is a server')
  let wanted = 0
  let onReached = () => {}

  const mailboxes = rafts.map((to) => connect(to, rafts))
  await new Promise<void>((resolve) => {
    leader.once('leader', resolve)
    void leader.promote()
  })

  function start(name: string): LifeRaft {
    const timing = { heartbeat: never, 'election min': never, 'election max': never }
    const raft = new Peer(name, { ...timing, ...logOf(name) })
    raft.on('error', (error) => {
      throw error
    })
    raft.on('commit', (command) => {
      applied.get(name)?.add(command)
      onReached()
    })
    return raft
  }

  function reach(those: readonly LifeRaft[]): Promise<void> {
    const isReached = () =>
      those.every(({ address }) => (applied.get(address)?.size ?? 0) >= wanted)
    return new Promise((resolve) => {
      onReached = () => {
        if (isReached()) resolve()
      }
      onReached()
    })
  }

  return {
    async commit(commands) {
      wanted += commands.length
      for (const { text } of commands) await leader.command(text)
      const beat = async () => leader.message(Peer.FOLLOWER, await leader.packet('append'))
      const beats = setInterval(() => void beat(), beatMs)
      await reach([leader])
      await beat()
      await reach(rafts)
      clearInterval(beats)
    },
    judge(count) {
      for (const [name, { size }] of applied) {
        assert(size === count, `${name} applied ${size}, not ${count}`)
      }
      const texts = [...applied.values()].map((commands) => [...commands].toSorted().join('\n'))
      assert(new Set(texts).size === 1, 'all have applied the same')
    },
    async close() {
      await Promise.all(mailboxes.map((mailbox) => mailbox.close()))
      for (const raft of rafts) raft.end()
    },
  }
}

/** Lets the others send packets to a server. */
function connect(to: LifeRaft, rafts: readonly LifeRaft[]): Mailbox {
  const mailbox = mailboxOf(to)
  for (const from of rafts) {
    if (from === to) continue
    from.join(to.address, (packet, answer) => {
      mailbox.deliver(packet, (reply) => answer(undefined, reply))
    })
  }
  return mailbox
}

interface Mailbox {
  /** Queues a packet for a server. */
  readonly deliver: (packet: Packet, reply: (packet?: Packet) => void) => void
  /** Resolves once the queue is empty. Later packets are dropped. */
  readonly close: () => Promise<unknown>
}

/** Delivers packets one by one: the peer's handlers wait for its database, and fail if two of them overlap. */
function mailboxOf(raft: LifeRaft): Mailbox {
  const [onData] = raft.listeners('data')
  let isOpen = true
  let last: Promise<unknown> = Promise.resolve()
  return {
    deliver(packet, reply) {
      last = last.then(() => (isOpen ? onData?.call(raft, packet, reply) : undefined))
    },
    close() {
      isOpen = false
      return last
    },
  }
}
