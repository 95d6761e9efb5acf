import { shortOperation } from '../../../core/explain/words'
import { decodeCommand } from '../../../core/kv/command'
import { isBare, isJoint, type Entry } from '../../../core/raft/index'

/** A longer command is shortened: to the first length where room is short, and else to the second. */
export const maxCommandLength = 11
export const maxWholeLength = 24

/** The text of an entry's cell: `x=5`. A no-op has none. */
export function commandText(entry: Entry): string {
  if (entry.type === 'noop') return ''
  if (entry.type === 'configuration') return isJoint(entry.configuration) ? 'old+new' : 'members'
  const command = decodeCommand(entry.command)
  if (command === null) return '?'
  return command.type === 'register' ? sessionText : shortOperation(command.operation)
}

/** It is drawn smaller than a command, and fits every cell. */
const sessionText = 'session'
const noopText = 'no-op'

/** The same as `commandText`, but it names a no-op. An entry that has only a term still has no text. */
export function cellText(entry: Entry): string {
  return isBare(entry) ? '' : commandText(entry) || noopText
}

export function isSession(text: string): boolean {
  return text === sessionText
}

/** Whether a cell's text is no command of a user, and so is drawn smaller. */
export function isQuiet(text: string): boolean {
  return text === sessionText || text === noopText
}

/**
 * A command or a value in at most `room` characters. It is never cut within a number: `k19=199` becomes `k19=…` or
 * `k…`, which can't be read as another value or key.
 */
export function fitText(text: string, room: number): string {
  if (lengthOf(text) <= room || isQuiet(text)) return text
  let kept = text.slice(0, room)
  while (kept !== '' && lengthOf(kept) >= room) kept = kept.replace(/.$/su, '')
  const [key = ''] = text.split(/[=+−…\s]/u, 1)
  const wholeKey = kept.startsWith(key) ? key : ''
  const rest = kept.slice(wholeKey.length).replace(/[\p{N}.,\s…“”'-]+$/u, '')
  return `${wholeKey}${rest}…`
}

/** The width of a text in characters of a monospaced font, in which CJK and emoji take two. */
export function lengthOf(text: string): number {
  return text.replaceAll(/[\u2e80-\u{10ffff}]/gu, '..').length
}

/** `4`, `4–12`. */
export function rangeText(first: number, last: number): string {
  return first === last ? String(first) : `${first}–${last}`
}
