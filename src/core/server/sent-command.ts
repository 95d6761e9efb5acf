import { decodeCommand } from '../kv/command'
import type { Operation } from '../kv/operation'
import { weakMemoize } from '../lib/memoize'
import { entryAt, logIndex, type Entry, type Log, type LogIndex } from '../raft/index'
import { addressOf, type ClientRead, type ClientRequest } from './messages'

interface IdentifiedOperation {
  readonly id: string
  readonly operation: Operation
}

/** The same for all tries of a command. */
export function commandId(client: string, serial: number): string {
  return `${client} ${serial}`
}

export function commandAt(log: Log, index: LogIndex): IdentifiedOperation | undefined {
  const entry = entryAt(log, index)
  return (entry ? sentInEntry(entry) : null) ?? undefined
}

/** Logs share their entries, so a large command is decoded once, and not again for each new log. */
const sentInEntry = weakMemoize((entry: Entry): IdentifiedOperation | null =>
  entry.type === 'command' ? (sentIn(entry.command) ?? null) : null,
)

export function sentIn(text: string): IdentifiedOperation | undefined {
  const command = decodeCommand(text)
  if (command?.type !== 'operation') return undefined
  return { id: commandId(addressOf(command.client), command.serial), operation: command.operation }
}

/** Null if the client asks for a session. */
export function operationOf(request: ClientRequest | ClientRead): Operation | null {
  if (request.type === 'ClientRead') return { type: 'get', key: request.key }
  return sentIn(request.command)?.operation ?? null
}

export type CommandsById = ReadonlyMap<string, Readonly<{ operation: Operation; index: LogIndex }>>

/** Retries put a command into a log several times. It counts once, at its first index. */
export function commandsBetween(log: Log, fromIndex: number, toIndex: number): CommandsById {
  const commands = new Map<string, { operation: Operation; index: LogIndex }>()
  for (let index = Math.max(fromIndex, log.baseIndex + 1); index <= toIndex; index++) {
    const command = commandAt(log, logIndex(index))
    if (command !== undefined && !commands.has(command.id))
      commands.set(command.id, { operation: command.operation, index: logIndex(index) })
  }
  return commands
}
