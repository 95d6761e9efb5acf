import type { ServerId } from '../../../core/raft/index'
import type { Command, Read, Write } from './fact'

export function isWrite(command: Command): command is Write {
  return command.kind === 'write'
}

export function isRead(command: Command): command is Read {
  return command.kind === 'read'
}

/** The event at which a command was committed. A read never is. */
export function commitOf(command: Command): number | null {
  return isWrite(command) ? command.committedAt : null
}

/** The leader that a follower has asked about a command. A write is never forwarded. */
export function forwardOf(command: Command): ServerId | null {
  return isRead(command) ? command.forwardedTo : null
}

/** The event at which a command's entry was appended, or null if it has none. */
export function appendOf(command: Command): number | null {
  return isWrite(command) ? command.appendedAt : null
}

export function hasEntry(command: Command): boolean {
  return isWrite(command) && command.entry !== null
}
