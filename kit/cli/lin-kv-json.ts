import { randomUUID } from 'node:crypto'

import { RawJson } from '../../src/core/lib/sorted-json'

/**
 * Like `JSON.parse`, but numbers that a double would round become `RawJson`. Node 20 gives a reviver no source text, so
 * they pass through the parser as marked strings.
 */
export function parseExact(text: string): unknown {
  const plain: unknown = JSON.parse(text)
  const marker = randomUUID()
  const marked = text.replaceAll(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, (token) =>
    token.startsWith('"') || fitsDouble(token) ? token : `"${marker}${token}"`,
  )
  if (marked === text) return plain
  return JSON.parse(marked, (_, value: unknown) =>
    typeof value === 'string' && value.startsWith(marker)
      ? new RawJson(value.slice(marker.length))
      : value,
  )
}

function fitsDouble(token: string): boolean {
  const printed = String(Number(token))
  return /^-?\d{16,}$/.test(token) ? printed === token : digitsOf(printed) === digitsOf(token)
}

function digitsOf(number: string): string {
  return number.replaceAll(/e.*|\D/gi, '').replaceAll(/^0+|(?<!0)0+$/g, '')
}
