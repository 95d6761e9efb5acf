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
   * other commands, `server` names the server that gets the command, such as `'S2'`. If that server refuses, for
   * example because it is not the leader, the client tries no other server. Without `server`, the client finds the
   * leader. With `window.raft`, a command resolves with an object that has the answer in `reply.value`. With the
   * Playwright kit's `cluster`, a command resolves with the answer itself, and `server` may also be `'leader'` or
   * `'follower'`. Only `put`, `get` and `delete` can answer null.
   */
  put(key: string, value: string, server?: Server): Promise<Answer>
  /**
   * Reads the key. The answer is its value, or null if it has none. `mode` says how the read is served. With
   * `readIndex`, the leader first confirms with a majority that it still leads. With `lease`, the leader skips that
   * confirmation if it has recently heard from a majority. While the option `safeLeases` is on, as in a new cluster,
   * it does so only if `sticky` is on too. With `log`, the read goes through the log like a write. With `local`, the
   * server answers from its own values, which may be stale. Without `mode`, the cluster's option `reads` chooses among
   * these four.
   */
  get(key: string, server?: Server, mode?: Field<'get', 'mode'>): Promise<Answer>
  /**
   * Adds `value` to the end of the key's value. A key without a value counts as empty text. The answer is the whole
   * new value, and never null.
   */
  append(key: string, value: string, server?: Server): Promise<Answer>
  /** Removes the key. The answer is the value that the key had before, or null if it had none. */
  delete(key: string, server?: Server): Promise<Answer>
  /**
   * Compare-and-set: writes `value` only if the key's current value is `expected`. If `expected` is null, it writes
   * only if the key has no value. The answer is the new value, and never null. If the key has another value, nothing
   * is written, and the call rejects.
   */
  cas(key: string, expected: string | null, value: string, server?: Server): Promise<Answer>
  /**
   * Reads the key's value as a whole number, and adds `by` to it, which is 1 by default. A key without a value counts
   * as 0. The answer is the new number as text, and never null.
   */
  increment(key: string, by?: number, server?: Server): Promise<Answer>
  /** Asks whether the key has a value. The answer is the text `'true'` or `'false'`. It is never a boolean or null. */
  exists(key: string, server?: Server): Promise<Answer>
}

/**
 * All other requests. Each function resolves when the request is carried out and `state()` shows the result. It
 * rejects with a `RequestError` if the request is not possible.
 */
export interface Actions<Answer = { readonly type: 'accepted' }, Server = string> {
  /**
   * Asks `server` to open a session for the client with the name `client`. A _session_ is the servers' record of a
   * client's commands, with which they recognize a retry and don't execute it twice. When the servers open this
   * session, they discard the least recently used sessions until at most `limit` remain. `limit` is 512 by default.
   * You don't need this call before `put` and the other commands, whose client opens its own session. Here and in the
   * other actions, you give a server by its name, such as `'S1'`. With the Playwright kit's `cluster`, you may also
   * give `'leader'` or `'follower'`.
   */
  register(client: string, server: Server, limit?: number): Promise<Answer>
  /**
   * Crashes the server, which loses its memory and keeps its disk. With `fault`, the crash also damages the disk.
   * `{ type: 'erase' }` empties the disk, `{ type: 'loseVote' }` removes the saved vote, and
   * `{ type: 'loseEntries', count }` removes the last `count` log entries. Two other faults damage a _record_, the
   * unit in which the disk stores data. `{ type: 'tearLast' }` cuts off the second half of the record that was
   * written last. `{ type: 'flipBit', record, bit }` flips bit number `bit` in record number `record`. Records are
   * numbered from 0: first comes the record with the term and vote, then those with snapshots, and then those with
   * log entries. `{ type: 'several', faults }` applies each fault in the list `faults`.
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
   * link, in that direction only. The parameter `rule` has the new settings of the chosen links,
   * `{ delayMinMs, delayMaxMs, lossPercent, duplicatePercent }`: the shortest and the longest delay of a message in
   * milliseconds of world time, and the percentages of messages that are lost or that arrive twice. `null` as `rule`
   * resets the chosen links. With the type `one`, the link then behaves like the other links again. With the type
   * `servers` or `clients`, the links get the default settings: a delay of 10 to 20 ms, and no lost or duplicated
   * messages.
   */
  link(which: Field<'link', 'which'>, rule: Field<'link', 'rule'>): Promise<Answer>
  /** Pauses world time. Until `play()`, no timer fires and no message arrives by itself. */
  pause(): Promise<Answer>
  /** Lets world time run again after a pause. */
  play(): Promise<Answer>
  /**
   * Sets how fast world time passes, from 0.01 (a hundred times slower than real time) to 1 (real time). If time is
   * paused, it stays paused.
   */
  setSpeed(speed: number): Promise<Answer>
  /**
   * Makes one of the server's timers fire now. `timer` is `election` (the default: the server starts an election) or
   * one of a leader's timers: `heartbeat` (it sends heartbeats), `quorumCheck` (it checks that it still hears from a
   * majority) or `transfer` (it gives up handing over its leadership).
   */
  timeout(server: Server, timer?: Field<'timeout', 'timer'>): Promise<Answer>
  /**
   * Asks the leader to hand its leadership over to the server `to`. With `server`, you choose which server is asked,
   * for example an old leader that doesn't know yet that it was replaced.
   */
  transfer(to: Server, server?: Server): Promise<Answer>
  /**
   * Starts a new server, and asks the leader to add it to the cluster. The server joins as a _learner_, which
   * receives the log but counts in no majority. If `as` is `'voter'`, the default, the leader waits until the new
   * server's log has caught up, and then makes that server a _voter_, a full member. If `as` is `'learner'`, the new
   * server stays a learner.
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
   * for adding or removing one voter. With `server`, you choose which server is asked, as in `transfer`.
   */
  changeVoters(
    voters: readonly Server[],
    how?: Field<'changeVoters', 'how'>,
    server?: Server,
  ): Promise<Answer>
  /**
   * Replaces the initial list of voters with `voters` on each server in `servers`, as if an operator had edited that
   * server's configuration file. A server uses its initial list only as long as its log has no entry that changes the
   * members. The call is unsafe: its change doesn't go through the log, so servers can then disagree about what a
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
   * Makes the network lose the next message to this server that is not routine, such as the message that carries your
   * next write. Heartbeats and replies to AppendEntries are routine. So is an AppendEntries that carries only a new
   * leader's empty entry (a no-op), entries that open client sessions, or entries that the server already has. `isOn`
   * is true by default. As long as no message has been lost, `dropNext(server, false)` cancels the earlier
   * `dropNext`. If you call `drop` on a message to this server, that also cancels the `dropNext`.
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
   * Makes one event happen: the delivery of a message, the end of a disk write, the firing of a server's timer or a
   * client's retry, whichever would come first if time ran. Only while time is paused.
   */
  step(): Promise<Answer>
  /**
   * Lets a client notice that it has waited too long for an answer, so that it sends its command again or gives up.
   * While time is paused, a client doesn't check its waiting time by itself, even after `advance`. `client` is the
   * client's name. You find that name in `state().messages`, in the field `from` of a message that the client has
   * sent. Only while time is paused.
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
