import { unreachable } from '../lib/assert'
import { parseJson } from '../lib/json'
import { sharedText } from '../lib/shared-text'
import { isCount, isInteger, isKeyText, isList, isValueText } from './fields'
import {
  fieldsOf,
  isOperationType,
  type Command,
  type FieldKind,
  type Operation,
} from './operation'

/**
 * Encodes a command as the text that is stored in the log: `["C1.k3f9",7,5,"put","x","3"]`, or
 * `["C1.k3f9",0,0,"register",512]`.
 */
export function encodeCommand(command: Command): string {
  const { client, serial, lowest } = command
  switch (command.type) {
    case 'operation': {
      const { type, key } = command.operation
      return JSON.stringify([client, serial, lowest, type, key, ...valuesOf(command.operation)])
    }
    case 'register':
      return JSON.stringify([client, serial, lowest, command.type, command.limit])
    default:
      return unreachable(command)
  }
}

/**
 * Decodes the command of a log entry. Returns null if the text is invalid or beyond the limits. A server does so
 * when the request arrives and when it executes the entry, and the screen in every frame, so results are cached.
 */
export function decodeCommand(text: string): Command | null {
  const known = decodeCache.get(text)
  if (known !== undefined) return known
  if (decodeCache.size >= maxCachedCommands || cachedLength >= maxCachedLength) {
    decodeCache.clear()
    cachedLength = 0
  }
  const decoded = decode(text)
  decodeCache.set(text, decoded)
  cachedLength += text.length
  return decoded
}

const decodeCache = new Map<string, Command | null>()
let cachedLength = 0
const maxCachedCommands = 4096
/** Enough for a screen full of the largest commands. */
const maxCachedLength = 4 * 1024 * 1024

function decode(text: string): Command | null {
  const fields = parseJson(text)
  if (!isList(fields)) return null
  const [client, serial, lowest, type, subject, ...more] = fields
  if (!isKeyText(client)) return null
  if (!isCount(serial) || !isCount(lowest) || lowest > serial) return null
  if (type === 'register') {
    const isGood = serial === 0 && more.length === 0 && isCount(subject) && subject > 0
    return isGood ? { type, client, serial: 0, lowest: 0, limit: subject } : null
  }
  if (!isKeyText(subject)) return null
  const operation = operationOf(
    type,
    subject,
    more.map((value) => asSlice(text, value)),
  )
  return operation === null ? null : { type: 'operation', client, serial, lowest, operation }
}

/**
 * Returns a large value at the end of a command as a slice of the command's text. Engines don't copy slices, so the log
 * and the store share the memory.
 */
function asSlice(command: string, value: unknown): unknown {
  if (typeof value !== 'string' || value.length < 1024) return value
  const slice = command.slice(-2 - value.length, -2)
  return slice === value ? slice : value
}

function valuesOf(operation: Operation): readonly unknown[] {
  const given: Readonly<Record<string, unknown>> = operation
  // The same thread will decode this command later, so both share the text.
  return fieldsOf(operation.type).map(([name]) => shared(given[name]))
}

function operationOf(type: unknown, key: string, values: readonly unknown[]): Operation | null {
  if (!isOperationType(type)) return null
  const fields = fieldsOf(type)
  if (values.length !== fields.length) return null
  const operation: Record<string, unknown> = { type, key }
  for (const [i, [name, kind]] of fields.entries()) {
    if (!isOfKind[kind](values[i])) return null
    operation[name] = shared(values[i])
  }
  return operation as unknown as Operation
}

const isOfKind: Readonly<Record<FieldKind, (value: unknown) => boolean>> = {
  text: isValueText,
  textOrAbsent: (value) => value === null || isValueText(value),
  amount: isInteger,
}

function shared(value: unknown): unknown {
  return typeof value === 'string' ? sharedText(value) : value
}
