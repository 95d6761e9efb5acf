import { describe, expect, it } from 'vitest'

import { explainHistory } from '../explain-history'
import { readHistory } from './read-history'

const explain = (text: string, initial?: string) => explainHistory(readHistory(text, { initial }))
const done = (process: number | string, f: string, value: string) =>
  ['invoke', 'ok'].map((type) => `${process}\t:${type}\t:${f}\t${value}`)
const stale = [...done(0, 'write', '1'), ...done(0, 'write', '2'), ...done(1, 'read', '1')]
const map = (process: number, type: string, f: string, value: string, more = '') =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value} ${more}}\n`

const layouts: Readonly<Record<string, (logger: string, message: string) => string>> = {
  'before 2016': (logger, message) => `INFO  ${logger} - ${message}`,
  'of the file': (logger, message) =>
    `2024-03-05 10:00:00,001{GMT}\tINFO\t[jepsen worker 0] ${logger}: ${message}`,
  'of the console': (logger, message) =>
    `INFO [2017-03-30 15:28:17,423] jepsen worker 2 - ${logger} ${message}`,
  'with colours': (logger, message) => `[ci] \x1b[32mINFO\x1b[0m\t[main] ${logger}: ${message}`,
  'as JSON': (logger, message) => JSON.stringify({ message, logger_name: logger }),
}

describe.each(Object.entries(layouts))('a whole log in the layout %s', (_, log) => {
  const logOf = (rows: readonly string[]) =>
    [
      log(
        'jepsen.core',
        'Running test:\n{:name "toy",\n :generator [{:type :invoke, :f :read}\n 5\n]}',
      ),
      log('jepsen.util', ':nemesis\t:info\t:start\t[:isolated {"n1" #{"n2"}}]'),
      log('jepsen.print', '7\t:invoke\t:write\t9'),
      log(
        'jepsen.generator.interpreter',
        'Process 7 crashed\njava.io.IOException: at jepsen.toy \n\tat toy.clj:1\n10:00 INFO write ahead log',
      ),
      ...rows.map((row) => log('jepsen.util', row)),
      log('jepsen.core', 'Analyzing...'),
      log('jepsen.core', 'Linearizable prefix was:\n0\t:invoke\t:write\t1\n{:valid? false}'),
    ].join('\n')

  it('has the verdict of its operations', () => {
    expect(explain(logOf(stale))).toMatchObject({ verdict: 'illegal', contradiction: [2, 3] })
    expect(explain(logOf([...stale.slice(0, 4), ...done(1, 'read', '2')])).verdict).toBe(
      'linearizable',
    )
  })

  it('is refused with half an operation, or with two tests', () => {
    expect(() => explain(logOf([...stale.slice(0, 5), '1\t:ok\t:re']))).toThrow(
      'no whole operation',
    )
    expect(() => explain(`${logOf(stale)}\n${logOf(stale)}`)).toThrow('another test')
  })
})

describe('history.txt after an error', () => {
  const failed = [
    '0\t:invoke\t:write\t1',
    '0\t:info\t:write\t1\tclass jepsen.shop.Client is closed',
    'and jepsen.util too',
  ]

  it('keeps all operations, also of a process with a name', () => {
    const text = [...failed, ...done('c1', 'read', '1'), ...done('"c 2"', 'read', '7')].join('\n')
    expect(explain(text)).toMatchObject({
      sentence: expect.stringMatching(/^process c 2 read register=7 \(line 7\)/),
      notes: [expect.stringContaining('skipped: 1, from line 3')],
    })
  })

  it.each([
    'c1 invoke read nil',
    'c1\t:done\t:read\t7',
    '1\t:ok\t:re',
    map(1, 'invoke', 'read', 'nil'),
  ])('is refused with %j', (line) => {
    expect(() => explain([...failed, line].join('\n'))).toThrow(/^Line 4: /)
  })
})

it.each([
  '\\} :b \\" :c \\newline :d \\;',
  '#_ {:a "]"} #_ #_ 1 2 1/3',
  '[##Inf ##NaN 1.5M 0x1f -2e9 12345678901234567890N a/b]',
  '#{{"n1" #{"n2"}} #:a{:b 1} {[1] 2}}',
  '#object[java.lang.Object 0x5e "java.lang.Object@5e"]',
  '#error {\n :cause "a \\"b\\\\" ; }\n :trace [[a$b invoke "c.clj" 1]]}',
  '[#inst "2024-03-05" #uuid "1-2" #"[}\\d" #\'a/b #<Atom@1 2> ^:meta {}]',
])('skips the unused field %s', (form) => {
  const text =
    map(0, 'invoke', 'write', '1') +
    map(0, 'ok', 'write', '1', `:unused ${form}`) +
    map(1, 'invoke', 'read', 'nil')
  expect(explain(text + map(1, 'ok', 'read', '1')).verdict).toBe('linearizable')
  expect(explain(text + map(1, 'ok', 'read', 'nil')).verdict).toBe('illegal')
})

describe('times that go back', () => {
  const call = (process: number, f: string, value: string, from: unknown, to: unknown) => [
    map(process, 'invoke', f, value, `:time ${JSON.stringify(from)}`),
    map(process, 'ok', f, value, `:time ${JSON.stringify(to)}`),
  ]

  it.each([
    [[10, 20, 30, 40], 'illegal'],
    [[10, 20, 15, 40], 'linearizable'],
    [
      [
        '2024-02-29T23:59:58Z',
        '2024-02-29T23:59:59.5Z',
        '2024-03-01T01:00:00+01:00',
        '2024-03-01T00:00:01Z',
      ],
      'illegal',
    ],
  ])('order joined files: %j is %s', ([a, b, c, d], verdict) => {
    const [write, read] = [call(0, 'write', '1', a, b), call(1, 'read', 'nil', c, d)]
    expect(explain([...read, ...write].join('')).verdict).toBe(verdict)
    expect(explain([...write, ...read].join('')).verdict).toBe(verdict)
  })

  it('leave the order of the lines if a row is only a little late', () => {
    const [[a, b], [c, d]] = [call(0, 'write', '1', 11, 21), call(1, 'read', 'nil', 10, 20)]
    expect(explain([a, c, b, d].join(''))).toMatchObject({
      verdict: 'linearizable',
      notes: [expect.stringContaining('The order of the lines counts')],
    })
  })

  it('are refused in two runs that were joined', () => {
    const run = [...call(0, 'read', 'nil', 1, 2), ...call(0, 'write', '1', 3, 4)].join('')
    expect(() => explain(run + run)).toThrow(/^Line 5: Time goes back/)
    expect(() => explain((run + run).replaceAll(':time', ':index'))).toThrow(/^Line 5: The :index/)
  })
})

it.each([
  ['read', 'nil', ':result 1', 'has "result"'],
  ['cas', '[1 2]', ':success false', '"success" says otherwise'],
  ['write', '1', ':error :timeout', '"error" says otherwise'],
  ['write', '1', ':key 1', 'the first has none'],
])('refuses an ok %s of %s with %s', (f, value, more, problem) => {
  expect(() => explain(map(0, 'invoke', f, value) + map(0, 'ok', f, value, more))).toThrow(problem)
})

it('accuses a stale read from another node', () => {
  const rows = ['invoke', 'ok'].map((type) => map(0, type, 'write', '1', ':node "n1"'))
  rows.push(...['invoke', 'ok'].map((type) => map(1, type, 'read', 'nil', ':node "n2"')))
  expect(explain(rows.join('')).verdict).toBe('illegal')
})

it.each([
  ['0', '0'],
  ['"a"', 'a'],
  ['"0"', '"0"'],
  [':a', ':a'],
  ['nil', 'nil'],
])('a first read of %s needs the first value %s', (value, initial) => {
  const text = done(0, 'read', `[3 ${value}]`).join('\n')
  expect(explain(text, initial).verdict).toBe('linearizable')
  expect(explain(text, '5').sentence).toMatch(/The first value of key 3 was assumed to be 5\.$/)
})

it('names every wrong key', () => {
  const rows = [4, 5, 6].flatMap((key) => stale.map((row) => row.replace(/\d$/, `[${key} $&]`)))
  expect(explain(rows.join('\n'))).toMatchObject({
    sentence: expect.stringMatching(/^process 1 read key 4 = 1 .* keys 5 and 6\.$/),
    notes: [expect.stringContaining('key 5 = 1 (line 12)'), expect.stringContaining('key 6 = 1')],
  })
})

it.each(['__proto__', 'constructor', 'x\nLinearizable: yes'])(
  '%j is a name like any other',
  (name) => {
    const text = ['invoke', 'ok']
      .map((type) =>
        JSON.stringify({ process: name, type, f: 'get', key: name, value: name, [name]: 1 }),
      )
      .join('\n')
    const { verdict, sentence, notes } = explain(text)
    expect(verdict).toBe('illegal')
    expect([sentence, notes].join()).not.toContain('\n')
    expect(explain(text, name).verdict).toBe('linearizable')
  },
)

it('decides thousands of unanswered writes that are read one by one', () => {
  const values = Array.from({ length: 6000 }, (_, i) => i)
  const rows = [
    ...values.map((i) => `${i} :invoke :write ${i}`),
    ...values.flatMap((i) => done('r', 'read', `${i}`)),
  ]
  expect(explain(rows.join('\n')).verdict).toBe('linearizable')
  expect(explain([...rows, ...done('r', 'read', '0')].join('\n')).verdict).toBe('illegal')
})

it.each([
  `// saved by hand\n\n${map(0, 'invoke', 'read', 'nil')}${map(0, 'ok', 'read', '1')}`,
  ['# saved by hand', 'process\ttype\tf\tvalue', ...done(0, 'read', '1')].join('\n'),
])('skips a comment or header before the operations of %j', (text) => {
  expect(explain(text).sentence).toContain('read register=1 (line 4)')
})
