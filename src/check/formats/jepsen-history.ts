import { isValue } from '../../kv/operation'
import type { Operation } from '../../kv/operation'
import { brief } from '../../lib/near-word'
import { emptyMap, set } from '../../lib/persistent-map'
import type { History, HistoryOperation, Observation } from '../linearizability/history'
import { refuse } from './forms'
import type { Row } from './forms'

/** One register; `[key value]` pairs; or Porcupine's store of texts, which begin empty. */
type Workload = 'register' | 'pairs' | 'texts'

interface Call {
  readonly row: Row
  readonly pending: { -readonly [K in keyof HistoryOperation]: HistoryOperation[K] }
}

/**
 * Reads Jepsen's operations, in the order of the file. `fail` did not happen. `info`, or no completion, may
 * happen at any later time. The nemesis is no client.
 */
export function readJepsenHistory(rows: Iterable<Row>): History {
  const operations = new Set<HistoryOperation>()
  const calls = new Map<string, Call>()
  let workload: Workload | null = null
  let at = 0
  for (const row of rows) {
    const client = nameIn(row, 'process')
    if (client === 'nemesis') continue
    const type = nameIn(row, 'type')
    const call = calls.get(client)
    workload ??= workloadOf(row)
    at++
    if (type === 'invoke') {
      if (call !== undefined)
        refuse(
          row.line,
          `Process ${client} calls again before its call in line ${call.row.line} has returned.`,
        )
      const operation = operationOf(row, workload)
      const pending = { client: `process ${client}`, operation, invokedAt: at, response: null }
      operations.add(pending)
      calls.set(client, { row, pending })
      continue
    }
    if (!['ok', 'fail', 'info'].includes(type))
      refuse(row.line, `The type is invoke, ok, fail or info, not ${brief(type)}.`)
    if (call === undefined) refuse(row.line, `Process ${client} returns without a call.`)
    if (nameIn(row, 'f') !== nameIn(call.row, 'f')) refuseOther(row, call)
    calls.delete(client)
    if (type === 'fail') operations.delete(call.pending)
    if (type === 'ok') call.pending.response = { at, seen: seenIn(row, call, workload) }
  }
  const keys = new Set(
    workload === 'texts' ? [...operations].map(({ operation }) => operation.key) : [],
  )
  const initial = [...keys].reduce((values, key) => set(values, key, ''), emptyMap<string>())
  return { initial, operations: [...operations] }
}

function workloadOf(row: Row): Workload {
  const { key, value } = row.fields
  if (key !== undefined)
    return ['get', 'put', 'append'].includes(nameIn(row, 'f')) ? 'texts' : 'pairs'
  const isPair = Array.isArray(value) && (nameIn(row, 'f') !== 'cas' || Array.isArray(value[1]))
  return isPair ? 'pairs' : 'register'
}

function operationOf(row: Row, workload: Workload): Operation {
  const f = nameIn(row, 'f')
  const known = workload === 'texts' ? ['get', 'put', 'append'] : ['read', 'write', 'cas']
  if (!known.includes(f))
    refuse(
      row.line,
      `${brief(f)} belongs to another workload. Only ${known.join(', ')} can be checked.`,
    )
  const [key, argument] = keyAndValue(row, workload)
  if (f === 'read' || f === 'get') return { type: 'get', key }
  const [expected, written] = f === 'cas' ? pairIn(row, argument, '[old new]') : [null, argument]
  const value = textOf(row, written, workload)
  if (value === null)
    return f === 'write' && written === null
      ? { type: 'delete', key }
      : refuse(row.line, `This ${f} needs a value.`)
  if (f === 'cas') return { type: f, key, expected: textOf(row, expected, workload), value }
  return { type: f === 'append' ? f : 'put', key, value }
}

function seenIn(row: Row, call: Call, workload: Workload): Observation {
  const operation = operationOf(row, workload)
  if (JSON.stringify(operation) !== JSON.stringify(call.pending.operation)) refuseOther(row, call)
  if (operation.type !== 'get') return { type: 'kind', kind: 'ok' }
  const [, given] = keyAndValue(row, workload)
  if (given === undefined) refuse(row.line, 'This read returns no value.')
  const value = textOf(row, given, workload) ?? (workload === 'texts' ? '' : null)
  return { type: 'outcome', outcome: { type: 'ok', value } }
}

function refuseOther({ line }: Row, call: Call): never {
  refuse(line, `This is not the operation that its process called in line ${call.row.line}.`)
}

function keyAndValue(row: Row, workload: Workload): readonly [string, unknown] {
  const { key, value } = row.fields
  if (key === undefined && workload === 'register') return ['register', value]
  const pair =
    key === undefined && workload === 'pairs' ? pairIn(row, value, '[key value]') : [key, value]
  return [textOf(row, pair[0], workload) ?? refuse(row.line, 'The key is missing.'), pair[1]]
}

function pairIn({ line }: Row, value: unknown, shape: string): readonly unknown[] {
  return Array.isArray(value) && value.length === 2
    ? value
    : refuse(line, `The value must be ${shape}.`)
}

/** In a register, 1, "1" and :1 are three values. */
function textOf({ line }: Row, value: unknown, workload: Workload): string | null {
  if (value === null || value === undefined) return null
  if (typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean')
    return String(value)
  if (isKeyword(value)) return `:${value.key}`
  if (typeof value !== 'string')
    refuse(line, 'A key or value is a number, string, keyword or nil. Is this another workload?')
  const text = workload === 'texts' ? value : `"${value}"`
  return isValue(text) ? text : refuse(line, 'A value has 64 KiB at most.')
}

function nameIn({ fields, line }: Row, field: string): string {
  const value = fields[field]
  if (isKeyword(value)) return value.key
  if (typeof value === 'string' || typeof value === 'number') return String(value).replace(/^:/, '')
  return refuse(line, `This operation has no ${field}.`)
}

/** A keyword as the EDN parser returns it. */
export function isKeyword(value: unknown): value is { readonly key: string } {
  if (typeof value !== 'object' || value === null || Object.keys(value).length !== 1) return false
  return 'key' in value && typeof value.key === 'string'
}
