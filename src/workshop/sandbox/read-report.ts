import * as v from 'valibot'

import { ruleNames } from '../../judge/traces/rule-table'
import { limits, type Outcome, type Progress } from '../protocol'

const count = v.pipe(v.number(), v.integer(), v.minValue(0))
const name = v.pipe(v.string(), v.maxLength(limits.nameCharacters))
const sentence = v.pipe(
  v.string(),
  v.transform((text) => text.slice(0, 1000)),
)

const moveFields = { id: v.number(), at: v.number(), server: name, crashAfter: v.optional(count) }
const move = v.variant('type', [
  v.object({
    ...moveFields,
    type: v.literal('deliver'),
    from: name,
    message: name,
    cause: v.number(),
    nth: count,
  }),
  v.object({ ...moveFields, type: v.literal('timeout'), timer: name }),
  v.object({ ...moveFields, type: v.literal('command'), operation: v.picklist(['read', 'write']) }),
  v.object({ ...moveFields, type: v.literal('restart') }),
])

const scheduleSchema = v.object({
  seed: count,
  servers: v.picklist([3, 4, 5]),
  moves: v.array(move),
  calm: v.nullable(v.picklist(['all', 'majority'])),
})

const progress = v.object({
  phase: v.picklist(['searching', 'shrinking']),
  seed: count,
  isReplay: v.boolean(),
  passed: count,
  move: v.exactOptional(
    v.object({
      handler: v.picklist(['onMessage', 'onTimeout', 'onCommand', 'the top-level code']),
      text: sentence,
    }),
  ),
})

const coverage = v.object({
  ...v.entriesFromList(
    ['runs', 'moves', 'leaders', 'lost', 'duplicated', 'conflicts', 'committed', 'crashes'],
    count,
  ),
  situations: v.pipe(v.record(name, count), v.maxEntries(100)),
})

/** A list that the page shows whole. */
const shortList = <Item extends v.GenericSchema>(item: Item) =>
  v.pipe(v.array(item), v.maxLength(100))

const notes = shortList(v.object({ text: sentence, codeLine: v.nullable(count) }))
const value = v.nullable(sentence)
const variables = shortList(v.object({ name: sentence, before: value, after: value }))

const explanation = v.object({
  rule: v.picklist(ruleNames),
  text: sentence,
  move: count,
  isLocated: v.boolean(),
  codeLines: shortList(count),
  harm: v.nullable(v.object({ move: count, text: sentence })),
  details: v.array(v.object({ move: count, ranLines: v.array(count), variables })),
})

const outcome = v.variant('type', [
  v.object({ type: v.literal('passed'), coverage, notes }),
  v.object({
    type: v.literal('failed'),
    schedule: scheduleSchema,
    trace: v.pipe(v.string(), v.maxLength(limits.traceCharacters)),
    stage: v.picklist([1, 2, 3, 4]),
    explanation,
    isReplay: v.boolean(),
    passed: count,
  }),
  v.object({ type: v.picklist(['error', 'limit']), message: sentence, line: v.nullable(count) }),
])

const report = v.pipe(
  v.string(),
  v.parseJson(),
  v.union([v.object({ progress }), v.object({ outcome })]),
)

/** Reads what the engine posts. Returns null for any other text, which the learner's code could post from the same thread. */
export function readReport(text: string): { progress: Progress } | { outcome: Outcome } | null {
  const parsed = v.safeParse(report, text)
  return parsed.success ? parsed.output : null
}
