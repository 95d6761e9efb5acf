import { unreachable } from '../lib/assert'
import type { ServerId } from '../raft/index'
import type { ClientResponse } from '../server/messages'
import { ask, backOff } from './attempt'
import type { ClientResult } from './client'
import type { Pending } from './pending'
import { onExpired, onRegistered } from './session'
import { forget, pendingOf, settle, type Transition } from './transition'

/**
 * Handles an answer. A reply counts at any time and from any server, because a command is executed only once.
 * Everything else counts only from the server that was asked last.
 */
export function onResponse(t: Transition, { from, serial, outcome }: ClientResponse): void {
  const one = serial === 0 ? t.client.registration : pendingOf(t, serial)
  if (one === null) return
  if (outcome.type === 'done') {
    if (outcome.mode === 'log') t.client.leaderHint = from
    if (one.type === 'registration') onRegistered(t, outcome.reply)
    else if (outcome.reply.type === 'expired') onExpired(t, one, from)
    else settle(t, one, outcome, { server: from, result: outcome })
    return
  }
  if (one.askedOf !== from) return
  switch (outcome.type) {
    case 'redirect':
      onRedirect(t, one, from, outcome.leaderId)
      break
    case 'failed':
      forget(t, (hint) => hint === from)
      if (!endIfPinned(t, one, outcome)) backOff(t, one)
      break
    case 'overloaded':
      backOff(t, { ...one, overloads: one.overloads + 1 })
      break
    case 'malformed':
      backOff(t, one)
      break
    default:
      unreachable(outcome)
  }
}

/** Two servers could redirect the client to each other forever. */
const maxRedirects = 3

function onRedirect(t: Transition, one: Pending, from: ServerId, leaderId: ServerId | null): void {
  const isHelp = leaderId !== null && leaderId !== from && t.client.servers.includes(leaderId)
  if (isHelp) t.client.leaderHint = leaderId
  else forget(t, (hint) => hint === from)
  if (endIfPinned(t, one, { type: 'redirected', leaderId })) return
  if (!isHelp || one.redirects >= maxRedirects) backOff(t, one)
  else ask(t, { ...one, redirects: one.redirects + 1 })
}

/**
 * Ends an operation that only one server should be asked for, since that server refused. If an earlier
 * attempt went unanswered, its command may be in a log, so the outcome is unknown. A read leaves nothing in a
 * log.
 */
function endIfPinned(t: Transition, one: Pending, refusal: Refused): boolean {
  if (one.type === 'registration' || one.pinned === null) return false
  const mayHaveHappened = one.isInDoubt && one.request.type === 'command'
  const answer = { server: one.pinned, result: refusal }
  settle(t, one, mayHaveHappened ? { type: 'unknown' } : refusal, answer)
  return true
}

type Refused = Extract<ClientResult, { readonly type: 'redirected' | 'failed' }>
