import { isValue, type Operation } from '../../core/kv/operation'
import { CannotJudge, refuseNearMiss } from '../../core/lib/cannot-judge'
import { parseJson } from '../../core/lib/json'
import { brief } from '../../core/lib/near-word'
import { emptyMap } from '../../core/lib/persistent-map'
import type { History, HistoryOperation, Observation } from '../history'
import { isPair } from './collections'
import { EdnReader, isCollection, printEdn } from './edn'
import { faultsOf, type NemesisRow } from './nemesis'
import { RowOrder } from './row-order'
import { nameOf, refuse, type Row } from './rows'
import { jepsenFields, UnreadFields } from './unread-fields'

/** One register; `[key value]` pairs; registers in `:key`; or Porcupine's store of texts, which begin empty. */
type Workload = 'register' | 'pairs' | 'keys' | 'texts'

interface Call {
  readonly line: number
  readonly f: string
  readonly pending: { -readonly [K in keyof HistoryOperation]: HistoryOperation[K] }
}

/** The search leaves failed calls out, so they must not use up the memory. The others are only counted. */
const maxFailedKept = 50_000

/**
 * Reads Jepsen's operations. `fail` did not happen. `info`, or no completion, may happen at any later time. The
 * nemesis is no client.
 */
export function readJepsenHistory(
  rows: Iterable<Row>,
  { initial, isPaired }: { readonly initial: string | undefined; readonly isPaired: boolean },
  notes: string[],
  checkCount?: (operations: number) => void,
): History {
  const operations = new Set<Call['pending']>()
  const failed: Call['pending'][] = []
  const nemesis: NemesisRow[] = []
  const calls = new Map<string, Call>()
  const order = new RowOrder()
  const unread = new UnreadFields()
  let workload: Workload | null = null
  let count = 0
  let failures = 0
  let lastLine = 0
  let at = 0
  for (const row of rows) {
    const { line } = row
    count++
    const place = rowLocation(row, line === lastLine ? count : null)
    lastLine = line
    const client = nameIn(row, 'process')
    if (client === 'nemesis' && !isAnswerOfClient(row)) {
      nemesis.push({ f: nameOf(row.fields.f) ?? 'nemesis', at: at + 0.5 })
      continue
    }
    const type = nameIn(row, 'type')
    const f = nameIn(row, 'f')
    const call = calls.get(client)
    workload ??= workloadOf(row, isPaired)
    at = order.add(row, client)
    if (type === 'invoke') {
      if (call !== undefined) refuseSecondCall(line, client, call)
      const pending = callOf(row, client, at, workload)
      operations.add(pending)
      checkCount?.(operations.size)
      calls.set(client, { line, f, pending })
      unread.add(row, pending)
      continue
    }
    if (!['ok', 'fail', 'info'].includes(type))
      refuse(line, `The type is invoke, ok, fail or info, not ${brief(type)}.`)
    if (call === undefined) refuse(line, `Process ${brief(client)} returns without a call.`)
    if (f !== call.f) refuseOther(row, call)
    unread.add(row, null)
    calls.delete(client)
    if (type === 'fail') {
      operations.delete(call.pending)
      if (++failures <= maxFailedKept) failed.push({ ...call.pending, failure: { at, place } })
    }
    if (type === 'ok') call.pending.response = { at, seen: seenIn(row, call, workload), place }
  }
  const positionOf = order.end(notes)
  if (positionOf !== null) reposition([...operations, ...failed], positionOf)
  const history: History = {
    initial: emptyMap(),
    operations: [...operations],
    failed,
    moreFailed: failures - failed.length,
    // The nemesis is placed by its lines, which say nothing once the rows are sorted.
    faults: positionOf === null ? faultsOf(nemesis, at) : [],
    assumed: firstValue(initial, workload),
    isRegister: workload === 'register',
    notes,
  }
  unread.end(history, notes, order.readTimeField)
  return unread.qualify(order.confirm(history))
}

function refuseSecondCall(line: number, client: string, open: Call): never {
  refuse(
    line,
    `Process ${brief(client)} calls again before its call in line ${open.line} has returned.`,
  )
}

function callOf(row: Row, process: string, invokedAt: number, workload: Workload): Call['pending'] {
  const operation = operationOf(row, workload)
  return { client: `process ${process}`, operation, invokedAt, response: null, callLine: row.line }
}

function reposition(calls: readonly Call['pending'][], positionOf: (at: number) => number): void {
  for (const each of calls) {
    each.invokedAt = positionOf(each.invokedAt)
    each.response &&= { ...each.response, at: positionOf(each.response.at) }
    each.failure &&= { ...each.failure, at: positionOf(each.failure.at) }
  }
}

/** `number` counts the rows. It is needed only if several are on one line. */
function rowLocation({ line, fields: { index } }: Row, number: number | null): string {
  if (typeof index === 'number') return `line ${line}, :index ${index}`
  return number === null ? `line ${line}` : `line ${line}, row ${number}`
}

const isAnswerOfClient = ({ fields }: Row): boolean =>
  nameOf(fields.type) === 'ok' && ['read', 'write', 'cas'].includes(nameOf(fields.f) ?? '')

/** The user types the first value as the file would have it. A shell removes quotes, so any other word counts as a string. */
function firstValue(typed: string | undefined, workload: Workload | null): string | null {
  if (workload === 'texts') return typed?.replace(/^"(.*)"$/s, '$1') ?? ''
  if (typed === undefined) return null
  if (/^[[({]/.test(typed)) return firstCollection(typed)
  const isEdn = /^(-?\d+(\.\d+)?|nil|null|true|false|:[\w-]+|"[^"\\]*")$/.test(typed)
  return textOf({ line: 1 }, isEdn ? new EdnReader(typed).read() : typed, 'register')
}

function firstCollection(typed: string): string | null {
  try {
    return textOf({ line: 1 }, parseJson(typed) ?? new EdnReader(typed).read(), 'register')
  } catch {
    throw new CannotJudge(null, "The first value can't be read. Write it as in the file.")
  }
}

function workloadOf(row: Row, isPaired: boolean): Workload {
  if (row.fields.key !== undefined)
    return ['get', 'put', 'append'].includes(nameIn(row, 'f')) ? 'texts' : 'keys'
  return isPaired ? 'pairs' : 'register'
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
  if (f === 'write' && written === null) return { type: 'delete', key }
  if (value === null) refuse(row.line, `This ${f} needs a value.`)
  if (f === 'cas') return { type: f, key, expected: textOf(row, expected, workload), value }
  return { type: f === 'append' ? f : 'put', key, value }
}

const succeeded: Observation = { type: 'kind', kind: 'ok' }

function seenIn(row: Row, call: Call, workload: Workload): Observation {
  const operation = operationOf(row, workload)
  if (JSON.stringify(operation) !== JSON.stringify(call.pending.operation)) refuseOther(row, call)
  if (operation.type !== 'get') return succeeded
  const [, returned] = keyAndValue(row, workload)
  if (returned === undefined) refuse(row.line, 'This read returns no value.')
  const value = textOf(row, returned, workload) ?? (workload === 'texts' ? '' : null)
  return { type: 'outcome', outcome: { type: 'ok', value } }
}

function refuseOther({ line }: Row, call: Call): never {
  refuse(line, `This is not the operation that its process called in line ${call.line}.`)
}

function keyAndValue(row: Row, workload: Workload): readonly [string, unknown] {
  const { key, value } = row.fields
  if (key !== undefined && (workload === 'register' || workload === 'pairs'))
    refuse(row.line, 'This operation has a key field, but the first has none. Give one to all.')
  if (workload === 'register') return ['register', value]
  const pair = workload === 'pairs' ? pairIn(row, value, '[key value]') : [key, value]
  if (isCollection(pair[0]))
    refuse(row.line, 'This key is a map or list. Is this another workload?')
  return [textOf(row, pair[0], workload) ?? refuse(row.line, 'The key is missing.'), pair[1]]
}

function pairIn({ line }: Row, value: unknown, shape: string): readonly unknown[] {
  return isPair(value) ? value : refuse(line, `The value must be ${shape}.`)
}

/** In a register, 1, "1" and :1 are three values. */
function textOf({ line }: Pick<Row, 'line'>, value: unknown, workload: Workload): string | null {
  if (value === null || value === undefined) return null
  const quote = workload === 'texts' ? '' : '"'
  const text = typeof value === 'string' ? quote + value + quote : printEdn(value)
  if (text === null || (workload === 'texts' && isCollection(value)))
    refuse(line, "A key or value of this kind can't be compared. Is this another workload?")
  return isValue(text) ? text : refuse(line, 'A value has 64 KiB at most.')
}

function nameIn({ fields, line }: Row, field: string): string {
  const name = nameOf(fields[field])
  if (name !== null) return name
  refuseNearMiss(fields, jepsenFields, line)
  return refuse(line, `This operation has no ${field}.`)
}
