/** Deeper data may contain itself. */
const maxDepth = 8
/** JSON needs at most so many characters for a number with its separators, and for one character of a string. */
const maxNumberLength = 28
const maxEscapeLength = 6

/**
 * The same as a copy through JSON, but several times as fast. Undefined if only JSON can tell: for a value that it
 * would change or refuse, and for one whose text could be longer than `maxLength`.
 */
export function copyPlainData(value: unknown, maxLength: number): unknown {
  const budget = { left: maxLength }
  const copy = copyWithin(value, budget, maxDepth)
  return budget.left < 0 ? undefined : copy
}

function copyWithin(value: unknown, budget: { left: number }, depth: number): unknown {
  budget.left -= maxNumberLength
  if (typeof value === 'string') {
    budget.left -= value.length * maxEscapeLength
    return value
  }
  if (value === null || typeof value === 'boolean') return value
  // Adding 0 turns −0 into 0.
  if (typeof value === 'number' && Number.isFinite(value)) return value + 0
  if (typeof value === 'object' && depth > 0 && budget.left >= 0) {
    if (Array.isArray(value)) {
      const items: unknown[] = []
      for (let at = 0; at < value.length && budget.left >= 0; at++)
        items.push(copyWithin(value[at], budget, depth - 1))
      return items
    }
    if (value.constructor === Object) {
      const fields: Record<string, unknown> = {}
      for (const name of Object.keys(value)) {
        // Assigning __proto__ would make no field.
        budget.left -= name === '__proto__' ? Infinity : name.length * maxEscapeLength
        fields[name] = copyWithin((value as typeof fields)[name], budget, depth - 1)
      }
      return fields
    }
  }
  budget.left = -1
  return undefined
}
