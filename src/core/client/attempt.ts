import { encodeCommand } from '../kv/command'
import { assert } from '../lib/assert'
import { draw } from '../lib/random'
import { micros, type ServerId } from '../raft/index'
import type { ClientRead, ClientRequest } from '../server/messages'
import type { Client } from './client'
import { draftOf, newRegistration, type Pending, type PendingOperation } from './pending'
import { forget, keep, settle, type Transition } from './transition'

/**
 * Retries operations that are due, asks another server if no answer came, and gives up operations that took
 * too long.
 */
export function onWake(t: Transition): void {
  const { session, options } = t.client
  let isWanted = session === null && options.registersEarly === true
  for (const operation of t.client.pending.slice()) {
    if (operation.giveUpAt <= t.now) giveUp(t, operation)
    else if (operation.request.type === 'queued') isWanted = true
    else retryIfLate(t, operation)
  }
  if (!isWanted) t.client.registration = null
  else retryIfLate(t, t.client.registration ?? newRegistration(t.now))
}

/** Asks the leader if it is known, otherwise any server except the one asked last. */
export function ask(t: Transition, one: Pending): void {
  const { leaderHint, options } = t.client
  const to = one.pinned ?? leaderHint ?? nextServer(t, one.lastAsked)
  if (to === null) {
    backOff(t, one)
    return
  }
  const asked = draftOf(one)
  asked.askedOf = to
  asked.lastAsked = to
  asked.attempts++
  const isOnce = one.type === 'operation' && one.isOnce
  asked.retryAt = isOnce ? one.giveUpAt : micros(t.now + options.attemptTimeout)
  keep(t, asked)
  t.effects.push({ type: 'send', message: messageOf(t.client, one, to) })
}

/**
 * Waits before the next attempt. The longest wait doubles each time, and the actual wait is random, so that
 * clients don't retry in step.
 */
export function backOff(t: Transition, one: Pending): void {
  const { backoffMin, backoffMax } = t.client.options
  const longest = Math.min(backoffMax, backoffMin * 2 ** (one.backoffs + 1))
  const { fraction, state: random } = draw(t.client.random)
  t.client.random = random
  const waiting = draftOf(one)
  waiting.askedOf = null
  waiting.backoffs++
  waiting.redirects = 0
  waiting.retryAt = micros(t.now + Math.floor(backoffMin + fraction * (longest - backoffMin)))
  keep(t, waiting)
}

function retryIfLate(t: Transition, one: Pending): void {
  if (one.retryAt > t.now) return
  const silent = one.askedOf
  if (silent === null) return ask(t, one)
  forget(t, (hint) => hint === silent)
  const doubted = draftOf(one)
  doubted.isInDoubt = true
  doubted.redirects = 0
  ask(t, doubted)
}

/** The outcome is unknown unless every attempt was refused: only then is the command in no log. */
function giveUp(t: Transition, operation: PendingOperation): void {
  const { isInDoubt, askedOf, overloads, request } = operation
  const isRefused = !isInDoubt && askedOf === null && overloads > 0
  if (request.type === 'queued') settle(t, operation, { type: 'noSession' })
  else settle(t, operation, { type: isRefused ? 'overloaded' : 'unknown' })
}

function messageOf(
  { id: from, options }: Client,
  one: Pending,
  to: ServerId,
): ClientRequest | ClientRead {
  const { serial } = one
  if (one.type === 'registration') {
    const limit = options.maxSessions
    const command = encodeCommand({ type: 'register', client: from, serial: 0, lowest: 0, limit })
    return { type: 'ClientRequest', from, to, serial, command }
  }
  const { request, operation } = one
  assert(request.type !== 'queued', 'a queued request must not be sent')
  return request.type === 'read'
    ? { type: 'ClientRead', from, to, serial, key: operation.key, mode: request.mode }
    : { type: 'ClientRequest', from, to, serial, command: request.command }
}

/**
 * Picks a random server. In a fixed order, the next one could be a follower that is cut off together with a
 * leader that can't commit, and it would send the client back to that leader forever.
 */
function nextServer(t: Transition, last: ServerId | null): ServerId | null {
  const { servers, random } = t.client
  const others = servers.length > 1 ? servers.filter((server) => server !== last) : servers
  const { fraction, state } = draw(random)
  t.client.random = state
  return others[Math.floor(fraction * others.length)] ?? null
}
