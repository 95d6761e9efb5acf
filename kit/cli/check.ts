import * as v from 'valibot'

import type { HistoryOperation } from '../../src/check/linearizability/history'
import { checkLinearizability } from '../../src/check/linearizability/linearizability'
import { violationOf } from '../../src/check/linearizability/linearizability-words'
import { operation } from '../../src/debug/recording/schema-parts'
import { historyOfRun } from '../../src/debug/sharing/run-history'
import { emptyMap } from '../../src/lib/persistent-map'
import type { Command } from './command'
import { openRun, reportEach } from './input'

export const check: Command = {
  name: 'check',
  about: 'says whether a history, or that of a run, is linearizable',
  files: 'histories or runs',
  options: [],
  run: ({ json }, files) =>
    reportEach(files, { json }, async (input) => {
      const operations = input.text.trimStart().startsWith('[')
        ? readHistory(input.text)
        : historyOfRun((await openRun(input)).run)
      const verdict = checkLinearizability({ initial: emptyMap(), operations })
      const sentence =
        violationOf(verdict)?.detail ??
        (verdict.type === 'linearizable'
          ? `Linearizable: there is an order for all ${operations.length} operations.`
          : `Nobody knows: the search for ${verdict.type === 'unknown' ? verdict.keys.join(', ') : ''} took too long.`)
      return { exitCode: verdict.type === 'linearizable' ? 0 : 1, lines: [sentence], json: verdict }
    }),
}

const place = v.pipe(v.number(), v.minValue(0))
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
/** A history as `raft.history()` returns it. */
const history = v.array(
  v.object({
    client: v.string(),
    operation,
    invokedAt: place,
    response: v.nullable(v.object({ at: place, seen })),
  }),
)

function readHistory(text: string): readonly HistoryOperation[] {
  const parsed = v.safeParse(history, JSON.parse(text))
  // The schema of an operation checks its fields, but has no type for them.
  if (parsed.success) return parsed.output as unknown as readonly HistoryOperation[]
  const [issue] = parsed.issues
  throw new Error(`${v.getDotPath(issue) ?? 'The file'}: ${issue.message}`)
}
