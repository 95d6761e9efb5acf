import type { ClientResult } from '../core/client/client'
import { decodeCommand } from '../core/kv/command'
import type { Values } from '../core/kv/execute'
import { definitionOf, type Operation } from '../core/kv/operation'
import { emptyStore, type Store } from '../core/kv/store'
import { get } from '../core/lib/persistent-map'
import { digest } from '../core/lib/digest'
import {
  addressOf,
  type ClientOutcome,
  type ClientRead,
  type ClientRequest,
} from '../core/server/messages'
import type { Server } from '../core/server/server'
import type { AppliedRecord } from '../core/world/recorded-step'
import type { World } from '../core/world/world'
import { initialClient, type History, type HistoryOperation } from './history'
import { initialStateOf, type InitialState } from './initial-state'

/**
 * Everything the clients of a run asked for, and the answers they got, folded from the records one by one. That
 * includes requests by hand, as scenarios make them: these begin when their server takes them, and end when it
 * sends the answer. It is a value, so it can be kept at a fork. It grows with every operation; the caller
 * decides how long it may get.
 *
 * Positions are record numbers. Their order is one possible order of the run, not that of a clock. If neither
 * of two operations could know of the other, they may appear in either order. Only a rule that relies on
 * clocks could tell the difference.
 */
export interface ClientHistory {
  /** The first world of the run; null if only its values are known. */
  readonly first: World | null
  readonly initial: Values
  /** Local reads guarantee nothing, so the caller can leave them out. */
  readonly localReads: 'counted' | 'leftOut'
  readonly last: Logged | null
}

/** The events of one record, in a list that begins with the latest. */
interface Logged {
  readonly at: number
  readonly events: readonly ClientEvent[]
  readonly before: Logged | null
}

interface RequestId {
  readonly client: string
  readonly serial: number
}

interface Invoked extends RequestId {
  readonly type: 'invoked'
  readonly operation: Operation
  /** The session of a command that may be a retry from before the run; else null. */
  readonly session: string | null
}

type ClientEvent =
  | Invoked
  /** A copy of the request will reach a server. */
  | (RequestId & { readonly type: 'sent' })
  | (RequestId & { readonly type: 'ended'; readonly result: ClientResult | ClientOutcome })
  /** A server has read its disk for the first time. */
  | { readonly type: 'booted'; readonly server: Server }

/** Starts a history at a moment when no operation is pending. */
export function newClientHistory(
  initial: Values,
  localReads: ClientHistory['localReads'] = 'counted',
): ClientHistory {
  return { first: null, initial, localReads, last: null }
}

/** Starts a history at any moment: with the values of this world, or of the disks that its servers will read. */
export function clientHistoryFrom(
  first: World,
  localReads: ClientHistory['localReads'] = 'counted',
): ClientHistory {
  return { ...newClientHistory(emptyStore().values, localReads), first }
}

/** Adds one record. Returns the same history if the record concerns no client. */
export function foldClients(history: ClientHistory, step: AppliedRecord): ClientHistory {
  const { first, initial, localReads, last: before } = history
  const events = eventsIn(step, first)
  if (events.length === 0) return history
  return { first, initial, localReads, last: { at: step.applied.world.count, events, before } }
}

/** The history as it was after an earlier event. */
export function historyUntil(history: ClientHistory, event: number): ClientHistory {
  let { last } = history
  while (last !== null && last.at > event) last = last.before
  return { ...history, last }
}

function eventsIn({ record, applied }: AppliedRecord, first: World | null): readonly ClientEvent[] {
  const { world, sent, settled } = applied
  const events: ClientEvent[] = []
  if (record.type === 'boot' && first?.servers[record.server]?.status === 'starting') {
    const server = world.servers[record.server]?.server ?? null
    if (server !== null) events.push({ type: 'booted', server })
  } else if (record.type === 'step') {
    for (const input of record.inputs)
      if (input.type === 'ask' && input.ask.type === 'request')
        events.push(...eventsByHand(input.ask.request))
    for (const { message } of sent) {
      if (message.type !== 'ClientResponse' || Object.hasOwn(world.clients, message.to)) continue
      const { to: client, serial, outcome: result } = message
      events.push({ type: 'ended', client, serial, result })
    }
  } else if (record.type === 'clientStep') {
    const { client, inputs } = record
    const { nextSerial = 0, pending = [] } = world.clients[client] ?? {}
    // A submission that was refused at once has no serial number, so an earlier one may be listed again.
    const submitted = inputs.filter(({ type }) => type === 'submit').length
    const from = Math.max(nextSerial - submitted, first?.clients[client]?.nextSerial ?? 0)
    const latest = submitted === 0 ? [] : [...pending.slice(-submitted), ...settled]
    for (const { serial, operation } of latest)
      if (serial >= from) events.push({ type: 'invoked', client, serial, operation, session: null })
    for (const { message } of sent)
      if (message.type === 'ClientRequest')
        events.push({ type: 'sent', client, serial: message.serial })
    for (const { serial, result } of settled) events.push({ type: 'ended', client, serial, result })
  }
  return events
}

function eventsByHand(request: ClientRequest | ClientRead): readonly ClientEvent[] {
  const { from: client, serial } = request
  const invoke = (operation: Operation, session: string | null): readonly ClientEvent[] => [
    { type: 'invoked', client, serial, operation, session },
    { type: 'sent', client, serial },
  ]
  if (request.type === 'ClientRead') return invoke({ type: 'get', key: request.key }, null)
  const command = decodeCommand(request.command)
  return command?.type === 'operation' ? invoke(command.operation, command.client) : []
}

/** The history so far. Operations without an answer are pending. */
export function historyOf(history: ClientHistory): History {
  const { initial, requests } = requestsOf(history)
  const operations = requests.map(({ client, operation, invokedAt, response }) => {
    return { client, operation, invokedAt, response }
  })
  return { initial, operations }
}

/** An operation, with what is known of its request. */
export interface RequestedOperation extends HistoryOperation, RequestId {
  /** Whether a server answered from its own values, without asking the others. */
  readonly isLocal: boolean
}

type DraftOperation = { -readonly [K in keyof RequestedOperation]: RequestedOperation[K] } & {
  /** How many copies of the request were sent and not refused. */
  copies: number
}

/** What a history begins with. */
interface Beginning {
  readonly store: Store
  readonly underWay: readonly Invoked[]
}

interface Drafts {
  readonly store: Store
  readonly all: Set<DraftOperation>
  /** The latest operation of each client and serial number. */
  readonly byId: Map<string, DraftOperation>
}

/** Like `historyOf`, with serial numbers. */
export function requestsOf({ first, initial, localReads, last }: ClientHistory): {
  readonly initial: Values
  readonly requests: readonly RequestedOperation[]
} {
  const log: Logged[] = []
  for (let logged = last; logged !== null; logged = logged.before) log.push(logged)
  log.reverse()
  const state = first === null ? null : cachedState(first, log)
  const drafts: Drafts = { store: state?.store ?? emptyStore(), all: new Set(), byId: new Map() }
  const inherited = first === null || state === null ? [] : inherit(drafts, first, state)
  for (const { at, events } of log) for (const event of events) applyEvent(drafts, event, at)
  for (const draft of inherited) if (draft.response === null) draft.client = initialClient
  const requests = [...drafts.all].filter(({ isLocal }) => !isLocal || localReads === 'counted')
  return { initial: state?.store.values ?? initial, requests }
}

/** Executing a long log takes a while, so the result is cached. The key is the latest boot event, or else the first world. */
const stateCache = new WeakMap<object, Beginning>()

function cachedState(first: World, log: readonly Logged[]): Beginning {
  const booted: Server[] = []
  let key: object = first
  for (const {
    events: [event],
  } of log) {
    if (event?.type !== 'booted' || booted.some(({ id }) => id === event.server.id)) continue
    booted.push(event.server)
    key = event
  }
  const known = stateCache.get(key)
  if (known !== undefined) return known
  const state = initialStateOf(first, booted)
  const beginning = { store: state.store, underWay: commandsUnderWay(first, state) }
  stateCache.set(key, beginning)
  return beginning
}

/** The commands in the logs and at the clients when the run began, each once. */
function commandsUnderWay(first: World, { undecided }: InitialState): readonly Invoked[] {
  const commands = undecided.map(({ client: session, serial, operation }): Invoked => {
    return { type: 'invoked', client: addressOf(session), serial, operation, session }
  })
  for (const { id: client, pending } of Object.values(first.clients))
    for (const { serial, operation, request } of pending) {
      const session = request.type === 'command' ? request.session : null
      commands.push({ type: 'invoked', client, serial, operation, session })
    }
  return [...new Map(commands.map((command) => [keyOf(command), command])).values()]
}

/** Adds the writes that were under way when the run began. A read from before may rightly see older values. */
function inherit(drafts: Drafts, first: World, { store, underWay }: Beginning): DraftOperation[] {
  return underWay.flatMap((command) => {
    if (definitionOf(command.operation).isRead || isExecuted(store, command)) return []
    const draft = addDraft(drafts, command, first.count + 1)
    draft.copies = Infinity
    // Without a session that remembers it, an answer may be that of an execution before the run.
    const { session } = command
    const isRemembered =
      session !== null && first.rules.executeOnce && get(store.sessions, session) !== undefined
    if (session !== null && !isRemembered) drafts.byId.delete(idOf(command))
    return draft
  })
}

function isExecuted({ sessions }: Store, { session, serial, operation }: Invoked): boolean {
  const known = session === null || operation.type === 'get' ? undefined : get(sessions, session)
  if (known === undefined) return false
  return serial < known.lowest || known.replies.some((reply) => reply.serial === serial)
}

function addDraft(drafts: Drafts, invoked: Invoked, invokedAt: number): DraftOperation {
  const { client, serial, operation } = invoked
  const draft = { client, serial, operation, invokedAt, response: null, isLocal: false, copies: 0 }
  drafts.all.add(draft)
  drafts.byId.set(idOf(draft), draft)
  return draft
}

/**
 * Requests with the same serial number are retries of one operation, which may take effect from the first one
 * on (§8) and ends with the first answer.
 */
function applyEvent(drafts: Drafts, event: ClientEvent, at: number): void {
  if (event.type === 'booted') return
  const draft = drafts.byId.get(idOf(event))
  if (event.type === 'invoked') {
    // Sessions don't remember reads, so the number of an answered one can be used again.
    const isRead = event.operation.type === 'get' || draft?.operation.type === 'get'
    const isNew = draft === undefined || (isRead && draft.response !== null)
    if (isNew && !isExecuted(drafts.store, event)) addDraft(drafts, event, at)
    if (isNew || !isRead || isSameRead(event.operation, draft.operation)) return
    // Two operations wait under one number. An answer could be for either, so neither gets it.
    addDraft(drafts, event, at)
    drafts.byId.delete(idOf(event))
    return
  }
  if (draft === undefined || draft.response !== null) return
  if (event.type === 'sent') {
    draft.copies++
    return
  }
  const { result } = event
  if (result.type === 'unknown') return
  if (result.type === 'done' && result.reply.type !== 'expired') {
    if (result.reply.type === 'forgotten') return
    draft.response = { at, seen: { type: 'outcome', outcome: result.reply } }
    draft.isLocal = result.mode === 'local'
  } else if (--draft.copies <= 0) {
    // Every copy of the request was refused, so the operation never happened.
    drafts.all.delete(draft)
    drafts.byId.delete(idOf(event))
  }
}

function isSameRead(a: Operation, b: Operation): boolean {
  return a.type === 'get' && b.type === 'get' && a.key === b.key
}

function idOf({ client, serial }: RequestId): string {
  return `${client}/${serial}`
}

/** The logs that a scenario declares may hold different commands under one serial number. */
function keyOf(invoked: Invoked): string {
  return `${idOf(invoked)} ${digest(invoked.operation)}`
}
