import type { ServerState } from '../../src/playground/api/snapshot'
import { busyAdvice } from './calls'
import type { Connection } from './connection'
import { checkExactlyOnce } from './exactly-once'
import { checkOptions, checkWholeNumber } from './names'
import {
  kinds,
  readInScope,
  startInScope,
  type Asked,
  type Kind,
  type Order,
  type Plan,
  type Reading,
} from './running-load'

export interface LoadOptions {
  /** How many commands are sent; 100 by default. */
  readonly commands?: number
  /** How many wait for an answer at once; 5 by default. */
  readonly inFlight?: number
  /** How many clients send them, from 1 to 9; 3 by default. Each looks for a server by itself. If there are several, the last one only reads. No failed write sends it to a new leader, so it can get a stale read from an old one. */
  readonly clients?: number
  /**
   * The share of each kind of command, from 0 to 100; by default `{ put: 1, append: 1, increment: 1, cas: 1, get: 3 }`. A
   * `put` writes a key of its own, `append` adds to `journal`, `increment` to `counter`, and `cas` swaps `register`. A `get`
   * reads the key of the last acknowledged write.
   */
  readonly mix?: Readonly<Partial<Record<Kind, number>>>
  /** The beginning of the keys that it uses. */
  readonly prefix?: string
}

/** Many commands in the background, whose effects can be checked later. */
export interface Load {
  /** Waits until this many more commands are acknowledged. A `cas` that finds another value counts too. */
  untilAcknowledged(more: number): Promise<void>
  /** Sends no more commands, and waits for the pending ones. */
  stop(): Promise<void>
  /** Waits until all commands are sent, and answered or given up. */
  finish(): Promise<void>
  /** Sends no more commands, and keeps the results so far without waiting. The kit calls it before a reload. */
  interrupt(): Promise<void>
  /** How many commands were acknowledged so far. */
  acknowledged(): Promise<number>
  /**
   * Checks that a write was acknowledged, and that each of these servers executed every acknowledged write exactly
   * once and no other write twice. Only `toBeLinearizable()` checks the reads. The kit calls it at the end of the test.
   */
  expectExactlyOnce(servers: readonly ServerState[]): Promise<void>
}

export async function startLoad(connection: Connection, plan: Plan): Promise<Load> {
  await connection.evaluate(startInScope, plan)
  /** The results at the end of the load. A reload of the page would lose them. */
  let ended: readonly Asked[] | null = null

  async function read(order: Order): Promise<Reading> {
    const isWait = order === 'stop' || order === 'finish' || typeof order === 'number'
    const reading = (await connection.isRunning())
      ? await connection[isWait ? 'waitFor' : 'evaluate'](readInScope, { id: plan.id, order })
      : null
    if (reading === null) throw new Error('The results of a load were lost with its page.')
    return reading
  }

  const outcomes = async () => ended ?? (await read('look')).asked
  return {
    async untilAcknowledged(more) {
      checkWholeNumber('The number of commands', more, 0, Infinity)
      const { problem } = await read(more)
      if (problem !== null)
        throw new Error(connection.page === null ? problem : `${problem}\n${busyAdvice}`)
    },
    async stop() {
      ended ??= (await read('stop')).asked
    },
    async finish() {
      if (ended !== null) return
      const { asked, problem } = await read('finish')
      ended = asked
      if (problem !== null) throw new Error(problem)
    },
    async interrupt() {
      ended ??= (await read('interrupt')).asked
    },
    acknowledged: async () =>
      (await outcomes()).filter(({ isAcknowledged }) => isAcknowledged).length,
    expectExactlyOnce: async (servers) => checkExactlyOnce(await outcomes(), servers, plan.prefix),
  }
}

/** Throws if an option is wrong. */
export function planOf(options: LoadOptions, usualPrefix = ''): Plan {
  checkOptions(options, ['commands', 'inFlight', 'clients', 'mix', 'prefix'])
  const { commands = 100, inFlight = 5, clients = 3, prefix = usualPrefix } = options
  const { mix = { put: 1, append: 1, increment: 1, cas: 1, get: 3 } } = options
  if (commands !== Infinity) checkWholeNumber('“commands”', commands, 1, Infinity)
  checkWholeNumber('“inFlight”', inFlight, 1, 10_000)
  checkWholeNumber('“clients”', clients, 1, 9)
  if (typeof prefix !== 'string') throw new Error('“prefix” must be a text.')
  checkOptions(mix, kinds)
  for (const kind of kinds) checkWholeNumber(`The share of ${kind}`, mix[kind] ?? 0, 0, 100)
  // Each kind is spread evenly over a round, so that a fault meets all of them.
  const turns = kinds
    .flatMap((kind) => {
      const share = mix[kind] ?? 0
      return Array.from({ length: share }, (_, i) => ({ kind, place: i / share }))
    })
    .toSorted((a, b) => a.place - b.place)
    .map(({ kind }) => kind)
  if (turns.length === 0) throw new Error('“mix” must give one kind of command a share.')
  return { id: crypto.randomUUID(), commands, inFlight, clients, prefix, turns }
}
