import { decodeCommand } from '../kv/command'
import type { Command, Operation } from '../kv/operation'
import { applyCommand, type Store } from '../kv/store'
import {
  logIndex,
  entriesBetween,
  entryBytes,
  type Entry,
  type LogIndex,
  type RaftNode,
  type RaftOptions,
} from '../raft/index'
import { addressOf, sessionName, type ClientResponse } from './messages'
import type { Waiting, ServerDecision } from './server'

type AppliedDecision = Extract<ServerDecision, { readonly type: 'applied' }>

/** The result of executing several entries: the new store, and the reply to each command. */
interface Execution {
  readonly store: Store
  /** null for entries without a command. */
  readonly applied: readonly (AppliedDecision | null)[]
}

/**
 * Executes entries in order; the first one has index `firstIndex`.
 *
 * All servers execute the same entries on the same stores. A thread that folds all of them would do the same
 * work five times and keep five copies of the result, so the last few executions are cached. The same store
 * and the same entries, by identity, return the cached result.
 */
export function executeEntries(
  store: Store,
  firstIndex: LogIndex,
  entries: readonly Entry[],
  executeOnce: boolean,
): Execution {
  const isSame = (memory: Memory) =>
    memory.store === store &&
    memory.firstIndex === firstIndex &&
    memory.executeOnce === executeOnce &&
    memory.entries.length === entries.length &&
    memory.entries.every((entry, i) => entry === entries[i])
  const known = recentExecutions.find(isSame)
  if (known !== undefined) return known.execution
  const execution = execute(store, firstIndex, entries, executeOnce)
  recentExecutions.push({ store, firstIndex, entries, executeOnce, execution })
  if (recentExecutions.length > maxRecentExecutions) recentExecutions.shift()
  return execution
}

interface Memory {
  readonly store: Store
  readonly firstIndex: LogIndex
  readonly entries: readonly Entry[]
  readonly executeOnce: boolean
  readonly execution: Execution
}

const recentExecutions: Memory[] = []
const maxRecentExecutions = 4

function execute(
  before: Store,
  firstIndex: LogIndex,
  entries: readonly Entry[],
  executeOnce: boolean,
): Execution {
  let store = before
  const applied = entries.map((entry, i): AppliedDecision | null => {
    const command = entry.type === 'command' ? decodeCommand(entry.command) : null
    if (command === null) return null
    const index = logIndex(firstIndex + i)
    const done = executeCommand(store, command, index, executeOnce)
    store = done.store
    const { client, serial } = command
    const { kind, isRetry, reply } = done
    return { type: 'applied', index, client: addressOf(client), serial, kind, isRetry, reply }
  })
  return { store, applied }
}

/**
 * A `register` command opens a session that is named after the index of its entry, and the answer is that
 * name. A `get` changes nothing, so it is safe to execute twice and needs no session.
 */
function executeCommand(
  store: Store,
  command: Command,
  index: LogIndex,
  executeOnce: boolean,
): Pick<AppliedDecision, 'kind' | 'isRetry' | 'reply'> & { readonly store: Store } {
  if (command.type === 'register') {
    const client = sessionName(command.client, index)
    const { store: after, isRetry } = applyCommand(store, { ...command, client })
    return { store: after, kind: 'register', isRetry, reply: { type: 'ok', value: client } }
  }
  const isRead = command.operation.type === 'get'
  const done = applyCommand(store, command, { executeOnce: executeOnce && !isRead })
  return {
    store: done.store,
    kind: isRead ? 'read' : 'write',
    isRetry: done.isRetry,
    reply: done.reply,
  }
}

/** The applied part of the log, and the clients that wait. */
export interface Progressing {
  readonly lastApplied: LogIndex
  /** See `Server`; 0 if the log is not compacted by bytes. */
  readonly appliedBytes: number
  readonly store: Store
  /** Sorted by index. */
  readonly waiting: readonly Waiting[]
}

/**
 * Executes committed entries in order and answers the clients that wait for them (Figure 2, Rules for
 * Servers). A client is answered only if the entry at its index still has the expected term. Otherwise it is
 * another client's command.
 */
export function applyCommitted(
  before: Progressing,
  raft: RaftNode,
  decisions: ServerDecision[],
): Progressing & { readonly answers: readonly ClientResponse[] } {
  const { commitIndex, log, id, rules, options } = raft
  let { appliedBytes } = before
  if (commitIndex <= before.lastApplied) {
    const { lastApplied, store, waiting } = before
    return { lastApplied, appliedBytes, store, waiting, answers: [] }
  }
  const firstIndex = logIndex(before.lastApplied + 1)
  const entries = entriesBetween(log, firstIndex, commitIndex)
  const { store, applied } = executeEntries(before.store, firstIndex, entries, rules.executeOnce)
  for (const done of applied) if (done !== null) decisions.push(done)
  if (isCompactedByBytes(options)) for (const entry of entries) appliedBytes += entryBytes(entry)

  const answers: ClientResponse[] = []
  for (const { index, term, client, serial } of before.waiting) {
    if (index > commitIndex) break
    const done = applied[index - firstIndex] ?? null
    const isTheirs = entries[index - firstIndex]?.term === term || !rules.answerOwnEntry
    if (done === null || !isTheirs) continue
    const outcome = { type: 'done', reply: done.reply, mode: 'log' } as const
    answers.push({ type: 'ClientResponse', from: id, to: client, serial, outcome })
  }
  const waiting = before.waiting.filter(({ index }) => index > commitIndex)
  return { lastApplied: commitIndex, appliedBytes, store, waiting, answers }
}

/** Whether `Server.appliedBytes` is maintained. */
export function isCompactedByBytes({ snapshotThresholdBytes = 0 }: RaftOptions): boolean {
  return snapshotThresholdBytes > 0
}

/** The operation in a log entry, if it holds one. */
export function operationIn(entry: Entry | undefined): Operation | null {
  const command = entry?.type === 'command' ? decodeCommand(entry.command) : null
  return command?.type === 'operation' ? command.operation : null
}
