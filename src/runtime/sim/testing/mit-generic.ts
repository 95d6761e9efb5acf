import { expect } from 'vitest'

import type { Operation } from '../../../core/kv/operation'
import { get } from '../../../core/lib/persistent-map'
import type { ServerId } from '../../../core/raft/index'
import type { ClientId } from '../../../core/server/messages'
import { leaderOf } from '../target'
import { createKvCluster, type KvCluster, type KvOptions } from './mit-kv'

/** The settings of the test that most key-value tests of the course share. */
export interface GenericTest extends KvOptions {
  /** Whether all servers crash after each round. */
  readonly crashes?: boolean
  /** Whether the servers are repeatedly partitioned at random. */
  readonly partitions?: boolean
  /** Whether clients use the same keys, and also put values. Then only the whole history can be checked. */
  readonly sharesKeys?: boolean
}

const rounds = 3
/** A round of the course takes 5 s and has about as many operations. */
const roundMs = 3000

/**
 * Runs three rounds in which each client appends to its own key and reads it, one operation at a time. Each
 * read must return everything that the client has appended. After each round, faults are repaired, and each
 * client's words must be there exactly once and in order. Logs must stay short, and the clients' history must
 * be linearizable.
 */
export function playGeneric(test: GenericTest): void {
  const cluster = createKvCluster(test)
  const writers = cluster.clients.map((client) => createWriter(cluster, test, client))
  for (let round = 0; round < rounds; round++) {
    let isOver = false
    for (const writer of writers) writer.start(() => isOver)
    if (test.partitions === true) partAgain(cluster, () => isOver)
    cluster.run(roundMs)
    isOver = true
    cluster.separate()
    expect(cluster.until(() => writers.every((writer) => writer.isIdle()), 30_000)).toBe(true)
    if (test.crashes === true) cluster.restartAll()
    for (const { verify } of writers) verify()
    cluster.expectShortLogs()
  }
  expect(writers.every((writer) => writer.hasWritten())).toBe(true)
  if (test.maxLogBytes !== undefined) expect(cluster.snapshots.compacted()).toBeGreaterThan(0)
  cluster.end()
}

interface Writer {
  start(isOver: () => boolean): void
  isIdle(): boolean
  hasWritten(): boolean
  /** Asserts that the client's words are there. Every server will apply them. */
  verify(): void
}

function createWriter(cluster: KvCluster, test: GenericTest, client: ClientId): Writer {
  const { simulation, dice, clients } = cluster
  const sharesKeys = test.sharesKeys === true
  const wrong: string[] = []
  const ownKey = `of ${client}`
  let words = ''
  let count = 0
  let isIdle = true

  function next(isOver: () => boolean): void {
    isIdle = isOver()
    if (isIdle) return
    const key = sharesKeys ? `of ${dice.oneOf(clients) ?? client}` : ownKey
    const operation = drawOperation(key)
    simulation.submit(client, operation, null, (result) => {
      if (result.type !== 'done' || result.reply.type !== 'ok') {
        wrong.push(`${operation.type} ended as ${JSON.stringify(result)}`)
      } else if (operation.type === 'append') {
        words += operation.value
      } else if (!sharesKeys && (result.reply.value ?? '') !== words) {
        wrong.push(`read ${result.reply.value}, not ${words}`)
      }
      next(isOver)
    })
  }

  function drawOperation(key: string): Operation {
    if (!dice.chance(50)) return { type: 'get', key }
    const value = `<${client} ${count++}>`
    return { type: sharesKeys && dice.chance(50) ? 'put' : 'append', key, value }
  }

  return {
    start: next,
    isIdle: () => isIdle,
    hasWritten: () => count > 0,
    verify() {
      expect(wrong).toEqual([])
      if (sharesKeys) return
      expect(cluster.call(client, { type: 'get', key: ownKey })).toBe(words)
      const leader = leaderOf(simulation.world())
      expect(leader === null ? null : get(leader.store.values, ownKey)).toBe(words)
    },
  }
}

/** Splits the servers into two random groups. Clients reach both. */
function partAgain(cluster: KvCluster, isOver: () => boolean): void {
  const { dice, servers, simulation } = cluster
  const part = () => {
    if (isOver()) return
    const sides: [ServerId[], ServerId[]] = [[], []]
    for (const id of servers) dice.pick(sides).push(id)
    cluster.separate(...sides)
    simulation.later(1000 + dice.integer(0, 200), part)
  }
  part()
}
