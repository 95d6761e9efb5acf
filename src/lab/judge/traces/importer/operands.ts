import { valueAt } from './fields'
import { canonicalCommand } from './json-lines'
import type { Mapping } from './mapping'
import { type Command, isObject, type JsonObject } from '../trace'

/** The command of an entry, with the operands that stand beside it unless a mapping names it. */
export function readEntryCommand(op: unknown, entry: unknown, mapping: Mapping): Command {
  if (mapping.fields.has('entryCommand')) return { command: canonicalCommand(op) }
  const command = withOperands(op, entry)
  return {
    command: canonicalCommand(command),
    unreadOperand: findUnreadOperand(op, command, entry),
  }
}

/** The command of an `apply` line. A server may log its operands in one place of its code, and not in another. */
export function readAppliedCommand(json: JsonObject): Command {
  const op = json.command ?? json.cmd ?? json.op
  // Beside any other command, a value may be its result, which not every server logs.
  const isWrite = typeof op === 'string' && /^(put|set|write)$/i.test(op)
  const command = withOperands(op, isWrite ? json : { key: json.key })
  const hasOperands = command !== op && isObject(command)
  return {
    command: canonicalCommand(command),
    parts: hasOperands ? Object.values(command).map((part) => canonicalCommand(part)) : undefined,
    unreadOperand: findUnreadOperand(op, command, json),
  }
}

/** In {op: "put", key, value}, all three are the command. A read's value may be its result, filled in later. */
function withOperands(op: unknown, entry: unknown): unknown {
  const key = typeof op === 'string' ? valueAt(entry, ['key']) : undefined
  if (typeof op !== 'string' || key === undefined) return op
  return { op, key, value: /get|read/i.test(op) ? null : valueAt(entry, ['value']) }
}

const operandName =
  /^(k|key|v|val|value|args?|arguments|params|data|payload|from|to|old|new|expected|delta|amount)$/i

/** A field beside an operation that looks like its operand, but is not in `command`. It may be a result instead. */
function findUnreadOperand(op: unknown, command: unknown, entry: unknown): string | undefined {
  if (!isObject(entry)) return undefined
  if (typeof op === 'string' && /^(get|read)$/i.test(op)) return undefined
  return Object.keys(entry).find((name) => {
    const value = entry[name]
    if (value === null || value === '' || value === op || !operandName.test(name)) return false
    return valueAt(command, [name.toLowerCase()]) !== value
  })
}
