import * as v from 'valibot'

import { fieldsOf, operationTypes, type Operation } from '../../core/kv/operation'
import { describeOperation } from '../../core/kv/spelling'
import type { Assumption } from '../../core/lib/assumptions'
import { refuseNearMiss } from '../../core/lib/cannot-judge'
import { brief } from '../../core/lib/near-word'
import { emptyMap } from '../../core/lib/persistent-map'
import type { History, HistoryOperation } from '../history'
import { refuse, type Row } from './rows'
import { mayExplainAnswer } from './unread-fields'

/** A number, or its digits as text. */
type Time = number | string

const maxUnreadNames = 20

const time = v.union([
  v.pipe(v.number(), v.minValue(0), v.finite()),
  v.pipe(v.string(), v.regex(/^\d{1,40}(\.\d{1,40})?$/, 'A time is a number from 0 up.')),
])
/** The store holds texts, so 1 and "1" are the same. */
const text = v.pipe(v.union([v.string(), v.number(), v.boolean()]), v.transform(String))
const field = {
  text,
  textOrAbsent: v.nullable(text),
  amount: v.pipe(v.number(), v.safeInteger()),
}
const operation = v.variant(
  'type',
  operationTypes.map((type) =>
    v.object({
      type: v.literal(type),
      key: text,
      ...Object.fromEntries(fieldsOf(type).map(([name, kind]) => [name, field[kind]])),
    }),
  ),
)
const reply = v.variant('type', [
  v.object({ type: v.literal('ok'), value: v.nullable(text) }),
  v.object({ type: v.literal('mismatch'), actual: v.nullable(text) }),
  v.object({ type: v.literal('notANumber'), actual: text }),
  v.object({ type: v.literal('tooLong') }),
])
const seen = v.variant('type', [
  v.object({ type: v.literal('outcome'), outcome: reply }),
  v.object({
    type: v.literal('kind'),
    kind: v.picklist(['ok', 'mismatch', 'notANumber', 'tooLong']),
  }),
])
const schema = v.object({
  client: text,
  operation,
  invokedAt: time,
  // `test` writes a `place`, which repeats `at`.
  response: v.nullable(v.object({ at: time, seen, place: v.optional(v.unknown()) })),
})

/** Reads a history as `raft.history()` returns it. */
export function readOwnHistory(rows: Iterable<Row>, initial: string | undefined): History {
  const unread = new Set<string>()
  const parsed = Array.from(rows, ({ fields, line }, i) => {
    const result = v.safeParse(schema, fields)
    if (!result.success) return refuseIssue(result.issues[0], line, i + 1)
    for (const name of unreadIn(fields, result.output))
      if (unread.size < maxUnreadNames) unread.add(name)
    return { line, each: result.output }
  })
  const positionOf = positionsOf(
    parsed.flatMap(({ each }) => [each.invokedAt, each.response?.at ?? 0]),
  )
  const operations = parsed.map(({ line, each }, i): HistoryOperation => {
    // The schema checks the fields of an operation, but has no type for them.
    const operation = each.operation as Operation
    const invokedAt = positionOf(each.invokedAt)
    const place = line === parsed[i - 1]?.line ? `line ${line}, operation ${i + 1}` : `line ${line}`
    const response = each.response && {
      at: positionOf(each.response.at),
      seen: each.response.seen,
      place,
    }
    if (response !== null && response.at < invokedAt) {
      const name = `Operation ${i + 1}, ${brief(describeOperation(operation))} of ${brief(each.client)},`
      refuse(
        line,
        `${name} is answered at ${each.response?.at}, before its request at ${each.invokedAt}.`,
      )
    }
    return { client: each.client, operation, invokedAt, response }
  })
  const assumed =
    initial === undefined || /^(nil|null)$/.test(initial)
      ? null
      : initial.replace(/^"(.*)"$/s, '$1')
  const notes =
    unread.size > 0 ? [`Fields that were not read: ${[...unread].map(brief).join(', ')}.`] : []
  // The times give the order, but nothing shows that an operation was left out.
  const assumes: Assumption[] = ['no-missing-lines']
  if ([...unread].some(mayExplainAnswer)) assumes.push('unread-is-harmless')
  return { initial: emptyMap(), operations, assumed, notes, assumes }
}

function refuseIssue(issue: v.BaseIssue<unknown>, line: number, number: number): never {
  const path = v.getDotPath(issue)
  const last = issue.path?.at(-1)
  if (last?.type === 'object' && last.value === undefined) {
    refuseNearMiss(last.input, { [last.key]: [] }, line)
    const hint = path === 'response' ? ' It is null without an answer.' : ''
    refuse(line, `Operation ${number} has no field ${path}.${hint}`)
  }
  const problem =
    issue.kind === 'schema'
      ? `must be ${issue.expected}, not ${brief(issue.received)}`
      : `can't be ${brief(issue.received)}`
  refuse(line, `In operation ${number}, ${path} ${problem}.`)
}

/** The paths of the fields that the schema has left out. */
function unreadIn(input: unknown, read: unknown): string[] {
  if (typeof input !== 'object' || input === null || typeof read !== 'object' || read === null)
    return []
  return Object.entries(input).flatMap(([name, value]) =>
    Object.hasOwn(read, name)
      ? unreadIn(value, Reflect.get(read, name)).map((path) => `${name}.${path}`)
      : name,
  )
}

/** Times stay as they are if doubles hold them. Otherwise each is replaced by its rank. */
function positionsOf(times: readonly Time[]): (time: Time) => number {
  if (times.every((each) => typeof each === 'number' || String(Number(each)) === each))
    return Number
  const sorted = [...new Set(times.map(sortable))].sort()
  const ranks = new Map(sorted.map((text, rank) => [text, rank]))
  return (each) => ranks.get(sortable(each)) ?? NaN
}

const decimal = new Intl.NumberFormat('en', { useGrouping: false, maximumSignificantDigits: 21 })

/** A text that sorts as the number does. */
function sortable(value: Time): string {
  const digits = typeof value === 'string' ? value : decimal.format(value)
  const [whole = '', fraction = ''] = digits.replace(/^0+/, '').split('.')
  return `${String(whole.length).padStart(3, '0')}${whole}.${fraction.replace(/0+$/, '')}`
}
