import type { Operation } from '../../core/kv/operation'
import { meantField } from '../../core/lib/cannot-judge'
import { sortedJson } from '../../core/lib/sorted-json'
import type { Observation } from '../history'

/** The body of a request or an answer of Maelstrom's lin-kv protocol. */
export type Body = Readonly<Record<string, unknown>>

export const isLikeOperation = (body: Body): boolean =>
  ['read', 'write', 'cas', 'txn'].includes(String(body['type'])) ||
  Object.keys(body).some((name) => name === 'key' || meantField(name, { key: [] }) !== null)

/** The errors which promise that the operation never happens (Maelstrom's `doc/protocol.md`). */
const definiteCodes = {
  nodeNotFound: 1,
  notSupported: 10,
  temporarilyUnavailable: 11,
  malformedRequest: 12,
  abort: 14,
  keyDoesNotExist: 20,
  keyAlreadyExists: 21,
  preconditionFailed: 22,
  txnConflict: 30,
}
const { keyDoesNotExist, preconditionFailed } = definiteCodes
const definiteErrors: ReadonlySet<unknown> = new Set(Object.values(definiteCodes))
export const writeSuccesses: ReadonlySet<unknown> = new Set(['write_ok', 'cas_ok'])

export function operationOf(body: Body): Operation | null {
  const key = textOf(body['key'])
  if (key === null) return null
  if (body['type'] === 'read') return { type: 'get', key }
  const value = textOf(body[body['type'] === 'cas' ? 'to' : 'value'])
  if (body['type'] === 'write' && 'value' in body)
    return value === null ? { type: 'delete', key } : { type: 'put', key, value }
  if (body['type'] !== 'cas' || value === null || !('from' in body)) return null
  if (body['create_if_not_exists'] === true) return null
  return { type: 'cas', key, expected: textOf(body['from']), value }
}

export function observationOf(operation: Operation, reply: Body): Observation | null {
  const { type } = operation
  const code = errorCodeOf(reply)
  if (type === 'get') {
    if (code === keyDoesNotExist) return { type: 'outcome', outcome: { type: 'ok', value: null } }
    if (reply['type'] !== 'read_ok' || !('value' in reply)) return null
    return { type: 'outcome', outcome: { type: 'ok', value: textOf(reply['value']) } }
  }
  if (operation.type === 'cas' && operation.expected !== null && code === keyDoesNotExist)
    return { type: 'outcome', outcome: { type: 'mismatch', actual: null } }
  if (type === 'cas' && code === preconditionFailed) return { type: 'kind', kind: 'mismatch' }
  const isOk = reply['type'] === (type === 'cas' ? 'cas_ok' : 'write_ok')
  return isOk ? { type: 'kind', kind: 'ok' } : null
}

export function isDefiniteError(reply: Body): boolean {
  return definiteErrors.has(errorCodeOf(reply))
}

/** Maelstrom's errors that leave the outcome unknown, by number and by name. */
const indefiniteCodes = /^(0|13|timeout|crash)$/i

export function hasKnownCode(error: Body): boolean {
  return isDefiniteError(error) || indefiniteCodes.test(String(error['code']))
}

/** Whether an answer says nothing about any key. */
export function isEmptyAnswer(reply: Body): boolean {
  const code = errorCodeOf(reply)
  if (code === keyDoesNotExist || code === preconditionFailed) return false
  return reply['type'] === 'error' || reply['type'] === 'init_ok'
}

/** A server may echo a number as text. */
export function requestIdOf(client: string, id: unknown): string {
  return JSON.stringify([client, typeof id === 'number' ? String(id) : id])
}

const notASerial = /^(type|msg_id|key|value|from|to|create_if_not_exists|client(_?id)?|timeout.*)$/i

/** Whether two requests have the same operation, and the same value in a field that may be a serial number. */
export function mayBeRetry(request: Body, earlier: Body): boolean {
  const hasSameSerial = Object.entries(request).some(
    ([name, value]) =>
      value != null && !notASerial.test(name) && textOf(value) === textOf(earlier[name]),
  )
  return hasSameSerial && textOf(operationOf(request)) === textOf(operationOf(earlier))
}

function errorCodeOf(reply: Body): unknown {
  const code = reply['type'] === 'error' ? reply['code'] : undefined
  if (typeof code !== 'string') return code
  if (/^\d+$/.test(code)) return Number(code)
  // An enum may be written by its name, such as KEY_DOES_NOT_EXIST.
  const letters = code.replaceAll(/[^a-z]/gi, '').toLowerCase()
  return Object.entries(definiteCodes).find(([name]) => name.toLowerCase() === letters)?.[1]
}

/** JSON with sorted keys, so that equal values have equal texts. null stands for an absent key, as in Jepsen. */
function textOf(value: unknown): string | null {
  return value === null || value === undefined ? null : sortedJson(value)
}
