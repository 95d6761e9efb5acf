import { RawJson } from '../../src/core/lib/sorted-json'

/** Like `JSON.parse`, but numbers that a double would round become `RawJson`. */
export function parseExact(text: string): unknown {
  return JSON.parse(text, (_, value: unknown, { source = '' }: { source?: string } = {}) =>
    typeof value === 'number' && !fitsDouble(source) ? new RawJson(source) : value,
  )
}

function fitsDouble(token: string): boolean {
  const printed = String(Number(token))
  return /^-?\d{16,}$/.test(token) ? printed === token : digitsOf(printed) === digitsOf(token)
}

function digitsOf(number: string): string {
  return number.replaceAll(/e.*|\D/gi, '').replaceAll(/^0+|(?<!0)0+$/g, '')
}
