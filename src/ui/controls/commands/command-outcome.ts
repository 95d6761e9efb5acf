import { canSend } from '../../../core/explain/contact'
import { describeOperation, describeResult } from '../../../core/explain/operation-words'
import { whyNoCommit } from '../../../core/explain/why-no-commit'
import { peerName } from '../../../core/explain/words'
import { lastIndex, type LogIndex, type ServerId } from '../../../core/raft/index'
import type { Selection } from '../../../playground/store/selection-store'
import { logOf, placedOf } from '../../../core/world/queries'
import { countText } from '../../../core/world/quorum-texts'
import type { World } from '../../../core/world/world'
import { commandsIn, committedIndexOf } from '../../picture/commands/command-entries'
import {
  finalReplacement,
  type CommandEnd,
  type EntryPlace,
  type SentCommand,
} from './command-history'
import { whyNoAnswer } from '../../picture/commands/command-obstacle'

/** A command as the list shows it. */
export interface CommandRow extends Outcome {
  readonly id: string
  /** `put x=7`. */
  readonly command: string
  /** The server that the user picked: `to S2`, `to any server`. */
  readonly target: string
  /** Its entry, or the one that took its place, or else its client. */
  readonly selection: Selection
}

interface Outcome {
  readonly state: 'waiting' | 'done' | 'replaced' | 'unknown' | 'refused'
  readonly outcome: string
}

/** Says what has become of a command in this world. An answer always names the server that gave it. */
export function commandRow(command: SentCommand, world: World): CommandRow {
  const { id, client, operation, pinned, firstAsked, end, replaced } = command
  const copies = copiesOf(command, world)
  const isReplaced = replaced !== null && finalReplacement(command, world) !== null
  const { state, outcome }: Outcome = isReplaced
    ? replacedOutcome(replaced, end)
    : end === null
      ? { state: 'waiting', outcome: `waiting: ${whyWaiting(command, copies, world)}` }
      : endedOutcome(command, end, copies, world)
  const server = end === null ? askedServer(command, world) : end.server
  const isDetour = firstAsked !== null && server !== null && firstAsked !== server && !isReplaced
  const notes = [
    isDetour && `It went to ${firstAsked} first`,
    replaced !== null && !isReplaced && replacedText(replaced),
  ].filter((note) => note !== false)
  const place = copies.find((copy) => copy.server === server) ?? copies[0] ?? replaced
  const sender = Object.keys(world.clients).length > 1 ? `${peerName(client)} ` : ''
  return {
    id,
    command: describeOperation(operation),
    target: `${sender}to ${pinned ?? 'any server'}`,
    state,
    outcome: [outcome, ...notes].join('. '),
    selection:
      place !== null && isInLog(place, world)
        ? { type: 'entry', ...place }
        : { type: 'client', client, serial: command.serial },
  }
}

/** The first entry of the command in each log that has one. */
function copiesOf({ id }: SentCommand, world: World): readonly EntryPlace[] {
  return Object.values(world.servers).flatMap((slot) => {
    const index = commandsIn(logOf(slot)).get(id)
    return index === undefined ? [] : { server: slot.id, index }
  })
}

function isInLog({ server, index }: EntryPlace, world: World): boolean {
  const slot = world.servers[server]
  return slot !== undefined && index > logOf(slot).baseIndex && index <= lastIndex(logOf(slot))
}

function replacedText({ server, index }: EntryPlace): string {
  return `${server} replaced its entry at index ${index}`
}

function replacedOutcome(place: EntryPlace, end: CommandEnd | null): Outcome {
  const client = end === null ? 'The client still waits' : 'For the client, the outcome is unknown'
  return { state: 'replaced', outcome: `${replacedText(place)}. ${client}` }
}

function askedServer({ client, serial }: SentCommand, world: World): ServerId | null {
  return world.clients[client]?.pending.find((one) => one.serial === serial)?.lastAsked ?? null
}

function whyWaiting(command: SentCommand, copies: readonly EntryPlace[], world: World): string {
  const index = committedIndexOf(world, command.id)
  if (index !== null) return `no answer yet, though index ${index} is committed`
  const server = askedServer(command, world)
  const client = world.clients[command.client]
  const slot = server === null ? undefined : world.servers[server]
  if (client === undefined || slot === undefined) {
    const reason = whyNoCommit(world, null)
    return `the client has no session yet${reason === null ? '' : `, and ${reason}`}`
  }
  if (!canSend(world, client.id, slot.id)) return `the client is cut off from ${slot.id}`
  if (!canSend(world, slot.id, client.id)) return `the client can’t hear ${slot.id}`
  const obstacle = whyNoAnswer(command, slot.id, world, 'full')
  if (obstacle !== null) return obstacle
  const copy = copies.find((each) => each.server === slot.id)
  const hint = world.perMille === 0 ? '. Step on, or press Play' : ''
  if (copy === undefined) return `sent to ${slot.id}${hint}`
  const isHolding = (id: ServerId) =>
    copies.some((each) => each.server === id && each.index === copy.index)
  const logs = countText(
    placedOf(slot).configuration,
    (half) => half.voters.filter(isHolding).length,
  )
  return `index ${copy.index} of ${slot.id} is in ${logs} logs${hint}`
}

function endedOutcome(
  command: SentCommand,
  end: CommandEnd,
  [copy]: readonly EntryPlace[],
  world: World,
): Outcome {
  const { result, server } = end
  switch (result.type) {
    case 'done':
      return { state: 'done', outcome: `${server}: ${answerParts(command, end).join(', ')}` }
    case 'unknown': {
      const index = committedIndexOf(world, command.id) ?? end.index
      const why = server === null ? 'no answer in time' : `${server} refused the retry`
      return { state: 'unknown', outcome: `unknown: ${why}${entryNote(index, copy)}` }
    }
    case 'redirected': {
      const hint = result.leaderId === null ? 'knew no leader' : `named ${result.leaderId}`
      return { state: 'refused', outcome: `redirected: ${server} did not lead, and ${hint}` }
    }
    default:
      return { state: 'refused', outcome: describeResult(command.operation, result) }
  }
}

/** `x=7`, `committed at index 12`, `41 ms`. The answer to a put would only repeat the command. */
function answerParts(
  { operation, submittedAt }: SentCommand,
  { result, index, at }: CommandEnd,
): readonly string[] {
  if (result.type !== 'done') return []
  const { mode, reply } = result
  const ms = (at - submittedAt) / 1000
  const how = {
    log: `committed${index === null ? '' : ` at index ${index}`}`,
    readIndex: 'by ReadIndex',
    // The reply does not say whether the leader had a lease, or asked a majority after all.
    lease: 'lease requested',
    local: null,
  }
  return [
    operation.type === 'put' && reply.type === 'ok' ? null : describeResult(operation, result),
    how[mode],
    `${ms < 10 ? ms.toFixed(1) : Math.round(ms)} ms`,
  ].filter((part) => part !== null)
}

/** What the logs say about a command whose client has given up. */
function entryNote(committed: LogIndex | null, copy: EntryPlace | undefined): string {
  if (committed !== null) return `. Its entry is committed at index ${committed}`
  return copy === undefined ? '' : `. Its entry at index ${copy.index} is not committed`
}
