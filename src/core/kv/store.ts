import { emptyMap, entries, get, remove, set, type PersistentMap } from '../lib/persistent-map'
import { execute } from './execute'
import type { Command, OperationCommand, RegisterCommand, Reply } from './operation'
import { makeSession, indexOfSerial, remember, renew, type Session } from './session'

/** The replicated state machine as a value. The same commands in the same order give the same digest. */
export interface Store {
  /** The number of commands so far. Sessions use it as their clock, so all servers evict the same ones. */
  readonly executed: number
  readonly values: PersistentMap<string>
  readonly sessions: PersistentMap<Session>
}

interface ExecutedCommand {
  readonly store: Store
  readonly reply: Reply
  /** Whether this command was executed before and was not executed again now. */
  readonly isRetry: boolean
}

/** A single object, which all servers share that have executed nothing. */
const empty: Store = { executed: 0, values: emptyMap(), sessions: emptyMap() }

export function emptyStore(): Store {
  return empty
}

/**
 * Executes a command once. If its serial number was seen before, the client gets the first reply again; a
 * client without a session is told so (thesis §6.3). If the rule `executeOnce` is off, sessions are ignored
 * and every command is executed.
 */
export function applyCommand(
  store: Store,
  command: Command,
  { executeOnce }: { readonly executeOnce: boolean } = { executeOnce: true },
): ExecutedCommand {
  if (command.type === 'register') return register(store, command)
  return executeOnce ? applyOnce(store, command) : applyAgain(store, command)
}

/** Opens sessions for these clients, as if each had registered, without a limit. */
export function withSessions(store: Store, clients: readonly string[]): Store {
  return clients.reduce((after, client) => openSession(after, client).store, store)
}

/**
 * The store without sessions, as from a snapshot that doesn't carry them. All clients then count as expired.
 */
export function withoutSessions({ executed, values }: Store): Store {
  return { executed, values, sessions: emptyMap() }
}

function applyOnce(
  store: Store,
  { client, serial, lowest, operation }: OperationCommand,
): ExecutedCommand {
  const executed = store.executed + 1
  const known = get(store.sessions, client)
  if (known === undefined) {
    const { values, sessions } = store
    return { store: { executed, values, sessions }, reply: { type: 'expired' }, isRetry: false }
  }
  const session = renew(known, executed, lowest)
  const answer = answerOf(known, serial)
  if (answer !== null) {
    const sessions = set(store.sessions, client, session)
    return { store: { executed, values: store.values, sessions }, reply: answer, isRetry: true }
  }
  const { values, reply } = execute(store.values, operation)
  const sessions = set(store.sessions, client, remember(session, { serial, reply }))
  return { store: { executed, values, sessions }, reply, isRetry: false }
}

/** The remembered reply to a serial number; null if the number is new. */
function answerOf(session: Session, serial: number): Reply | null {
  if (serial < session.lowest) return { type: 'forgotten' }
  const remembered = session.replies[indexOfSerial(session.replies, serial)]
  return remembered?.serial === serial ? remembered.reply : null
}

function applyAgain(store: Store, { operation }: OperationCommand): ExecutedCommand {
  const { values, reply } = execute(store.values, operation)
  const after = { executed: store.executed + 1, values, sessions: store.sessions }
  return { store: after, reply, isRetry: false }
}

/** A second registration is a retry. It keeps the session, but marks it as recently used. */
function register(before: Store, { client, limit }: RegisterCommand): ExecutedCommand {
  const { store, isRetry } = openSession(before, client)
  const sessions = isRetry ? store.sessions : evict(store.sessions, limit)
  return { store: { ...store, sessions }, reply: { type: 'ok', value: null }, isRetry }
}

function openSession({ executed: before, values, sessions }: Store, client: string) {
  const executed = before + 1
  const known = get(sessions, client)
  const session =
    known === undefined ? makeSession(0, executed, []) : renew(known, executed, known.lowest)
  const store: Store = { executed, values, sessions: set(sessions, client, session) }
  return { store, isRetry: known !== undefined }
}

/** Closes the least recently used sessions beyond the limit. This is rare, so it may look at all sessions. */
function evict(sessions: PersistentMap<Session>, limit: number): PersistentMap<Session> {
  const excess = sessions.size - limit
  if (excess <= 0) return sessions
  const byUse = [...entries(sessions)].sort(([, a], [, b]) => a.lastUsed - b.lastUsed)
  return byUse.slice(0, excess).reduce((left, [client]) => remove(left, client), sessions)
}
