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
  /**
   * Sets the key's value. The answer is the value that the key had before, or null if it had none. In this and the
   * other commands, `server` is the only server to ask, such as `'S2'`, and without it the client finds the leader. A
   * command of `cluster`, in a Playwright test, also takes `'leader'` or `'follower'` as `server`, and resolves with
   * the answer itself. A command of `window.raft` resolves with an object that has the answer in `reply.value`.
   */
  put(key: string, value: string, server?: Server): Promise<Answer>
  /**
   * Reads the key. The answer is its value, or null if it has none. `mode` says how the read is served: with
   * `readIndex`, the leader first confirms with a majority that it still leads; with `log`, the read goes through the
   * log like a write; with `lease`, the leader skips that confirmation if a majority has answered it recently; and
   * with `local`, the server answers from its own values, which may be stale. Without `mode`, the cluster's option
   * `reads` chooses one of these.
   */
  get(key: string, server?: Server, mode?: Field<'get', 'mode'>): Promise<Answer>
  /**
   * Adds `value` to the end of the key's value. A key without a value counts as empty text. The answer is the whole
   * new value.
   */
  append(key: string, value: string, server?: Server): Promise<Answer>
  /** Removes the key. The answer is the value that the key had before, or null if it had none. */
  delete(key: string, server?: Server): Promise<Answer>
  /**
   * Compare-and-set: writes `value` only if the key's current value is `expected`. If `expected` is null, it writes
   * only if the key has no value. The answer is the new value. If the key has another value, nothing is written, and
   * the call rejects.
   */
  cas(key: string, expected: string | null, value: string, server?: Server): Promise<Answer>
  /**
   * Reads the key's value as a whole number, and adds `by` to it, which is 1 by default. A key without a value
   * counts as 0. The answer is the new number, as text.
   */
  increment(key: string, by?: number, server?: Server): Promise<Answer>
  /** Asks whether the key has a value. The answer is the text `'true'` or `'false'`, not a boolean. */
  exists(key: string, server?: Server): Promise<Answer>
}

/**
 * All other requests. Each function resolves when the request is carried out and `state()` shows the result. It
 * rejects with a `RequestError` if the request is not possible.
 */
export interface Actions<Answer = { readonly type: 'accepted' }, Server = string> {
  /**
   * Asks `server` to open a session for the client with the name `client`. A _session_ is the servers' record of a
   * client's commands, with which they recognize a retry and don't execute it twice. The servers keep only the
   * `limit` most recently used sessions, by default 512. You don't need this call before `put` and the other
   * commands, whose client opens its own session. Here and in the other actions, you give a server by its name, such
   * as `'S1'`. The actions of `cluster`, in a Playwright test, also take `'leader'` or `'follower'`.
   */
  register(client: string, server: Server, limit?: number): Promise<Answer>
  /**
   * Crashes the server, which loses its memory and keeps its disk. With `fault`, the crash also damages the disk: `{
   * type: 'erase' }` empties it, `{ type: 'loseVote' }` removes the saved vote, `{ type: 'tearLast' }` leaves only
   * half of the last stored record, `{ type: 'loseEntries', count }` removes the last `count` log entries, and `{
   * type: 'flipBit', record, bit }` flips the bit with the number `bit` in the stored record with the number
   * `record`. A _record_ holds the term and vote, a snapshot, or some log entries, and the records are numbered from
   * 0 in that order. `{ type: 'several', faults }` applies each fault in the list `faults`.
   */
  crash(server: Server, fault?: Field<'crash', 'fault'>): Promise<Answer>
  /** Starts a crashed server again, with the term, the vote, the snapshot and the log that are on its disk. */
  restart(server: Server): Promise<Answer>
  /**
   * Suspends the server, like a computer that sleeps, until you call `thaw`. The server keeps its memory, and
   * messages to it wait until it runs again.
   */
  freeze(server: Server): Promise<Answer>
  /** Lets a server that `freeze` has suspended run again. */
  thaw(server: Server): Promise<Answer>
  /**
   * Cuts the network link between two servers in one direction: messages from the server `from` no longer reach the
   * server `to`.
   */
  cut(from: Server, to: Server): Promise<Answer>
  /**
   * Repairs the cut network link from the server `from` to the server `to`, in that direction only. Without
   * arguments, it repairs all cut links.
   */
  heal(from?: Server, to?: Server): Promise<Answer>
  /**
   * Splits the network into groups, each a list of servers: `partition(['S1', 'S2'], ['S3', 'S4', 'S5'])`. All
   * earlier cuts are repaired, and the links between different groups are cut. If you name only one group, it is cut
   * off from all other servers. If you name several groups, a server that is in none of them keeps all its links.
   */
  partition(...groups: readonly (readonly Server[])[]): Promise<Answer>
  /**
   * Makes network links slow or unreliable. `which` chooses the links: `{ type: 'servers' }` for those between
   * servers, `{ type: 'clients' }` for those between clients and servers, or `{ type: 'one', from, to }` for a single
   * link. The parameter `rule` has their settings, `{ delayMinMs, delayMaxMs, lossPercent, duplicatePercent }`: the
   * shortest and the longest delay of a message in milliseconds of world time, and the percentages of messages that
   * are lost or that arrive twice. With `null` as `rule`, a single link loses its own settings and behaves like the
   * other links again, and the links of `servers` or `clients` get the default settings: a delay of 10 to 20 ms, and
   * no lost or duplicated messages.
   */
  link(which: Field<'link', 'which'>, rule: Field<'link', 'rule'>): Promise<Answer>
  /** Pauses world time. Until `play()`, no timer fires and no message arrives by itself. */
  pause(): Promise<Answer>
  /** Lets world time run again after a pause. */
  play(): Promise<Answer>
  /** Sets how fast world time passes, from 0.01 (a hundred times slower than real time) to 1 (real time). */
  setSpeed(speed: number): Promise<Answer>
  /**
   * Makes one of the server's timers fire now. `timer` is `election` (the default: the server starts an election) or
   * one of a leader's timers: `heartbeat` (it sends heartbeats), `quorumCheck` (it checks that it still hears from a
   * majority) or `transfer` (it gives up handing over its leadership).
   */
  timeout(server: Server, timer?: Field<'timeout', 'timer'>): Promise<Answer>
  /**
   * Asks the leader to hand its leadership over to the server `to`. If you name a `server`, the request goes to that
   * server instead of the current leader.
   */
  transfer(to: Server, server?: Server): Promise<Answer>
  /**
   * Starts a new server, and asks the leader to add it to the cluster. The server joins as a _learner_, which
   * receives the log but counts in no majority. If `as` is `'voter'`, the default, the leader makes it a _voter_, a
   * full member, once its log has caught up. If `as` is `'learner'`, it stays a learner.
   */
  addServer(as?: Field<'addServer', 'as'>): Promise<Answer>
  /** Asks the leader to make this learner a voter. The leader does so once the learner's log has caught up. */
  promote(server: Server): Promise<Answer>
  /**
   * Asks the leader to make this server a learner. The server may be a voter, or a server that is not a member of
   * the cluster, such as one that you have removed.
   */
  demote(server: Server): Promise<Answer>
  /**
   * Asks the leader to remove this server from the cluster's configuration, the list of its members. The removed
   * server is not shut down, and keeps running.
   */
  removeServer(server: Server): Promise<Answer>
  /**
   * Asks the leader to make exactly the servers in `voters` the cluster's voters. `how` is `'joint'` (the default),
   * which uses Raft's joint consensus, or `'single'`, which changes the configuration in one log entry and is meant
   * for adding or removing one voter. If you name a `server`, the request goes to that server instead of the current
   * leader.
   */
  changeVoters(
    voters: readonly Server[],
    how?: Field<'changeVoters', 'how'>,
    server?: Server,
  ): Promise<Answer>
  /**
   * Makes each of `servers` believe at once that the cluster began with `voters` as its voters, as if an operator had
   * edited their settings. If a server's log has an entry that changes the members, that entry still overrides
   * `voters`. This is unsafe: the change doesn't go through the log, so servers can then disagree about what a
   * majority is.
   */
  setConfiguration(servers: readonly Server[], voters: readonly Server[]): Promise<Answer>
  /** Makes the server take a snapshot of its key-value store now, and compact its log. */
  snapshot(server: Server): Promise<Answer>
  /**
   * Makes each write to the server's disk take `delayMs` milliseconds of world time longer. If `isFull` is true, the
   * disk refuses writes, and the server crashes when it next tries one.
   */
  disk(server: Server, delayMs: number, isFull?: boolean): Promise<Answer>
  /**
   * Makes the server's own clock run `rate` times as fast as world time, from 0.1 to 10. With 2, its timers fire
   * after half the time, and with 1 the clock is correct again.
   */
  skewClock(server: Server, rate: number): Promise<Answer>
  /**
   * Changes the Raft options that you name, such as `{ preVote: true }`, and leaves the others as they are.
   * `state().options` has the names and the current values. Times are in microseconds, so `{ heartbeatInterval:
   * 20_000 }` means 20 ms.
   */
  setOptions(options: Field<'setOptions', 'options'>): Promise<Answer>
  /**
   * Switches a rule that the servers follow on or off. For example, after `setRule('oneVotePerTerm', false)` a
   * server may vote twice in a term. `state().rules` has the names of all rules.
   */
  setRule(rule: keyof Rules, isOn: boolean): Promise<Answer>
  /**
   * Makes the network lose the next message to this server. Routine messages are let through, so that the loss hits
   * something that matters, such as your next write. Heartbeats and replies to AppendEntries are routine. So is an
   * AppendEntries that carries only a new leader's empty entry (a no-op), entries that open client sessions, or
   * entries that the server already has. `isOn` is true by default, and `dropNext(server, false)` cancels a loss that
   * has not happened yet. Dropping a message to this server with `drop` cancels that loss too.
   */
  dropNext(server: Server, isOn?: boolean): Promise<Answer>
  /**
   * Makes the network lose a message that is _in flight_: sent, but not yet delivered. `message` is the `id` of one
   * of `state().messages`.
   */
  drop(message: string): Promise<Answer>
  /**
   * Delivers a message now, even if its network delay is not over. Here and in the next three functions, `message`
   * is the `id` of one of `state().messages`, the messages that are sent but not yet delivered. Only while time is
   * paused.
   */
  deliver(message: string): Promise<Answer>
  /** Holds a message back, so that it doesn't arrive until you call `release`. Only while time is paused. */
  hold(message: string): Promise<Answer>
  /** Ends the `hold` of a message, so that the message can arrive. Only while time is paused. */
  release(message: string): Promise<Answer>
  /**
   * Puts a second copy of a message on the network, so that its receiver can get it twice. Only while time is
   * paused.
   */
  duplicate(message: string): Promise<Answer>
  /**
   * Makes one event happen: the delivery of a message, the end of a disk write or the firing of a timer, whichever
   * would come first if time ran. Only while time is paused.
   */
  step(): Promise<Answer>
  /**
   * Lets a client notice that it has waited too long for an answer, so that it sends its command again or gives up.
   * While time is paused, a client doesn't do that by itself. `client` is the client's name, which is the `from` of
   * its request in `state().messages`. Only while time is paused.
   */
  wake(client: string): Promise<Answer>
  /**
   * Moves world time forward by `ms` milliseconds. Timers that run out meanwhile don't fire by themselves. To fire
   * them, call `step` or `timeout`. Only while time is paused.
   */
  advance(ms: number): Promise<Answer>
  /**
   * Chooses when the servers' disk writes finish. After `setDisk('hand')`, each write waits until you call
   * `complete`, so you can crash a server before its write is saved. After `setDisk('auto')`, writes finish by
   * themselves. Only while time is paused.
   */
  setDisk(disk: Field<'setDisk', 'disk'>): Promise<Answer>
  /**
   * Finishes the disk write that this server is waiting for. Writes wait like this only after `setDisk('hand')`.
   * Only while time is paused.
   */
  complete(server: Server): Promise<Answer>
  /**
   * Deletes the cluster with its data, and creates an empty one with this number of servers, from 1 to 9. The new
   * cluster keeps the options and rules that you have set yourself, but not those that came with a scenario or with
   * a run that you have opened.
   */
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
