import { isObject } from '../trace'
import { valueAt } from '../fields'

/** In {op: "put", key, value}, all three are the command. A read's value may be its result, filled in later. */
export function withOperands(op: unknown, entry: unknown): unknown {
  const key = typeof op === 'string' ? valueAt(entry, ['key']) : undefined
  if (typeof op !== 'string' || key === undefined) return op
  return { op, key, value: /get|read/i.test(op) ? null : valueAt(entry, ['value']) }
}

const operandName =
  /^(k|key|v|val|value|args?|arguments|params|data|payload|from|to|old|new|expected|delta|amount)$/i

/** A field beside an operation's bare name or number that looks like its operand, but is not in `command`. It may be a result instead. */
export function findUnreadOperand(
  op: unknown,
  command: unknown,
  entry: unknown,
): string | undefined {
  if (typeof op === 'object' || !isObject(entry)) return undefined
  if (typeof op === 'string' && /^(get|read)$/i.test(op)) return undefined
  return Object.keys(entry).find((name) => {
    const value = entry[name]
    const isCompared = value === op || (isObject(command) && command[name.toLowerCase()] === value)
    return value !== null && value !== '' && !isCompared && operandName.test(name)
  })
}
