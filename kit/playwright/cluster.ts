import { test } from '@playwright/test'
import type { Page } from '@playwright/test'

import { actionNames } from '../../src/api/requests-by-name'
import type { Actions, Commands } from '../../src/api/requests-by-name'
import type { Done } from '../../src/api/commands'
import type { RaftState } from '../../src/api/snapshot'
import type { ClientResult } from '../../src/client/client'
import { operationTypes } from '../../src/kv/operation'
import type { RaftMessage } from '../../src/raft/index'
import { faultsOf } from './faults'
import type { Faults } from './faults'
import { call, until } from './in-page'
import { Load } from './load'
import type { LoadOptions } from './load'
import { findingIn } from './servers'
import type { Finding } from './servers'

/** Messages in flight by type, such as `RequestVote`, or by id. All that match are meant. Time has to be stopped. */
export interface Messages {
  deliver(type: MessageType, ends?: Ends): Promise<void>
  drop(type: MessageType, ends?: Ends): Promise<void>
  hold(type: MessageType, ends?: Ends): Promise<void>
  release(type: MessageType, ends?: Ends): Promise<void>
  duplicate(type: MessageType, ends?: Ends): Promise<void>
}
export type MessageType = RaftMessage['type'] | 'ClientRequest' | 'ClientResponse' | (string & {})

/** The servers that a message comes from and goes to; any if left out. */
export interface Ends {
  readonly from?: string
  readonly to?: string
}

const messageVerbs = ['deliver', 'drop', 'hold', 'release', 'duplicate'] as const

/**
 * A cluster in a browser tab. Commands return the value of their answer and throw `NotCommitted` if there is none.
 * Faults can undo themselves. Everything else is as in `window.raft`, and where that takes a server, `leader` and
 * `follower` will do.
 */
export interface Cluster
  extends
    Commands<string | null>,
    Omit<Actions<void>, keyof Faults | keyof Messages>,
    Faults,
    Messages,
    Finding {
  /** The tab, for everything that a person can do there. */
  readonly page: Page
  /** The same commands, but they return any outcome, and wait while time is stopped. */
  readonly ask: Commands<ClientResult>
  /** Waits for a state. The predicate runs in the page, so it can only use its parameters. */
  until(predicate: (state: RaftState) => boolean): Promise<RaftState>
  until<A>(predicate: (state: RaftState, argument: A) => boolean, argument: A): Promise<RaftState>
  /** Makes this server the leader, unless it leads already. */
  elect(server: string): Promise<void>
  /** Stops time and goes on step by step until a condition is true: `count(S.role == leader) > 0`. */
  stepUntil(condition: string): Promise<void>
  /**
   * Sends commands in the background. At the end of the test the cluster is healed, and each acknowledged command
   * must have taken effect once.
   */
  load(options?: LoadOptions): Promise<Load>
  /** Reloads the page in mid-work. All threads end, and the servers start from their databases. */
  reload(): Promise<void>
  /** Opens a link, the text of a run's file, or a scenario, and goes on from its moment. Time stands. */
  open(source: string): Promise<void>
  /** A link to this moment, which opens in any copy of the playground. */
  address(): Promise<string>
  /** What was done so far, as a test with this kit. */
  asTest(): Promise<string>
  /** What happened lately, in sentences. */
  story(events?: number): Promise<readonly string[]>
}

/** What the fixture checks at the end of a test. */
export interface Watched {
  readonly cluster: Cluster
  readonly loads: readonly Load[]
  /** Whether the test expected an invariant to break. Others may then break, too. */
  mayBreak: boolean
  readonly timeoutMs: number
}

const watched = new WeakMap<Cluster, Watched>()

export function watchedOf(cluster: Cluster): Watched {
  const found = watched.get(cluster)
  if (found === undefined) throw new Error('This is no cluster of raft-playground.')
  return found
}

/** The cluster of a page that has opened one. */
export function clusterIn(page: Page, timeoutMs: number): Cluster {
  const find = findingIn(page, timeoutMs)
  const loads: Load[] = []
  const act = async (name: string, values: readonly unknown[]) => {
    const roles = values.map(async (value) =>
      value === 'leader' || value === 'follower' ? (await find.servers(value))[0] : value,
    )
    const given = await Promise.all(roles)
    return step(`${name} ${given.map(asWord).join(' ')}`, () => call(page, name, given))
  }
  const command = async (name: string, values: readonly unknown[]) => {
    const words = `${name} ${values.map(asWord).join(' ')}`
    const { reply } = await step(words, () => call<Done>(page, name, values))
    return reply.value
  }
  const cluster = {
    page,
    ...byName(actionNames, act),
    ...byName(operationTypes, command),
    ...byName(messageVerbs, (verb, [type, ends]) =>
      step(`${verb} ${asWord(type)} ${asWord(ends)}`, () => handle(page, verb, type, ends)),
    ),
    ...faultsOf(page, find),
    ...find,
    ask: byName(operationTypes, (name, values) => call(page, `ask.${name}`, values)),
    until: (predicate: (state: RaftState, argument: unknown) => boolean, argument?: unknown) =>
      until(page, predicate, argument, timeoutMs),
    async elect(server: string) {
      const { id, term } = await find.leader()
      if (id === server) return
      await act('transfer', [server])
      await find.leader({ after: term })
    },
    stepUntil: (condition: string) =>
      step(`step until ${condition}`, () => call(page, 'stepUntil', [condition, { timeoutMs }])),
    async load(options: LoadOptions = {}) {
      const prefix = loads.length === 0 ? '' : `load-${loads.length + 1}-`
      const load = await Load.start(page, { prefix, ...options })
      loads.push(load)
      return load
    },
    async reload() {
      await Promise.all(loads.map((load) => load.interrupt()))
      await page.reload()
      await untilReady(page)
    },
    async open(source: string) {
      await call(page, 'open', [source])
      if (await page.evaluate(() => window.raft.where().isPast)) await call(page, 'fork', [])
    },
    address: () => call(page, 'address', []),
    asTest: () => call(page, 'asTest', []),
    story: (events = 100) =>
      page.evaluate(async (most) => {
        const { event } = window.raft.where()
        return window.raft.told(Math.max(1, event - most + 1), event)
      }, events),
  } as unknown as Cluster
  watched.set(cluster, { cluster, loads, mayBreak: false, timeoutMs })
  return cluster
}

/** Waits until the page has its cluster, and all servers have started. */
export async function untilReady(page: Page): Promise<void> {
  await page.waitForFunction(() => 'raft' in window)
  await until(page, ({ servers }) => servers.every(({ isUp }) => isUp), null, 60_000)
}

function step<Answer>(title: string, act: () => Promise<Answer>): Promise<Answer> {
  return test.step(title.trim(), act, { box: true })
}

function byName(
  names: readonly string[],
  act: (name: string, values: readonly unknown[]) => Promise<unknown>,
) {
  return Object.fromEntries(
    names.map((name) => [name, (...values: readonly unknown[]) => act(name, values)]),
  )
}

/** A value in the title of a step. */
function asWord(value: unknown): string {
  if (value === undefined) return ''
  const text = typeof value === 'string' ? value : JSON.stringify(value)
  return text.length > 40 ? `${text.slice(0, 40)}…` : text
}

/** Does something to all messages in flight that match, in the order in which they were sent. */
async function handle(page: Page, verb: string, type: unknown, ends: unknown): Promise<void> {
  const problem = await page.evaluate(
    async ([name, wanted, { from, to }]) => {
      const { messages } = window.raft.state()
      const found = messages.filter(
        (flying) =>
          (flying.message.type === wanted || flying.id === wanted) &&
          (from ?? flying.from) === flying.from &&
          (to ?? flying.to) === flying.to,
      )
      for (const { id } of found.toSorted((a, b) => a.place - b.place)) await window.raft[name](id)
      if (found.length > 0) return null
      const all = messages.map((one) => `${one.message.type} ${one.from} → ${one.to}`)
      return `No ${wanted} ${from ?? ''} → ${to ?? ''} is in flight. There are: ${all.join(', ') || 'none'}.`
    },
    [verb as keyof Messages, type as string, (ends ?? {}) as Ends] as const,
  )
  if (problem !== null) throw new Error(problem)
}
