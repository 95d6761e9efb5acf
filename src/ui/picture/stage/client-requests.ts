import type { Client, ClientResult } from '../../../core/client/client'
import { peerName } from '../../../core/explain/words'
import { decodeCommand } from '../../../core/kv/command'
import type { Operation } from '../../../core/kv/operation'
import type { ServerId } from '../../../core/raft/index'
import type { ClientOutcome, ClientRead, ClientRequest } from '../../../core/server/messages'
import type { ClusterState } from '../../../playground/store/cluster-store'
import type { RecordedStep } from '../../../core/world/recorded-step'

/** A client's latest request, and what came of it. */
export interface LastRequest {
  readonly serial: number
  /** Null if the client asks for a session. */
  readonly operation: Operation | null
  /** The server that was asked; null before the first attempt. */
  readonly server: ServerId | null
  /** Null while the client waits. */
  readonly result: ClientResult | null
  /** The event of the last change. */
  readonly event: number
}

type Requests = ReadonlyMap<string, LastRequest>
type Shown = Pick<ClusterState, 'world' | 'recent'>

/** The most clients on the stage. */
const maxClients = 8

/** The clients that have asked for something, in the order of their first requests. If too many, the latest. */
export function activeClients(state: Shown): readonly string[] {
  const waiting = Object.values(state.world?.clients ?? {}).filter((one) => one.pending.length > 0)
  const ids = new Set([...requestsAfter(state.recent).keys(), ...waiting.map(({ id }) => id)])
  // The page's client has a new id in every run, and keeps its name.
  return [...new Map([...ids].map((id) => [peerName(id), id])).values()]
}

export function lastRequestOf({ world, recent }: Shown, id: string): LastRequest | null {
  const client = world?.clients[id]
  const waiting = (client && pendingOf(client)) ?? null
  const known = requestsAfter(recent).get(id) ?? null
  // A command may be answered while an earlier one still waits.
  return waiting !== null && waiting.serial >= (known?.serial ?? 0) ? waiting : known
}

function pendingOf({ pending, registration }: Client): LastRequest | null {
  const last = pending.at(-1)
  if (last === undefined) return null
  const server = last.lastAsked ?? registration?.lastAsked ?? null
  return { serial: last.serial, operation: last.operation, server, result: null, event: Infinity }
}

const foldCache = new WeakMap<RecordedStep, Requests>()

/** A scenario's clients have no state in the world, and no client keeps its answers. So both are read from steps. */
function requestsAfter(steps: readonly RecordedStep[]): Requests {
  const known = steps.findLastIndex((step) => foldCache.has(step))
  const [from, last] = [steps[known], steps.at(-1)]
  const before = from && foldCache.get(from)
  if (before !== undefined && from === last) return before
  const requests = new Map(before)
  for (const step of steps.slice(known + 1)) fold(requests, step)
  const newestFirst = [...requests].toSorted(([, a], [, b]) => b.event - a.event)
  for (const [id] of newestFirst.slice(maxClients)) requests.delete(id)
  if (last !== undefined) foldCache.set(last, requests)
  return requests
}

function fold(requests: Map<string, LastRequest>, { record, applied, event }: RecordedStep): void {
  if (record.type === 'clientStep') {
    for (const { serial, operation, result } of applied.settled) {
      const answer = applied.taken
        .map(({ message }) => message)
        .filter((message) => message.type === 'ClientResponse')
        .findLast((message) => message.serial === serial)
      if (serial < (requests.get(record.client)?.serial ?? 0)) continue
      requests.set(record.client, {
        serial,
        operation,
        result,
        server: answer?.from ?? null,
        event,
      })
    }
  } else if (record.type === 'crash') {
    for (const [id, request] of requests) {
      if (request.server === record.server && request.result === null)
        requests.set(id, { ...request, result: { type: 'unknown' }, event })
    }
  } else if (record.type === 'step') {
    for (const input of record.inputs) {
      if (input.type !== 'ask' || input.ask.type !== 'request') continue
      const { from, to: server, serial } = input.ask.request
      const operation = operationOf(input.ask.request)
      requests.set(from, { serial, operation, server, result: null, event })
    }
    for (const { message } of applied.sent) {
      if (message.type !== 'ClientResponse') continue
      const request = requests.get(message.to)
      if (
        request?.result === null &&
        request.serial === message.serial &&
        request.server === message.from
      )
        requests.set(message.to, { ...request, result: resultOf(message.outcome), event })
    }
  }
}

function operationOf(request: ClientRequest | ClientRead): Operation | null {
  if (request.type === 'ClientRead') return { type: 'get', key: request.key }
  const command = decodeCommand(request.command)
  return command?.type === 'operation' ? command.operation : null
}

function resultOf(outcome: ClientOutcome): ClientResult {
  if (outcome.type === 'redirect') return { type: 'redirected', leaderId: outcome.leaderId }
  return outcome.type === 'malformed' ? { type: 'overloaded' } : outcome
}
