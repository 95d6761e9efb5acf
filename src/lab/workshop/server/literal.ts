import { isObject } from '../../judge/traces/trace'
import type { Command } from './learner-values'

/** A larger value is shown in part. */
const maxParts = 500
const maxDepth = 4

/** A variable's value, much as it is written in code, but with entries and commands as the pictures have them. It runs no getter. */
export function literalOf(whole: unknown): string {
  let partsLeft = maxParts

  function list<Item>(items: Iterable<Item>, textOfItem: (item: Item) => string): string {
    const texts: string[] = []
    for (const item of items) {
      if (partsLeft-- <= 0) return [...texts, '…'].join(', ')
      texts.push(textOfItem(item))
    }
    return texts.join(', ')
  }

  function textOf(value: unknown, depth: number): string {
    if (typeof value === 'string') return `'${value.slice(0, maxParts)}'`
    if (typeof value === 'function') return 'a function'
    if (typeof value !== 'object' || value === null) return String(value)
    if (depth > maxDepth) return '…'
    const inner = (item: unknown) => textOf(item, depth + 1)
    const pair = ([key, item]: readonly unknown[]) =>
      `${typeof key === 'string' ? key : inner(key)}: ${inner(item)}`
    if (Array.isArray(value)) return `[${list(value, inner)}]`
    if (value instanceof Set) return `Set {${list(value, inner)}}`
    if (value instanceof Map) return `Map {${list(value, pair)}}`
    if (ArrayBuffer.isView(value)) return `${value.byteLength} bytes`
    const fields = Object.keys(value)
      .slice(0, maxParts)
      .flatMap((name): [string, unknown][] => {
        const field = Object.getOwnPropertyDescriptor(value, name) ?? {}
        return 'value' in field ? [[name, field.value]] : []
      })
    const data = Object.fromEntries(fields)
    if ('client' in data && isClientCommand(data)) return commandName(data)
    const isEntry = fields.length === 2 && 'term' in data && 'command' in data
    return isEntry ? `t${inner(data.term)} ${inner(data.command)}` : `{${list(fields, pair)}}`
  }

  return textOf(whole, 0)
}

function isClientCommand(command: Command): boolean {
  return isObject(command) && (command.type === 'read' || command.type === 'write')
}

/** `x=5` or `get x`. */
export function commandName(command: Command): string {
  if (command == null) return 'no command'
  if (!isClientCommand(command)) return literalOf(command)
  return command.type === 'read' ? 'get x' : `x=${literalOf(command.value)}`
}
