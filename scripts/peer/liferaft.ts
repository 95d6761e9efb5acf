import { createRequire } from 'node:module'
import { join, resolve } from 'node:path'

import type { Contestant, Replicated } from '../../src/bench/core-speed'
import { assert } from '../../src/core/lib/assert'
import { temporaryFolder } from '../install.mjs'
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
  open(names) {
    const folder = temporaryFolder()
    return open(names, (name) => ({ Log: LevelLog, path: join(folder, name) }))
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

  const disconnects = rafts.map((to) => connect(to, rafts))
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
      await Promise.all(disconnects.map((disconnect) => disconnect()))
      for (const raft of rafts) raft.end()
    },
  }
}

/**
 * Lets the others send packets to a server, one by one: the peer's handlers wait for its database, and fail if two of
 * them overlap. Returns a function that drops further packets, and resolves once the last one has been handled.
 */
function connect(to: LifeRaft, rafts: readonly LifeRaft[]): () => Promise<unknown> {
  const [onData] = to.listeners('data')
  let isOpen = true
  let last: Promise<unknown> = Promise.resolve()
  for (const from of rafts.filter((each) => each !== to))
    from.join(to.address, (packet, answer) => {
      const reply = (response?: Packet) => answer(undefined, response)
      last = last.then(() => (isOpen ? onData?.call(to, packet, reply) : undefined))
    })
  return () => {
    isOpen = false
    return last
  }
}
