import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import { CannotJudge } from '../../src/core/lib/cannot-judge'
import { explainHistory } from '../../src/linearizability/explain-history'
import { readHistory } from '../../src/linearizability/history-formats/read-history'

type Fields = Readonly<Record<string, unknown>>

/** Writes by one client, each read by another at once. In a wrong history, the last read is stale. */
function callsOf(keys: readonly number[], isWrong: boolean) {
  const last = keys.length + 1
  return [...keys, 0, 0].flatMap((key, i) => [
    { client: i % 2, f: 'write', key, value: i, time: 100 * i + 10 },
    {
      client: 2 + (i % 2),
      f: 'read',
      key,
      value: isWrong && i === last ? i - 1 : i,
      time: 100 * i + 50,
    },
    // This read is legal only if the keys are kept apart.
    ...(i === 0 ? [{ client: 4, f: 'read', key: 9, value: null, time: 80 }] : []),
  ])
}
type Calls = ReturnType<typeof callsOf>

const jepsenRows = (hasKeyField: boolean) => (calls: Calls) =>
  calls.flatMap(({ client, f, key, value, time }) =>
    ['invoke', 'ok'].map((type, i): Fields => {
      const given = f === 'read' && type === 'invoke' ? null : value
      const payload = hasKeyField ? { key, value: given } : { value: [key, given] }
      return { process: client, type, f, ...payload, time: time + 10 * i }
    }),
  )
const ownRows = (calls: Calls): Fields[] =>
  calls.map(({ client, f, key, value, time }) => ({
    client,
    operation: f === 'read' ? { type: 'get', key } : { type: 'put', key, value },
    invokedAt: time,
    response: {
      at: time + 10,
      seen:
        f === 'read'
          ? { type: 'outcome', outcome: { type: 'ok', value } }
          : { type: 'kind', kind: 'ok' },
    },
  }))

function edn(value: unknown): string {
  if (value === undefined) return ''
  if (Array.isArray(value)) return `[${value.map(edn).join(' ')}]`
  if (typeof value === 'string') return `:${value}`
  if (typeof value !== 'object') return JSON.stringify(value)
  if (value === null) return 'nil'
  return `{${Object.entries(value)
    .map(([name, each]) => `:${name} ${edn(each)}`)
    .join(', ')}}`
}
const columns = ({ process, type, f, value }: Fields) => [process, type, f, value].map(edn)
const logLine = (row: Fields) =>
  `2024-03-05 10:00:00,${String(row['time']).padStart(3, '0')}{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ${columns(row).join('\t')}`

/** A format without times has only the order of its lines, so it is not reordered. */
const formats = [
  { name: 'EDN', rowsOf: jepsenRows(false), print: edn, hasTimes: true },
  { name: 'EDN with :key', rowsOf: jepsenRows(true), print: edn, hasTimes: true },
  { name: 'JSON with a key', rowsOf: jepsenRows(true), print: JSON.stringify, hasTimes: true },
  { name: 'our own', rowsOf: ownRows, print: JSON.stringify, hasTimes: true },
  { name: 'jepsen.log', rowsOf: jepsenRows(false), print: logLine, hasTimes: true },
  {
    name: 'vectors',
    rowsOf: jepsenRows(false),
    print: (row: Fields) => `[${columns(row).join(' ')}]`,
    hasTimes: false,
  },
  {
    name: 'history.txt',
    rowsOf: jepsenRows(false),
    print: (row: Fields) => columns(row).join('\t'),
    hasTimes: false,
  },
]

const renamings = [
  (name: string) => name.toUpperCase(),
  (name: string) => `${name}s`,
  (name: string) => `my_${name}`,
  () => 'zebra',
]
const anyChange = fc.record({
  kind: fc.constantFrom(
    'rename',
    'nest',
    'drop a field',
    'drop a line',
    'cut a line',
    'join by client',
    'move a line',
  ),
  field: fc.nat(5),
  row: fc.nat(),
  isEverywhere: fc.boolean(),
  rename: fc.constantFrom(...renamings),
})
type Change = typeof anyChange extends fc.Arbitrary<infer T> ? T : never

function changeFields(row: Fields, { kind, field, rename }: Change): Fields {
  const name = Object.keys(row)[field % Object.keys(row).length] ?? ''
  const { [name]: value, ...rest } = row
  if (kind === 'rename') return { ...rest, [rename(name)]: value }
  if (kind === 'nest') return { ...rest, inner: { [name]: value } }
  return kind === 'drop a field' ? rest : row
}

function changedText(rows: Fields[], change: Change, format: (typeof formats)[number]): string {
  const { kind, field, isEverywhere } = change
  const at = change.row % rows.length
  const clientOf = (row: Fields) => Number(row['process'] ?? row['client'])
  // A key that is dropped from every row leaves no trace, and neither does a whole operation.
  const isChanged = (i: number) => i === at || (isEverywhere && kind !== 'drop a field')
  const changed = rows.map((row, i) => (isChanged(i) ? changeFields(row, change) : row))
  if (kind === 'join by client' && format.hasTimes)
    changed.sort((a, b) => clientOf(b) - clientOf(a))
  if (kind === 'move a line' && format.hasTimes) changed.splice(field, 0, ...changed.splice(at, 1))
  if (kind === 'drop a line' && rows[at]?.['type'] === 'invoke') changed.splice(at, 1)
  const lines = changed.map((row) => `${format.print(row)}\n`)
  if (kind === 'cut a line') lines[at] = `${lines[at]?.slice(0, -3 - 2 * field)}\n`
  return lines.join('')
}

function verdictOn(text: string): string {
  try {
    return explainHistory(readHistory(text)).verdict
  } catch (error) {
    if (!(error instanceof CannotJudge)) throw error
    return 'cannot be judged'
  }
}

describe.each(formats)('a history in $name', (format) => {
  it.each([
    { isWrong: false, right: 'linearizable', never: 'illegal' },
    { isWrong: true, right: 'illegal', never: 'linearizable' },
  ])('that is $right is never $never after a change', async ({ isWrong, right, never }) => {
    const seen = new Set<string>()
    await fc.assert(
      fc.property(fc.array(fc.nat(2), { maxLength: 4 }), anyChange, (keys, change) => {
        const rows = format.rowsOf(callsOf(keys, isWrong))
        expect(verdictOn(rows.map((row) => format.print(row)).join('\n'))).toBe(right)
        const text = changedText(rows, change, format)
        const verdict = verdictOn(text)
        seen.add(verdict)
        // A wrong history may pass only with a word about what was not read.
        const isMentioned = () =>
          /not read|skipped|goes back/.test(readHistory(text).notes?.join() ?? '')
        if (verdict === never) expect(isWrong && isMentioned(), text).toBe(true)
      }),
      { seed: 1, numRuns: 150 },
    )
    expect([...seen]).toEqual(expect.arrayContaining([right, 'cannot be judged']))
  })
})
