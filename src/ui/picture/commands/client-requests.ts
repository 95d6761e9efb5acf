import type { ClientResult } from '../../../core/client/client'
import { serverObstacle } from '../../../core/explain/server-obstacle'
import { lastPosition, termAt, type LogIndex, type ServerId } from '../../../core/raft/index'
import type { ClientOutcome, ClientResponse } from '../../../core/server/messages'
import { commandId, operationOf } from '../../../core/server/sent-command'
import type { RecentState } from '../../../core/world/recent-steps'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { currentLeaderOf, logOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { isOverruled } from '../logs/log-view'
import type { CommandState } from '../scene/run-reader'
import { commandsIn, committedIndexOf, isInSomeLog } from './command-entries'
import { ownTermObstacle } from './command-obstacle'

/** The latest request of a scenario's client, or an earlier one that still waited then, and what came of it. */
interface LastRequest extends Pick<
  CommandState,
  'client' | 'serial' | 'operation' | 'readMode' | 'result'
> {
  /** The server that was asked last, or the one that gave the result. */
  readonly server: ServerId
  /** The entry that this server made of it. */
  readonly entry: { readonly index: LogIndex; readonly term: number | null } | null
  /** The event of the last change. */
  readonly event: number
}

/** By the id of the command, in the order in which they were sent. */
type Requests = ReadonlyMap<string, LastRequest>
type Recent = Pick<RecentState, 'recent'>

/** The most requests that are remembered, and how many of those that have their answer still matter. */
const maxRequests = 8
const maxAnswered = 3

/** The commands of a scenario's clients that matter now, in the order of their last changes, and the replaced ones last. */
export function scenarioCommands({
  world,
  recent,
}: Recent & { readonly world: World }): readonly CommandState[] {
  const all = [...requestsAfter(recent)].toSorted(([, a], [, b]) => a.event - b.event)
  const answered = all.filter(([, { result }]) => result !== null).slice(-maxAnswered)
  return all
    .filter((each) => each[1].result === null || answered.includes(each))
    .map(([id, request]) => {
      const { readMode, server, result, event } = request
      // A scenario's request and its answer take no time, so one that waits does need other servers.
      const obstacle =
        serverObstacle(world, server, 'brief') ?? (readMode && ownTermObstacle(world, server))
      return {
        ...request,
        index: committedIndexOf(world, id),
        isReplaced: isReplacedIn(world, id, request),
        isLost: isLostIn(world, id, request),
        endEvent: result === null ? null : event,
        obstacle,
      }
    })
    .toSorted((a, b) => Number(a.isReplaced) - Number(b.isReplaced))
}

/** Whether its server has another entry in the place of the request's, and no log has a copy. */
function isReplacedIn(world: World, id: string, { server, entry, result }: LastRequest): boolean {
  const slot = world.servers[server]
  if (entry === null || slot === undefined || result?.type === 'done') return false
  const log = logOf(slot)
  // A crash may have kept the entry off the disk.
  const { index, term } = lastPosition(log)
  if (result?.type === 'unknown' && index < entry.index && term <= (entry.term ?? 0)) return false
  const isGone = entry.index > log.baseIndex && termAt(log, entry.index) !== entry.term
  return isGone && !isInSomeLog(world, id)
}

/** Whether a write was confirmed, but the leader has committed another entry in its place and has no copy of it. */
function isLostIn(world: World, id: string, { operation, entry, result }: LastRequest): boolean {
  const leader = currentLeaderOf(world)
  if (result?.type !== 'done' || operation?.type === 'get') return false
  if (entry === null || leader === null) return false
  return isOverruled(world, entry.index, entry.term) && entryOf(world, leader, id) === null
}

export function lastRequestOf({ recent }: Recent, id: string): LastRequest | null {
  return [...requestsAfter(recent).values()].findLast(({ client }) => client === id) ?? null
}

const foldCache = new WeakMap<RecordedStep, Requests>()

/** A scenario's clients have no state in the world, so their requests are read from steps. */
function requestsAfter(steps: readonly RecordedStep[]): Requests {
  const known = steps.findLastIndex((step) => foldCache.has(step))
  const [from, last] = [steps[known], steps.at(-1)]
  const before = from && foldCache.get(from)
  if (before !== undefined && from === last) return before
  const requests = new Map(before)
  for (const step of steps.slice(known + 1)) fold(requests, step)
  const newestFirst = [...requests].toSorted(([, a], [, b]) => b.event - a.event)
  for (const [id] of newestFirst.slice(maxRequests)) requests.delete(id)
  if (last !== undefined) foldCache.set(last, requests)
  return requests
}

function fold(requests: Map<string, LastRequest>, { record, applied, event }: RecordedStep): void {
  if (record.type === 'crash') {
    for (const [id, request] of requests) {
      if (request.server === record.server && request.result === null)
        requests.set(id, { ...request, result: { type: 'unknown' }, event })
    }
  } else if (record.type === 'step') {
    for (const input of record.inputs) {
      if (input.type !== 'ask' || input.ask.type !== 'request') continue
      const { request } = input.ask
      const { from, to: server, serial } = request
      const operation = operationOf(request)
      const id = commandId(from, serial)
      const entry = entryOf(applied.world, server, id)
      const readMode =
        request.type === 'ClientRead' ? (request.mode ?? applied.world.options.reads) : null
      const asked = { client: from, serial, operation, readMode, server, entry }
      remember(requests, { ...asked, result: null, event }, applied.world)
    }
    for (const { message } of applied.sent) {
      if (message.type !== 'ClientResponse') continue
      const id = commandId(message.to, message.serial)
      const request = requests.get(id)
      if (request === undefined || !isTaken(request, message)) continue
      const result = resultOf(message.outcome, isInSomeLog(applied.world, id))
      // A server that breaks the rules may confirm an entry that it no longer has.
      const confirmed = result.type === 'done' ? entryOf(applied.world, message.from, id) : null
      const mayBeCompacted = result.type === 'done' && hasCompacted(applied.world, message.from)
      const entry = confirmed ?? (mayBeCompacted ? null : request.entry)
      requests.set(id, { ...request, server: message.from, entry, result, event })
    }
  }
}

/** A client takes the first result of any of its tries, but a refusal only for its last try. */
function isTaken({ result, server }: LastRequest, { from, outcome }: ClientResponse): boolean {
  if (outcome.type === 'done') return result?.type !== 'done'
  return result === null && server === from
}

/** A retry takes only the place of its earlier try, because the client has not gone on to anything new. */
function remember(requests: Map<string, LastRequest>, next: LastRequest, world: World): void {
  const id = commandId(next.client, next.serial)
  const isRetry = requests.delete(id)
  if (!isRetry)
    for (const [key, earlier] of requests)
      if (isSuperseded(earlier, next, world)) requests.delete(key)
  requests.set(id, next)
}

/** A client's next request takes the place of an earlier one, unless that still waits. A read is retried under a new serial number. */
function isSuperseded(earlier: LastRequest, next: LastRequest, world: World): boolean {
  const { client, serial, operation, result } = earlier
  if (client !== next.client) return false
  const isRetry =
    operation?.type === 'get' &&
    next.operation?.type === 'get' &&
    operation.key === next.operation.key
  const isOver = result !== null || isReplacedIn(world, commandId(client, serial), earlier)
  return operation === null || isRetry || isOver
}

function hasCompacted(world: World, server: ServerId): boolean {
  const slot = world.servers[server]
  return slot !== undefined && logOf(slot).baseIndex > 0
}

function entryOf(world: World, server: ServerId, id: string): LastRequest['entry'] {
  const slot = world.servers[server]
  const index = slot && commandsIn(logOf(slot)).get(id)
  return slot === undefined || index === undefined
    ? null
    : { index, term: termAt(logOf(slot), index) }
}

function resultOf(outcome: ClientOutcome, isStored: boolean): ClientResult {
  if (outcome.type === 'redirect') return { type: 'redirected', leaderId: outcome.leaderId }
  // A retry is refused, but an earlier try may still be committed.
  if (outcome.type !== 'done' && isStored) return { type: 'unknown' }
  return outcome.type === 'malformed' ? { type: 'overloaded' } : outcome
}
