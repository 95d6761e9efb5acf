import { operationTypes, type Operation, type OperationType } from '../../core/kv/operation'
import type { Rules } from '../../core/raft/index'
import type { Request } from '../../core/world/request'
import { fieldsOfRequest, requestFields, type ActionType } from '../../core/world/request-fields'
import type { Asked } from '../../core/world/request-schemas'

/** The type of a request's field, as the caller of a function may write it. */
type Field<Type extends Asked['type'], Name extends string> =
  Extract<Asked, { type: Type }> extends infer One
    ? Name extends keyof One
      ? Exclude<One[Name], null | undefined>
      : never
    : never

/** The commands of the key-value store. They go to `server`, or to the leader if it is omitted. */
export interface Commands<Answer, Server = string> {
  /** Sets the key's value. The answer is the value before. */
  put(key: string, value: string, server?: Server): Promise<Answer>
  /** Reads a value, or null. `mode` is `readIndex`, `log`, `lease` or `local`; without it, the cluster's option `reads` decides. */
  get(key: string, server?: Server, mode?: Field<'get', 'mode'>): Promise<Answer>
  /** Adds to the end of the value; an absent key counts as empty. */
  append(key: string, value: string, server?: Server): Promise<Answer>
  /** Removes the key. The answer is the value before. */
  delete(key: string, server?: Server): Promise<Answer>
  /** Compare-and-set: writes `value` if the key holds `expected`; null stands for absent. */
  cas(key: string, expected: string | null, value: string, server?: Server): Promise<Answer>
  /** Adds to a whole number, by default 1. An absent key counts as 0. */
  increment(key: string, by?: number, server?: Server): Promise<Answer>
  /** Whether the key has a value: `true` or `false`, as text. */
  exists(key: string, server?: Server): Promise<Answer>
}

/**
 * All other requests. Each function resolves when the request is carried out and `state()` shows the result. It
 * rejects with a `RequestError` if the request is not possible.
 */
export interface Actions<Answer = { readonly type: 'accepted' }, Server = string> {
  /**
   * Opens a session for a client. The servers keep the `limit` sessions that were used last, by default 512.
   */
  register(client: string, server: Server, limit?: number): Promise<Answer>
  /**
   * Ends the server's thread. `fault` damages its disk: `{ type }` with `erase`, `loseVote`, `tearLast`,
   * `loseEntries` (and `count`), `flipBit` (and `record`, `bit`) or `several` (and `faults`).
   */
  crash(server: Server, fault?: Field<'crash', 'fault'>): Promise<Answer>
  /** Starts a crashed server from its disk. */
  restart(server: Server): Promise<Answer>
  /** Suspends the server until `thaw`. Messages to it wait. */
  freeze(server: Server): Promise<Answer>
  /** Resumes a frozen server. */
  thaw(server: Server): Promise<Answer>
  /** Cuts the link in one direction: messages from `from` no longer reach `to`. */
  cut(from: Server, to: Server): Promise<Answer>
  /** Repairs one direction, or all links if no server is named. */
  heal(from?: Server, to?: Server): Promise<Answer>
  /**
   * Replaces all cuts, so that only servers of the same group can communicate. A single group is cut off from
   * all other servers. With several groups, servers that are in none keep their links.
   */
  partition(...groups: readonly (readonly Server[])[]): Promise<Answer>
  /**
   * Sets the delay in milliseconds of world time, and the percentages of messages that are lost or duplicated.
   * `which` is `{ type: 'servers' }`, `{ type: 'clients' }` or `{ type: 'one', from, to }`, and `rule` is
   * `{ delayMinMs, delayMaxMs, lossPercent, duplicatePercent }`. A `rule` of `null` resets the links: a single link becomes
   * like the others again, and those of `servers` or `clients` become as in a new cluster.
   */
  link(which: Field<'link', 'which'>, rule: Field<'link', 'rule'>): Promise<Answer>
  /** Pauses time for servers, links and clients. */
  pause(): Promise<Answer>
  /** Lets time run again. */
  play(): Promise<Answer>
  /** World time per real time: 0.01 to 1, where 1 is real time. */
  setSpeed(speed: number): Promise<Answer>
  /** Fires a server's timer now: `election` (the default), `heartbeat`, `quorumCheck` or `transfer`. */
  timeout(server: Server, timer?: Field<'timeout', 'timer'>): Promise<Answer>
  /** Transfers leadership to the server `to`. `server` is the one to ask, by default the leader. */
  transfer(to: Server, server?: Server): Promise<Answer>
  /** Adds a server, which starts as a learner. By default it becomes a `voter` once it has caught up. */
  addServer(as?: Field<'addServer', 'as'>): Promise<Answer>
  /** Makes a learner a voter once it has caught up. */
  promote(server: Server): Promise<Answer>
  /** Makes a voter a learner. Also adds a server that is no member as a learner. */
  demote(server: Server): Promise<Answer>
  /** Removes a server from the configuration. Its thread keeps running. */
  removeServer(server: Server): Promise<Answer>
  /**
   * Makes these servers the voters, by joint consensus or, with `single`, as a change of one server. `server`
   * is the one to ask, by default the leader.
   */
  changeVoters(
    voters: readonly Server[],
    how?: Field<'changeVoters', 'how'>,
    server?: Server,
  ): Promise<Answer>
  /** Unsafe: replaces the configuration that these servers started with. */
  setConfiguration(servers: readonly Server[], voters: readonly Server[]): Promise<Answer>
  /** Compacts the server's log now. */
  snapshot(server: Server): Promise<Answer>
  /** Sets how long a write takes, in milliseconds of world time, and whether the disk is full. */
  disk(server: Server, delayMs: number, isFull?: boolean): Promise<Answer>
  /** Sets the rate of a server's clock: 0.1 to 10, where 1 is correct. */
  skewClock(server: Server, rate: number): Promise<Answer>
  /** Changes the given options. Intervals are in microseconds, as in `state().options`. */
  setOptions(options: Field<'setOptions', 'options'>): Promise<Answer>
  /** Turns one of Raft's safety rules on or off. `state().rules` has their names. */
  setRule(rule: keyof Rules, isOn: boolean): Promise<Answer>
  /** Drops the next message to a server. Routine messages don't count: heartbeats, no-ops, new sessions, replies to AppendEntries, and entries that the server already has. `false` cancels the drop, and so does dropping a message yourself. */
  dropNext(server: Server, isOn?: boolean): Promise<Answer>
  /** Drops a message. `state().messages` has the ids. */
  drop(message: string): Promise<Answer>
  /** Delivers a message now, even if it isn't due. Only while time is paused. */
  deliver(message: string): Promise<Answer>
  /** Keeps a message in flight until `release`. Only while time is paused. */
  hold(message: string): Promise<Answer>
  /** Lets a held message go on. Only while time is paused. */
  release(message: string): Promise<Answer>
  /** Sends a copy of a message. Only while time is paused. */
  duplicate(message: string): Promise<Answer>
  /** Runs the earliest event that can happen next. Only while time is paused. */
  step(): Promise<Answer>
  /** Makes a client retry or give up a command that has timed out. Only while time is paused. */
  wake(client: string): Promise<Answer>
  /** Advances the time by this many milliseconds. No timer fires. Only while time is paused. */
  advance(ms: number): Promise<Answer>
  /**
   * Whether writes wait for `complete` (`hand`) or complete by themselves (`auto`). Only while time is paused.
   */
  setDisk(disk: Field<'setDisk', 'disk'>): Promise<Answer>
  /** Completes the server's waiting disk write, after `setDisk('hand')`. Only while time is paused. */
  complete(server: Server): Promise<Answer>
  /** Deletes the cluster and creates one with 1 to 9 servers. It has the options and rules that you have set, and none from a scenario or an opened run. */
  newCluster(servers: number): Promise<Answer>
}

/** The names of all functions of `Actions`. */
export const actionNames = Object.keys(requestFields) as readonly ActionType[]

/** The requests that are functions of `Commands`. */
export type CommandRequest = Extract<Request, Operation>

export function commandsByName<Answer>(
  request: (asked: CommandRequest) => Promise<Answer>,
): Commands<Answer> {
  const ask = (asked: Request) => request(asked as CommandRequest)
  return byName(operationTypes, ask) as unknown as Pick<Commands<Answer>, OperationType>
}

export function actionsByName(request: (asked: Request) => Promise<unknown>): Actions {
  return byName(actionNames, request) as unknown as Actions
}

function byName<Answer>(
  types: readonly Request['type'][],
  request: (asked: Request) => Promise<Answer>,
): Record<string, (...values: readonly unknown[]) => Promise<Answer>> {
  return Object.fromEntries(
    types.map((type) => [type, async (...values) => request(requestOf(type, values))]),
  )
}

/** The request for a call. The cluster checks the values. Extra arguments are ignored, as in `ids.map(raft.freeze)`. */
function requestOf(type: Request['type'], values: readonly unknown[]): Request {
  const names = fieldsOfRequest(type)
  const [item, index, list] = values
  // The index that `map` passes must not be taken for an optional parameter.
  const isCallback = typeof index === 'number' && Array.isArray(list) && list[index] === item
  const own = isCallback ? [item] : values
  const given = type === 'partition' ? [own] : own
  const fields = names.flatMap((name, i) => (given[i] === undefined ? [] : [[name, given[i]]]))
  return { type, ...Object.fromEntries(fields) }
}
