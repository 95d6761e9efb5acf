import * as v from 'valibot'

import { fieldsOf, operationTypes } from '../../kv/operation'
import type { Operation } from '../../kv/operation'
import { describeOperation } from '../../kv/spelling'
import { brief } from '../../lib/near-word'
import type { HistoryOperation } from '../linearizability/history'
import { refuse } from './forms'
import type { Row } from './forms'

/** A number, or its digits as text. */
type Time = number | string

const time = v.union([
  v.pipe(v.number(), v.minValue(0), v.finite()),
  v.pipe(v.string(), v.regex(/^\d{1,40}(\.\d{1,40})?$/, 'A time is a number from 0 up.')),
])
const field = {
  text: v.string(),
  textOrAbsent: v.nullable(v.string()),
  amount: v.pipe(v.number(), v.safeInteger()),
}
const operation = v.variant(
  'type',
  operationTypes.map((type) =>
    v.object({
      type: v.literal(type),
      key: v.string(),
      ...Object.fromEntries(fieldsOf(type).map(([name, kind]) => [name, field[kind]])),
    }),
  ),
)
const reply = v.variant('type', [
  v.object({ type: v.literal('ok'), value: v.nullable(v.string()) }),
  v.object({ type: v.literal('mismatch'), actual: v.nullable(v.string()) }),
  v.object({ type: v.literal('notANumber'), actual: v.string() }),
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
  client: v.string(),
  operation,
  invokedAt: time,
  response: v.nullable(v.object({ at: time, seen })),
})

/** Reads a history as `raft.history()` returns it. */
export function readOwnHistory(rows: Iterable<Row>): readonly HistoryOperation[] {
  const parsed = Array.from(rows, ({ fields, line }, i) => {
    const result = v.safeParse(schema, fields)
    if (result.success) return { line, each: result.output }
    const [issue] = result.issues
    return refuse(line, `Operation ${i + 1}, ${v.getDotPath(issue)}: ${issue.message}`)
  })
  const positionOf = positionsOf(
    parsed.flatMap(({ each }) => [each.invokedAt, each.response?.at ?? 0]),
  )
  return parsed.map(({ line, each }, i) => {
    // The schema checks the fields of an operation, but has no type for them.
    const asked = each.operation as Operation
    const invokedAt = positionOf(each.invokedAt)
    const response = each.response && { at: positionOf(each.response.at), seen: each.response.seen }
    if (response !== null && response.at < invokedAt) {
      const name = `Operation ${i + 1}, ${brief(describeOperation(asked))} of ${brief(each.client)},`
      refuse(
        line,
        `${name} is answered at ${each.response?.at}, before its request at ${each.invokedAt}.`,
      )
    }
    return { client: each.client, operation: asked, invokedAt, response }
  })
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
function sortable(given: Time): string {
  const digits = typeof given === 'string' ? given : decimal.format(given)
  const [whole = '', fraction = ''] = digits.replace(/^0+/, '').split('.')
  return `${String(whole.length).padStart(3, '0')}${whole}.${fraction.replace(/0+$/, '')}`
}
