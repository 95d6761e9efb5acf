import { canSend, canTalk } from '../../../core/explain/contact'
import type { Operation } from '../../../core/kv/operation'
import { get } from '../../../core/lib/persistent-map'
import { logIndex, termAt } from '../../../core/raft/index'
import { clientId } from '../../../core/server/messages'
import { committedLog } from '../../../core/world/committed'
import type { World } from '../../../core/world/world'
import { showsSerials, type PictureSpec } from '../../parts/picture-context'
import type { CommandState } from '../scene/run-reader'
import { answerText, requestText } from './client-texts'
import { forwardedTo, forwardObstacle } from './command-obstacle'

/** A command and its outcome, as the stage writes them. */
export interface CommandView extends CommandState {
  readonly request: string
  readonly outcome: string
  readonly state: 'waiting' | 'done' | 'replaced' | 'failed'
  /** What the line is called if its value turns out to be wrong. Null if it shows no value. */
  readonly wrongWord: 'stale' | 'wrong' | null
}

export function commandViewOf(command: CommandState, world: World, spec: PictureSpec): CommandView {
  const { serial, operation, ordinal = 1 } = command
  const text = requestText(operation, showsSerials(spec.parts) ? serial : null)
  const numbered = ordinal > 1 ? `${text} (${ordinal})` : text
  const request = command.readMode === 'local' ? `${text} (local)` : numbered
  const wrongWord = wrongWordOf(command, world)
  return { ...command, request, wrongWord, ...outcomeOf(command, world, spec) }
}

/** A read of the newest value is not stale. It can still be wrong, for example after a command has run twice. */
function wrongWordOf({ operation, result }: CommandState, world: World): CommandView['wrongWord'] {
  if (result?.type !== 'done' || showsNoValue(operation)) return null
  if (operation?.type !== 'get' || result.reply.type !== 'ok') return 'wrong'
  const newest = new Set(
    Object.values(world.servers).flatMap(({ server }) =>
      server?.lastApplied === world.committed.index
        ? [get(server.store.values, operation.key) ?? null]
        : [],
    ),
  )
  return newest.size === 1 && newest.has(result.reply.value) ? 'wrong' : 'stale'
}

/** A put or delete returns the value before it, which the line doesn't show. */
function showsNoValue(operation: Operation | null): boolean {
  return operation?.type === 'put' || operation?.type === 'delete'
}

function outcomeOf(
  command: CommandState,
  world: World,
  { parts, isAsking, hasQuestion = false }: PictureSpec,
): Pick<CommandView, 'state' | 'outcome'> {
  const { operation, result, index } = command
  if (command.isReplaced) return { state: 'replaced', outcome: 'replaced' }
  if (command.isLost === true && parts.has('commit'))
    return { state: 'replaced', outcome: 'done, but lost' }
  if (command.isRetryRefused === true) return { state: 'failed', outcome: 'unknown; retry refused' }
  if (result === null || result.type === 'unknown') {
    // The reason would answer an open question, or speak of leaders before the lesson has.
    const isExplained = !isAsking && !hasQuestion && parts.has('roles')
    const reason = isExplained ? obstacleOf(command, world) : null
    if (isExplained && reason === null && isCommittedFromEarlierTerm(command, world))
      return { state: 'waiting', outcome: 'committed; no answer' }
    const textOf = result === null ? waitingText : unansweredText
    return { state: 'waiting', outcome: textOf(command, world, reason) }
  }
  const isDone = result.type === 'done' && result.reply.type === 'ok'
  const hasIndex = isDone && index !== null && showsNoValue(operation) && parts.has('commit')
  const outcome = answerText(operation, result) + (hasIndex ? `, index ${index}` : '')
  return { state: isDone ? 'done' : 'failed', outcome }
}

/** Whether a command is committed, and a later term has commits too. A leader forgets its clients when its term ends. */
function isCommittedFromEarlierTerm({ index }: CommandState, world: World): boolean {
  const term = index === null ? null : termAt(committedLog(world), logIndex(index))
  return term !== null && term < world.committed.term
}

function waitingText(command: CommandState, world: World, reason: string | null): string {
  const waits = command.server === null ? 'waits' : `waits for ${command.server}`
  if (reason === null) return waits
  return isNonLeader(command, world) ? `${waits}, which does not lead` : `waits: ${reason}`
}

/** The obstacle is that of this moment, and need not be why the client gave up. A follower would have answered. */
function unansweredText(command: CommandState, world: World, reason: string | null): string {
  return reason === null || isNonLeader(command, world) ? 'no answer' : `no answer; ${reason}`
}

/** Whether the command's server runs, and the client can reach it, but it does not lead and would have to. */
function isNonLeader({ client, server, readMode }: CommandState, world: World): boolean {
  if (forwardedTo(readMode, server, world) !== null) return false
  const slot = server === null ? undefined : world.servers[server]
  if (slot?.status !== 'up' || !canTalk(world, clientId(client), slot.id)) return false
  return slot.server?.raft.role.type !== 'leader'
}

function obstacleOf(
  { client, serial, server, index, readMode, obstacle }: CommandState,
  world: World,
): string | null {
  if (server !== null && !canSend(world, clientId(client), server)) return `cut off from ${server}`
  if (server !== null && !canSend(world, server, clientId(client))) return `can’t hear ${server}`
  const leader = forwardedTo(readMode, server, world)
  if (server !== null && leader !== null)
    return forwardObstacle({ client, serial }, server, leader, world)
  return index === null ? obstacle : null
}
