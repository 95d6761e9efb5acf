import type { ClientResult } from '../client/client'
import { decodeCommand } from '../kv/command'
import { definitionOf, withTexts, type Command, type Operation, type Reply } from '../kv/operation'
import { spellingOf } from '../kv/spelling'
import { asText, entryAt, lastIndex, logIndex, termAt, type Entry, type Log } from '../raft/index'
import type { Settled } from '../world/applied'
import { innerQuoteIfNeeded, listed, peerName, quoted, shortened, shortOperation } from './words'

/** An operation in words, with long keys and values shortened: `append 1 to x`. */
export function describeOperation(operation: Operation): string {
  return spellingOf(operation).describe(withTexts(operation, quoted))
}

export function describeCommand(command: Command): string {
  switch (command.type) {
    case 'operation':
      return describeOperation(command.operation)
    case 'register':
      return `open a session for ${peerName(command.client)}`
  }
}

/** The command of an entry in words. */
export function describeEntry(entry: Entry): string {
  if (entry.type === 'noop') return entry.isBare === true ? 'no command given' : 'no-op'
  if (entry.type === 'configuration') return `configuration ${asText(entry.configuration)}`
  const command = decodeCommand(entry.command)
  return command === null ? 'unreadable command' : describeCommand(command)
}

/** A command as the subject or object of a sentence: `x=2`, `“append 1 to x”`. */
export function commandName(operation: Operation): string {
  return operation.type === 'put' ? shortOperation(operation) : inQuotes(operation)
}

/** `“append ‘a b’ to log”` */
export function inQuotes(operation: Operation, shorten = shortened): string {
  const inner = (text: string) => innerQuoteIfNeeded(shorten(text))
  return `“${spellingOf(operation).describe(withTexts(operation, inner))}”`
}

/** A longer list ends with a count. */
const mostNames = 3

/** Entries as the story names them: `x=1 and x=2`. Only if none is a client's command, they are named by their indexes. */
export function entryNames(log: Log, from: number, to = from): string {
  const names = new Set<string>()
  for (let index = Math.max(from, log.baseIndex); index <= Math.min(to, lastIndex(log)); index++) {
    const entry = entryAt(log, logIndex(index))
    const command = entry?.type === 'command' ? decodeCommand(entry.command) : null
    if (command?.type === 'operation') names.add(commandName(command.operation))
  }
  if (names.size > 0) return listed([...names], mostNames)
  return from >= to ? `entry ${to}` : `entries ${from} to ${to}`
}

/** The names of the entries of `whole` that a log lacks, if it lacks the one at `to`. Later ones are left out. */
export function missingNames(log: Log, whole: Log, to: number): string {
  const lacks = (index: number) =>
    index > Math.max(log.baseIndex, whole.baseIndex) &&
    termAt(log, logIndex(index)) !== termAt(whole, logIndex(index))
  let from = to
  while (lacks(from - 1)) from--
  return entryNames(whole, from, to)
}

/** The result of an operation: `x=7`, or the reason why it is not known. */
export function describeResult(operation: Operation, result: ClientResult): string {
  switch (result.type) {
    case 'done': {
      const reply = describeReply(operation, result.reply)
      return result.mode === 'local' ? `${reply}, which may be old` : reply
    }
    case 'unknown':
      return definitionOf(operation).isRead
        ? 'no answer in time'
        : 'no answer in time: it may have happened'
    case 'expired':
      return 'the client’s session had expired: it was not executed, ask again'
    case 'noSession':
      return 'no session could be opened in time: it was not sent'
    case 'failed':
      return result.because === 'transferring'
        ? 'that server is handing its leadership over: nothing happened'
        : 'that server lost its leadership or its leader before it could answer'
    case 'overloaded':
      return 'refused, too much is under way: nothing was sent'
    case 'redirected':
      return result.leaderId === null
        ? 'that server does not lead and knows no leader'
        : `that server does not lead: ${result.leaderId} does`
  }
}

/** The same for an operation of a recording, which shows whether a refusal has ended it. */
export function describeSettled({ operation, result, answer }: Settled): string {
  return result.type === 'unknown' && answer !== undefined
    ? `${answer.server} refused the retry, but an earlier try may have happened`
    : describeResult(operation, result)
}

function describeReply(operation: Operation, reply: Reply): string {
  const key = quoted(operation.key)
  switch (reply.type) {
    case 'ok':
      return spellingOf(operation).answer(
        withTexts(operation, quoted),
        reply.value === null ? null : quoted(reply.value),
      )
    case 'mismatch':
      return `${key} ${holds(reply.actual)}: nothing was changed`
    case 'notANumber':
      return `${key} holds ${quoted(reply.actual)}, which is not a whole number: nothing was changed`
    case 'tooLong':
      return `the value of ${key} would be too long: nothing was changed`
    case 'forgotten':
      return 'the answer was given before and is no longer stored'
    case 'expired':
      return 'the client has no session: nothing is executed now, but an earlier attempt may have been'
  }
}

function holds(value: string | null): string {
  return value === null ? 'is absent' : `holds ${quoted(value)}`
}
