import { expect } from 'vitest'

import { foldClients, historyOf, newClientHistory } from '../../../linearizability/client-history'
import { checkLinearizability } from '../../../linearizability/linearizability'
import { defaultClientOptions, type ClientResult } from '../../../core/client/client'
import type { Operation } from '../../../core/kv/operation'
import { createDice, type Dice } from '../../../core/lib/dice'
import { emptyMap, get } from '../../../core/lib/persistent-map'
import {
  allRules,
  defaultRaftOptions,
  fromMs,
  serverId,
  type ServerId,
} from '../../../core/raft/index'
import { defaultLinkRule, defaultLinks, linkKey, type LinkRule } from '../../../core/server/links'
import { clientId, type ClientId, type Peer } from '../../../core/server/messages'
import { createSimulation, type Simulation } from '../simulation'
import { leaderOf } from '../target'
import { unreliable } from './mit'
import { createSnapshotWatch, logBytes, type SnapshotWatch } from './mit-snapshots'

export interface KvOptions {
  readonly servers: number
  readonly clients: number
  readonly seed: number
  readonly isUnreliable?: boolean
  /** The approximate size in bytes at which a log is compacted; null for never. */
  readonly maxLogBytes?: number | null
  /** The rule for all links, if not the default. */
  readonly link?: LinkRule
  readonly diskMs?: number
  /** When an operation ends as unknown. By default clients never give up, as in the course. */
  readonly giveUpMs?: number
}

/** A key-value service with the operations that the tests of MIT 6.5840 need. */
export interface KvCluster {
  readonly servers: readonly ServerId[]
  readonly clients: readonly ClientId[]
  readonly simulation: Simulation
  readonly dice: Dice
  readonly snapshots: SnapshotWatch
  run(ms: number): void
  until(isReached: () => boolean, withinMs: number): boolean
  leader(): ServerId
  /** Starts an operation and doesn't wait for it. */
  ask(client: ClientId, operation: Operation, server?: ServerId | null): Asked
  /** Runs an operation and returns the value in its reply. */
  call(client: ClientId, operation: Operation, withinMs?: number): string | null
  /** Partitions the network: peers reach only their own group. Peers in no group reach everyone. */
  separate(...groups: readonly (readonly Peer[])[]): void
  restartAll(): void
  /** The value of a key on a single server. */
  valueAt(server: ServerId, key: string): string | null
  /** Asserts that no log on disk is longer than eight times its limit, or that there are no snapshots. */
  expectShortLogs(): void
  /** Asserts that no failure was found. */
  verify(): void
  /** Also asserts that the clients' history is linearizable. */
  end(): void
}

export interface Asked {
  /** null until there is an answer. */
  readonly result: ClientResult | null
}

/** A cluster in virtual time, whose clients are as patient as the course's. */
export function createKvCluster(setUp: KvOptions): KvCluster {
  const { seed, maxLogBytes = null, diskMs = null } = setUp
  const servers = Array.from({ length: setUp.servers }, (_, i) => serverId(`S${i + 1}`))
  const clients = Array.from({ length: setUp.clients }, (_, i) => clientId(`C${i + 1}.mit`))
  const snapshots = createSnapshotWatch()
  const link = setUp.isUnreliable === true ? unreliable : (setUp.link ?? defaultLinkRule)
  let history = newClientHistory(emptyMap())
  const simulation = createSimulation({
    seed,
    servers,
    clients,
    options: {
      ...defaultRaftOptions,
      snapshotThreshold: maxLogBytes === null ? 0 : Math.ceil(maxLogBytes / bytesOfEntry),
      snapshotTail: 0,
    },
    rules: allRules,
    links: { ...defaultLinks, servers: link, clients: link },
    clientOptions: { ...defaultClientOptions, giveUpAfter: fromMs(setUp.giveUpMs ?? 1e6) },
    diskMinMs: diskMs ?? 0.3,
    diskMaxMs: diskMs ?? 2,
    watch(folded) {
      history = foldClients(history, folded)
      snapshots.watch(folded)
    },
  })

  function verify(): void {
    simulation.hashAll()
    expect(simulation.finding()).toBeNull()
  }

  function run(ms: number): void {
    simulation.run(ms)
    expect(simulation.finding()).toBeNull()
  }

  function until(isReached: () => boolean, withinMs: number): boolean {
    const isThere = simulation.runUntil(isReached, withinMs)
    expect(simulation.finding()).toBeNull()
    return isThere
  }

  function ask(client: ClientId, operation: Operation, server: ServerId | null = null): Asked {
    const asked: { result: ClientResult | null } = { result: null }
    simulation.submit(client, operation, server, (result) => (asked.result = result))
    return asked
  }

  return {
    servers,
    clients,
    simulation,
    dice: createDice(seed, 'mit'),
    snapshots,
    run,
    until,
    leader() {
      until(() => leaderOf(simulation.world()) !== null, 5000)
      return leaderOf(simulation.world())?.id ?? expect.fail('nobody leads')
    },
    ask,
    call(client, operation, withinMs = 10_000) {
      const asked = ask(client, operation)
      until(() => asked.result !== null, withinMs)
      return valueOf(asked)
    },
    separate(...groups) {
      const cuts = groups.flatMap((group, i) =>
        groups.flatMap((other, j) =>
          i === j ? [] : group.flatMap((from) => other.map((to) => linkKey(from, to))),
        ),
      )
      simulation.setLinks({ cuts })
    },
    restartAll() {
      for (const id of servers) simulation.crash(id, 'idle')
      for (const id of servers) simulation.restart(id)
    },
    valueAt(id, key) {
      const values = simulation.world().servers[id]?.server?.store.values ?? emptyMap<string>()
      return get(values, key) ?? null
    },
    expectShortLogs() {
      for (const id of servers) {
        const slot = simulation.world().servers[id]
        const disk = slot?.writing ?? slot?.disk
        if (disk === undefined) continue
        if (maxLogBytes === null) expect(disk.snapshot, id).toBeNull()
        else expect(logBytes(disk), id).toBeLessThanOrEqual(8 * maxLogBytes)
      }
    },
    verify,
    end() {
      verify()
      expect(checkLinearizability(historyOf(history))).toEqual({ type: 'linearizable' })
    },
  }
}

/** The value in an operation's reply. */
export function valueOf({ result }: Asked): string | null {
  if (result?.type === 'done' && result.reply.type === 'ok') return result.reply.value
  return expect.fail(`the operation ended as ${JSON.stringify(result)}`)
}

/** The approximate size of these tests' commands in a log. */
const bytesOfEntry = 50
