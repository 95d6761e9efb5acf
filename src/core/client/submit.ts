import { encodeCommand } from '../kv/command'
import { micros } from '../raft/index'
import { ask } from './attempt'
import type { Client, Submission } from './client'
import { noAttempts, type PendingOperation } from './pending'
import { sendInSession } from './session'
import type { Transition } from './transition'

/**
 * Assigns a serial number and sends the request, unless too much is pending. A `get` changes nothing, so it
 * is safe to execute twice and needs no session.
 */
export function onSubmit(t: Transition, submission: Submission): void {
  const { options } = t.client
  const { operation, server, mode, isOnce } = submission
  const bytes = bytesOf(t.client, submission)
  const isFull = t.client.pending.length >= options.maxPending
  if (isFull || bytesOut(t) + bytes > options.maxPendingBytes) {
    t.serials.push(null)
    return
  }
  const { nextSerial: serial } = t.client
  t.client.nextSerial++
  t.serials.push(serial)
  const fresh: PendingOperation = {
    type: 'operation',
    serial,
    operation,
    request: operation.type === 'get' ? { type: 'read', mode } : { type: 'queued' },
    bytes,
    submittedAt: t.now,
    giveUpAt: micros(t.now + options.giveUpAfter),
    ...noAttempts(server, t.now),
    ...(isOnce && { isOnce }),
  }
  if (fresh.request.type === 'read') ask(t, fresh)
  else sendInSession(t, fresh)
}

/** The length of the encoded command; for a read it serves as an estimate. */
function bytesOf(
  { id: client, nextSerial: serial, session }: Client,
  { operation }: Submission,
): number {
  const name = session ?? client
  return encodeCommand({ type: 'operation', client: name, serial, lowest: 0, operation }).length
}

function bytesOut(t: Transition): number {
  let sum = 0
  for (const { bytes } of t.client.pending) sum += bytes
  return sum
}
