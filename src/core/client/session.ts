import { encodeCommand } from '../kv/command'
import type { Reply } from '../kv/operation'
import type { ServerId } from '../raft/index'
import { addressOf, openedAt } from '../server/messages'
import { ask } from './attempt'
import { draftOfOperation, newRegistration, type PendingOperation } from './pending'
import { keep, settle, type Transition } from './transition'

/**
 * Sends a command in the client's session (thesis §6.3), and opens a session first if there is none. The
 * servers close the sessions of clients that were silent for long. The client learns of it by the answer
 * `expired`, and opens a new session for later commands. It never sends one command in two sessions: if a
 * lost answer was a `done`, the new session would execute the command again.
 */
export function sendInSession(t: Transition, operation: PendingOperation): void {
  const { session } = t.client
  if (session === null) {
    keep(t, { ...operation, request: { type: 'queued' }, retryAt: operation.giveUpAt })
    if (t.client.registration === null) ask(t, newRegistration(t.now))
    return
  }
  const sent = draftOfOperation(operation)
  sent.request = { type: 'command', session, command: commandOf(t, operation, session) }
  ask(t, sent)
}

/**
 * Encodes the command. `lowest` tells the servers that the client has all answers below that serial number,
 * so they may forget them.
 */
function commandOf(
  t: Transition,
  { serial, operation }: PendingOperation,
  session: string,
): string {
  let lowest = serial
  for (const { serial: first, request } of t.client.pending) {
    if (request.type === 'read') continue
    lowest = Math.min(lowest, first)
    break
  }
  return encodeCommand({ type: 'operation', client: session, serial, lowest, operation })
}

/**
 * Uses the new session and sends the commands that waited for it. Ignores a session that is older than the
 * last one.
 */
export function onRegistered(t: Transition, reply: Reply): void {
  const session = reply.type === 'ok' ? reply.value : null
  if (session === null || addressOf(session) !== t.client.id) return
  const lastSession = openedAt(session)
  if (!(lastSession > t.client.lastSession)) return
  t.client.session = session
  t.client.lastSession = lastSession
  t.client.registration = null
  for (const operation of t.client.pending) {
    if (operation.request.type === 'queued') sendInSession(t, operation)
  }
}

/**
 * The servers have closed the session, so the command was not executed now. If it was sent more than once, an
 * earlier attempt may have been executed, and the outcome is unknown.
 */
export function onExpired(t: Transition, operation: PendingOperation, server: ServerId): void {
  const { request, attempts } = operation
  const isCurrent = request.type === 'command' && request.session === t.client.session
  if (isCurrent) t.client.session = null
  const result = { type: 'expired' } as const
  settle(t, operation, attempts > 1 ? { type: 'unknown' } : result, { server, result })
}
