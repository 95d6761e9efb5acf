import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import { CannotJudge } from '../../core/lib/cannot-judge'
import { explainHistory } from '../explain-history'
import { readHistory } from './read-history'

type Fields = Readonly<Record<string, string | number | null>>

const call = (process: number, f: string, value: number | null): Fields[] =>
  ['invoke', 'ok'].map((type) => ({ process, type, f, value }))
const withField = (name: string, values: readonly number[], rows: readonly Fields[]): Fields[] =>
  rows.map((row, i) => ({ ...row, [name]: values[i] ?? null }))

const json = (row: Fields) => JSON.stringify(row)
const word = (value: Fields[string] = null) =>
  typeof value === 'string' ? `:${value}` : `${value ?? 'nil'}`
const edn = (row: Fields) =>
  `{${Object.entries(row)
    .flat()
    .map((each) => word(each))
    .join(' ')}}`
const text = ({ process, type, f, value }: Fields) =>
  [process, type, f, value].map((each) => word(each)).join('\t')
const log = (row: Fields) =>
  `2024-06-01 08:00:00,${String(row['time'] ?? 0).padStart(3, '0')} INFO [worker] jepsen.util: ${text(row)}`

/** The verdict with its assumptions, or the refusal. */
function resultOf(lines: readonly string[]): string {
  try {
    const { verdict, assumes = [] } = explainHistory(readHistory(lines.join('\n')))
    return [verdict, ...assumes].join(' ')
  } catch (error) {
    if (!(error instanceof CannotJudge)) throw error
    return error.message
  }
}

const stale = [...call(0, 'write', 8), ...call(1, 'read', null)]
const fresh = [...call(0, 'write', 8), ...call(1, 'read', 8)]
const both = 'illegal no-missing-lines lines-in-order'

describe.each(Object.entries({ log, edn }))('a clock that steps back in %s', (_, print) => {
  it.each([[[70, 80, 10, 20]], [[10, 20, 31, 30]], [[70, 10, 20, 30]]])(
    'as %j leaves the order of the lines',
    (times) => {
      const result = (rows: Fields[]) =>
        resultOf(withField('index', [0, 1, 2, 3], withField('time', times, rows)).map(print))
      expect(result(fresh)).toBe('linearizable')
      expect(result(stale)).toMatch(/^illegal/)
    },
  )
})

it.each([
  [[], [], both],
  [[], [5, 5, 5, 5], both],
  [[], [1, 2, 3, 4], 'illegal no-missing-lines'],
  [[0, 1, 2, 3], [], 'illegal'],
  [[0, 1, 2], [], both],
  [[1, 2, 3, 4], [], 'illegal no-missing-lines'],
  [[0, 1, 0, 1], [1, 2, 3, 4], 'illegal no-missing-lines'],
  [[0, 1, 6, 7], [], 'illegal no-missing-lines'],
  [[40, 41, 42, 43], [], 'illegal no-missing-lines'],
  [[2, 3, 0, 1], [1, 2, 3, 4], expect.stringContaining('different orders')],
])('a stale read with the indexes %j and times %j is %s', (indexes, times, result) => {
  expect(resultOf(withField('index', indexes, withField('time', times, stale)).map(edn))).toEqual(
    result,
  )
})

it('names a hole in :index, unless a row of the nemesis fills it', () => {
  const lines = withField('index', [0, 1, 3, 4], stale).map(edn)
  expect(readHistory(lines.join('\n')).hole).toBe('the :index jumps at line 3')
  expect(resultOf(lines.toSpliced(2, 0, edn({ process: 'nemesis', index: 2 })))).toBe('illegal')
  expect(resultOf(lines)).toBe('illegal no-missing-lines')
})

it.each([
  ['... 310 lines omitted ...', 'unknown'],
  ['[Output was truncated]', 'unknown'],
  ['Skipping 2,048 KB.. Full Log', 'unknown'],
  ['[...]', 'unknown'],
  ['... 12 common frames omitted', 'illegal'],
  ['java.io.IOException: log truncated', 'illegal'],
])('a stale read after the line %j is %s', (line, verdict) => {
  expect(resultOf(stale.map(log).toSpliced(2, 0, line))).toContain(verdict)
  expect(resultOf(stale.map(edn).toSpliced(2, 0, `; ${line}`))).toContain(verdict)
  expect(resultOf([...stale.map(log), line])).toContain('illegal')
})

describe('the files of two clients, joined', () => {
  const joined = (...reads: number[]) => [
    ...[1, 2].flatMap((value) => call(0, 'write', value)),
    ...reads.flatMap((value) => call(1, 'read', value)),
  ]
  const times = [1, 2, 5, 6, 3, 4, 7, 8]

  it.each([
    ['no times', joined(1, 2)],
    ['times that are not read', withField('wallClock', times, joined(1))],
    [
      'an index that was added later',
      withField('index', [...times.keys()], withField('time', times, joined(1, 2))),
    ],
  ])('are not accused with %s', (_, rows) => {
    expect(resultOf(rows.map(json))).toMatch(/^Line 5: .*joined/)
  })

  it('are accused if no order could help', () => {
    expect(resultOf(joined(2, 1).map(json))).toBe(both)
  })
})

it.each([1, 2])(
  'joined logs of two processes each, with a last read of %i, are refused',
  (last) => {
    const first = [...call(0, 'write', 1), ...call(2, 'read', last), ...call(0, 'read', last)]
    const second = [...call(1, 'write', 2), ...call(3, 'read', 2), ...call(1, 'read', 2)]
    const rows = withField('time', [1, 2, 7, 8, 9, 10, 3, 4, 5, 6, 11, 12], [...first, ...second])
    expect(resultOf(rows.map(log))).toMatch(/^Line 7: .*joined/)
  },
)

it('assumes the first value if it would save a write for a later read', () => {
  const rows = [
    { process: 2, type: 'invoke', f: 'write', value: 0 },
    ...call(0, 'read', 0),
    ...call(0, 'write', 1),
    ...call(0, 'read', 0),
  ]
  expect(resultOf(withField('index', [...rows.keys()], rows).map(edn))).toBe('illegal first-value')
})

/** At each turn a process calls or returns. An operation takes effect at its call. */
function correctRows(turns: readonly (readonly [process: number, isWrite: boolean])[]): Fields[] {
  const open = new Map<number, Fields>()
  let value: number | null = null
  return turns.map(([process, isWrite], time) => {
    const called = open.get(process)
    if (open.delete(process)) return { ...called, type: 'ok', time, since: called?.['time'] ?? 0 }
    if (isWrite) value = time
    const row = { process, type: 'invoke', f: isWrite ? 'write' : 'read', value, time }
    open.set(process, row)
    return row
  })
}

function own({ process, f, value, time }: Fields, _: number, rows: readonly Fields[]): string {
  const at = rows.find(({ since }) => since === time)?.['time']
  const seen =
    f === 'read'
      ? { type: 'outcome', outcome: { type: 'ok', value } }
      : { type: 'kind', kind: 'ok' }
  const operation = { type: f === 'read' ? 'get' : 'put', key: 'x', value }
  return JSON.stringify({
    client: process,
    operation,
    invokedAt: time,
    response: at === undefined ? null : { at, seen },
  })
}

const formats: Readonly<Record<string, typeof own>> = {
  edn,
  json,
  text,
  log,
  vectors: (row) => `[${text(row)}]`,
  'edn with :index': (row, index) => edn({ ...row, index }),
  'json with index': (row, index) => json({ ...row, index }),
  'our own format': (row, i, rows) => (row['type'] === 'invoke' ? own(row, i, rows) : ''),
}

it.each(Object.entries(formats))(
  'a correct history in %s that lost any lines is never accused without an assumption',
  async (_, print) => {
    const anyTurns = fc.array(fc.tuple(fc.nat(2), fc.boolean()), { minLength: 12, maxLength: 20 })
    let unexplained = 0
    await fc.assert(
      fc.property(anyTurns, fc.array(fc.nat(19)), fc.boolean(), (turns, lost, isWholeCall) => {
        const rows = correctRows(turns)
        const lines = rows.map(print)
        expect(resultOf(lines)).toMatch(/^(linearizable|empty)$/)
        const result = resultOf(
          lines.filter((_, i) => !lost.includes(isWholeCall ? Number(rows[i]?.['since'] ?? i) : i)),
        )
        if (result.startsWith('illegal')) expect(result).toContain('no-missing-lines')
        if (/^(illegal|unknown)/.test(result)) unexplained++
      }),
      { seed: 1, numRuns: 200 },
    )
    expect(unexplained).toBeGreaterThan(10)
  },
)

it('says if a pass depends on taking joined logs for a step of the clock', () => {
  const notesOf = (rows: Fields[]) =>
    explainHistory(
      readHistory(withField('time', [70, 80, 10, 20], rows).map(log).join('\n')),
    ).notes?.join()
  expect(notesOf(fresh)).toContain('assumes that the clock stepped back at line 3')
  expect(notesOf([...call(0, 'read', null), ...call(1, 'read', null)])).not.toContain('assumes')
})

it.each([
  ['status', 'illegal unread-is-harmless'],
  ['node', 'illegal'],
  ['account_id', 'illegal unread-is-harmless'],
  ['request-id', 'illegal'],
  ['latency-ms', 'illegal'],
])('a stale read beside the unread field %s is %s', (name, result) => {
  const rows = withField(name, [1, 500, 1, 200], withField('index', [0, 1, 2, 3], stale))
  expect(resultOf(rows.map(edn))).toBe(result)
})

it('assumes the first value if an earlier read may have seen it', () => {
  const [write, read] = [call(0, 'write', 3), call(1, 'read', 0)]
  const overlapping = [...write.slice(0, 1), ...read.slice(0, 1), ...write.slice(1)]
  const rows = [
    ...overlapping,
    { process: 2, type: 'invoke', f: 'write', value: 0 },
    ...read.slice(1),
    ...call(1, 'read', 3),
  ]
  expect(resultOf(withField('index', [...rows.keys()], rows).map(edn))).toBe('illegal first-value')
})

it('says that equal times in joined files may hide a wrong answer', () => {
  const rows = [...call(0, 'write', 1), ...call(0, 'read', null), ...call(1, 'read', null)]
  const { notes } = readHistory(withField('time', [5, 6, 6, 7, 4, 5], rows).map(json).join('\n'))
  expect(notes?.join()).toContain('even those of one process')
})

it('refuses a log whose processes write their lines late, if that decides', () => {
  const rows = [null, 1].flatMap((old) => [...call(0, 'read', old), ...call(1, 'write', 1)])
  expect(resultOf(withField('time', [3, 4, 1, 2, 7, 8, 5, 6], rows).map(log))).toContain(
    'written late',
  )
})

it('does not call a time under another name unread', () => {
  const rows = withField('time_ns', [1, 2], call(0, 'write', 1))
  expect(readHistory(rows.map(json).join('\n')).notes).toEqual([])
})

it.each([
  ['error', ['no-missing-lines', 'unread-is-harmless']],
  ['server', ['no-missing-lines']],
])('our own format with the unread field %s assumes %j', (field, assumes) => {
  const operation = { type: 'get', key: 'x' }
  const row = { client: 'A', operation, invokedAt: 1, response: null, [field]: 'S1' }
  expect(readHistory(JSON.stringify([row])).assumes).toEqual(assumes)
})
