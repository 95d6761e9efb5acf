import { describe, expect, it } from 'vitest'

import { explainHistory } from '../explain-history'
import { checkLinearizability } from '../linearizability'
import { MaelstromHistory } from './maelstrom-history'

type Message = readonly [src: string, dest: string, body: unknown]

function historyOf(messages: readonly Message[]) {
  const collector = new MaelstromHistory((name) => name.startsWith('n'))
  for (const [i, [src, dest, body]] of messages.entries())
    collector.add({ src, dest, body }, i + 1, i + 1)
  return collector.history()
}

/** The verdict on calls that follow each other. */
function verdictOf(...calls: readonly (readonly [request: object, reply: object])[]) {
  const messages = calls.flatMap(([request, reply], id): Message[] => [
    ['c1', 'n1', { key: 0, msg_id: id, ...request }],
    ['n1', 'c1', { in_reply_to: id, ...reply }],
  ])
  return checkLinearizability(historyOf(messages)).type
}

const write = { type: 'write', key: 0, value: 1 }
const read = { type: 'read' }
const cas = (from: number) => ({ type: 'cas', from, to: 9 })
const error = (code: number) => ({ type: 'error', code })
const readOk = (value: unknown) => ({ type: 'read_ok', value })

it.each([1, 10, 11, 12, 14, 20, 21, 22, 30])('a write with error %i must not happen', (code) => {
  expect(verdictOf([write, error(code)], [read, readOk(1)])).toBe('illegal')
})

it.each([0, 13, 1000])('a write with error %i may happen later', (code) => {
  expect(verdictOf([write, error(code)], [read, error(20)], [read, readOk(1)])).toBe('linearizable')
})

it.each([
  [read, readOk(1), 'linearizable'],
  [read, readOk('1'), 'illegal'],
  [read, readOk(null), 'illegal'],
  [read, error(20), 'illegal'],
  [read, error(11), 'linearizable'],
  [cas(1), { type: 'cas_ok' }, 'linearizable'],
  [cas(2), { type: 'cas_ok' }, 'illegal'],
  [cas(1), error(22), 'illegal'],
  [cas(2), error(22), 'linearizable'],
  [cas(2), error(20), 'illegal'],
])('after writing 1, %j with %j is %s', (request, reply, verdict) => {
  expect(verdictOf([write, { type: 'write_ok' }], [request, reply])).toBe(verdict)
})

it('the order in a map does not matter', () => {
  const written = [{ ...write, value: { a: 1, b: 2 } }, { type: 'write_ok' }] as const
  expect(verdictOf(written, [read, readOk({ b: 2, a: 1 })])).toBe('linearizable')
})

it('a forwarded request counts once, any server may answer, and a late answer counts', () => {
  const { operations } = historyOf([
    ['c1', 'n1', { ...write, msg_id: 1 }],
    ['c1', 'n1', { ...write, msg_id: 2 }],
    ['n1', 'n2', { ...write, msg_id: 2 }],
    ['c1', 'n3', { ...write, msg_id: 2 }],
    ['n1', 'c1', { type: 'write_ok', in_reply_to: 1 }],
    ['n3', 'c1', { type: 'write_ok', in_reply_to: 2 }],
    ['n3', 'c1', null],
  ])
  expect(operations).toMatchObject([
    { invokedAt: 1, response: { at: 5 } },
    { invokedAt: 2, response: { at: 6 } },
  ])
})

it.each([
  [{ type: 'write', Key: 0, value: 1, msg_id: 1 }, { type: 'write_ok', in_reply_to: 1 }, 1],
  [{ type: 'write', key: 0, val: 1, msg_id: 1 }, { type: 'write_ok', in_reply_to: 1 }, 1],
  [{ type: 'put', key: 0, value: 1, msg_id: 1 }, { type: 'put_ok', in_reply_to: 1 }, 1],
  [write, { type: 'write_ok' }, 1],
  [{ ...write, msg_id: 1 }, { type: 'write_ok', inReplyTo: 1 }, 2],
  [{ ...write, msg_id: 1 }, { type: 'done', in_reply_to: 1 }, 2],
  [{ ...write, msg_id: 2 }, { type: 'write_ok', in_reply_to: 2 }, 3],
])('gives no verdict after %j and %j', (request, reply, line) => {
  const history = historyOf([
    ['c1', 'n1', request],
    ['n1', 'c1', reply],
    ['c1', 'n1', { ...read, key: 0, msg_id: 2 }],
    ['n1', 'c1', { ...readOk(1), in_reply_to: 2 }],
  ])
  expect(explainHistory(history)).toMatchObject({
    verdict: 'unknown',
    sentence: expect.stringContaining(`line ${line} has`),
  })
})

it.each([1, '1'])('a wrong answer to %j counts after its client has asked again', (id) => {
  const history = historyOf([
    ['c1', 'n1', { ...read, key: 0, msg_id: 1 }],
    ['c1', 'n1', { ...read, key: 0, msg_id: 2 }],
    ['n1', 'c1', { ...readOk(7), in_reply_to: id }],
  ])
  expect(checkLinearizability(history).type).toBe('illegal')
})

it.each([
  [1, 'linearizable'],
  [2, 'illegal'],
])('a write that went to two servers, is refused by %i and then read, is %s', (count, verdict) => {
  const servers = ['n1', 'n2']
  const history = historyOf([
    ...servers.map((server): Message => ['c1', server, { ...write, msg_id: 1 }]),
    ...servers
      .slice(0, count)
      .map((server): Message => [server, 'c1', { ...error(11), in_reply_to: 1 }]),
    ['c2', 'n1', { ...read, key: 0, msg_id: 1 }],
    ['n1', 'c2', { ...readOk(1), in_reply_to: 1 }],
  ])
  expect(checkLinearizability(history).type).toBe(verdict)
})

it.each([
  [write, [0, 11], [read, readOk(1)], 'linearizable'],
  [cas(5), [22, 11], [read, readOk(5)], 'illegal'],
  [read, [20], [read, readOk(5)], 'illegal'],
  [read, [20, 11], [read, readOk(5)], 'illegal'],
])(
  'after writing 5, %j sent twice with the errors %j and then %j is %s',
  (request, codes, [last, reply], verdict) => {
    const history = historyOf([
      ['c1', 'n1', { ...write, value: 5, msg_id: 1 }],
      ['n1', 'c1', { type: 'write_ok', in_reply_to: 1 }],
      ['c1', 'n1', { ...request, key: 0, msg_id: 2 }],
      ['c1', 'n2', { ...request, key: 0, msg_id: 2 }],
      ...codes.map((code, at): Message => [`n${at + 1}`, 'c1', { ...error(code), in_reply_to: 2 }]),
      ['c1', 'n1', { ...last, key: 0, msg_id: 3 }],
      ['n1', 'c1', { ...reply, in_reply_to: 3 }],
    ])
    expect(checkLinearizability(history).type).toBe(verdict)
  },
)

describe('after a timeout', () => {
  const swap: Message = ['c1', 'n1', { ...cas(1), key: 0, msg_id: 2 }]
  const swapped: Message = ['n1', 'c1', { type: 'cas_ok', in_reply_to: 2 }]
  const reads = (value: number, id = 1): Message[] => [
    ['c2', 'n1', { ...read, key: 0, msg_id: id }],
    ['n1', 'c2', { ...readOk(value), in_reply_to: id }],
  ]
  const verdictAfter = (...rest: Message[]) =>
    checkLinearizability(
      historyOf([
        ['c1', 'n1', { ...write, msg_id: 1 }],
        ['n1', 'c1', { type: 'write_ok', in_reply_to: 1 }],
        swap,
        ['n1', 'c1', { ...error(0), in_reply_to: 2 }],
        ...rest,
      ]),
    ).type

  it.each<Message>([swapped, ['n1', 'c1', { ...error(22), in_reply_to: 2 }]])(
    'a retry may get the first outcome, or a new one: %s to %s, %j',
    (...answer) => {
      expect(verdictAfter(...reads(9), swap, answer)).toBe('linearizable')
    },
  )

  it('a retry that finds no key is checked', () => {
    expect(verdictAfter(swap, ['n1', 'c1', { ...error(20), in_reply_to: 2 }])).toBe('illegal')
  })

  it('a refused retry is no second swap', () => {
    const writesAgain: Message[] = [
      ['c3', 'n1', { ...write, msg_id: 1 }],
      ['n1', 'c3', { type: 'write_ok', in_reply_to: 1 }],
    ]
    const refused: Message = ['n1', 'c1', { ...error(11), in_reply_to: 2 }]
    const rest = [...reads(9), ...writesAgain, ...reads(9, 2)]
    expect(verdictAfter(swap, ...rest)).toBe('linearizable')
    expect(verdictAfter(swap, refused, ...rest)).toBe('illegal')
  })

  it('a late success counts, also after a refused retry', () => {
    const refused: Message = ['n1', 'c1', { ...error(11), in_reply_to: 2 }]
    expect(verdictAfter(swapped, ...reads(1))).toBe('illegal')
    expect(verdictAfter(swap, refused, swapped, ...reads(1))).toBe('illegal')
  })
})

it.each([
  [1, 'linearizable'],
  [2, 'illegal'],
])('after a write, an absent key in the answer to read %i is %s', (id, verdict) => {
  const findsNothing = (msgId: number): Message[] => [
    ['c1', 'n1', { ...read, key: 0, msg_id: msgId }],
    ['n1', 'c1', { ...error(20), in_reply_to: msgId }],
  ]
  const history = historyOf([
    ...findsNothing(1),
    ['c2', 'n1', { ...write, msg_id: 1 }],
    ['n1', 'c2', { type: 'write_ok', in_reply_to: 1 }],
    ...findsNothing(id),
  ])
  expect(checkLinearizability(history).type).toBe(verdict)
})

it('a retry with a new answer is a call of its own time', () => {
  const history = historyOf([
    ['c1', 'n1', { ...read, key: 0, msg_id: 1 }],
    ['n1', 'c1', { ...error(20), in_reply_to: 1 }],
    ['c1', 'n1', { ...read, key: 0, msg_id: 1 }],
    ['n1', 'c1', { ...readOk(1), in_reply_to: 1 }],
  ])
  expect(history.operations.map(({ invokedAt }) => invokedAt)).toEqual([1, 3])
})

it('another request may take the id of one that timed out', () => {
  const history = historyOf([
    ['c1', 'n1', { ...write, msg_id: 1 }],
    ['n1', 'c1', { ...error(0), in_reply_to: 1 }],
    ['c1', 'n1', { ...read, key: 0, msg_id: 1 }],
    ['n1', 'c1', { ...readOk(1), in_reply_to: 1 }],
  ])
  expect(explainHistory(history).verdict).toBe('linearizable')
})

it('a request that is sent again after an error counts', () => {
  const { operations } = historyOf([
    ['c1', 'n1', { ...write, msg_id: 1 }],
    ['n1', 'c1', { ...error(11), in_reply_to: 1 }],
    ['c1', 'n2', { ...write, msg_id: 1 }],
    ['n2', 'c1', { type: 'write_ok', in_reply_to: 1 }],
  ])
  expect(operations).toMatchObject([{ invokedAt: 3, response: { at: 4 } }])
})

it.each([
  ['key-does-not-exist', 'illegal'],
  ['KEY_DOES_NOT_EXIST', 'illegal'],
  ['Timeout', 'linearizable'],
])('after a write, a read with the error %s is %s', (code, verdict) => {
  expect(verdictOf([write, { type: 'write_ok' }], [read, { type: 'error', code }])).toBe(verdict)
})

it.each([
  [null, 'linearizable'],
  [1, 'linearizable'],
  [7, 'illegal'],
])('a second answer of %s to a read, after a write of 1, is %s', (value, verdict) => {
  const history = historyOf([
    ['c1', 'n1', { ...read, key: 0, msg_id: 1 }],
    ['n1', 'c1', { ...readOk(null), in_reply_to: 1 }],
    ['c2', 'n1', { ...write, msg_id: 1 }],
    ['n1', 'c2', { type: 'write_ok', in_reply_to: 1 }],
    ['n2', 'c1', { ...readOk(value), in_reply_to: 1 }],
  ])
  expect(checkLinearizability(history).type).toBe(verdict)
})

it.each([
  [error(0), 'unknown'],
  [{ type: 'timeout', in_reply_to: 1 }, 'unknown'],
  [{ ...error(0), in_reply_to: 1 }, 'linearizable'],
])('a write that takes effect again when it is retried after %j is %s', (answer, verdict) => {
  const other = (id: number, request: object, reply: object): Message[] => [
    ['c2', 'n1', { ...request, key: 0, msg_id: id }],
    ['n1', 'c2', { ...reply, in_reply_to: id }],
  ]
  const history = historyOf([
    ['c1', 'n1', { ...write, msg_id: 1 }],
    ['n1', 'c1', answer],
    ...other(1, cas(1), { type: 'cas_ok' }),
    ['c1', 'n1', { ...write, msg_id: 1 }],
    ...other(2, read, readOk(1)),
  ])
  expect(explainHistory(history).verdict).toBe(verdict)
})

it('a write that is forwarded and refused twice must not happen', () => {
  const attempt: Message[] = [
    ['c1', 'n2', { ...write, msg_id: 1 }],
    ['n1', 'c1', { ...error(11), in_reply_to: 1 }],
  ]
  expect(historyOf([...attempt, ...attempt]).operations).toEqual([])
})

it.each([
  [1, null, 'unknown'],
  [1, 1, 'illegal'],
  [2, null, 'illegal'],
  [2, 1, 'linearizable'],
])(
  'after %i refused copies of a write and its success, a read of %s is %s',
  (copies, value, verdict) => {
    const attempt: Message[] = [
      ['c1', 'n1', { ...write, msg_id: 1 }],
      ['n1', 'c1', { ...error(11), in_reply_to: 1 }],
    ]
    const history = historyOf([
      ...Array.from({ length: copies }, () => attempt).flat(),
      ['n1', 'c1', { type: 'write_ok', in_reply_to: 1 }],
      ['c2', 'n1', { ...read, key: 0, msg_id: 1 }],
      ['n1', 'c2', { ...readOk(value), in_reply_to: 1 }],
    ])
    expect(explainHistory(history).verdict).toBe(verdict)
  },
)

it('names a request that counts as a retry, and an answer that is not checked', () => {
  const { notes } = historyOf([
    ['c1', 'n1', { ...write, msg_id: 1 }],
    ['n1', 'c1', { type: 'write_ok', in_reply_to: 1 }],
    ['c1', 'n1', { ...write, msg_id: 1 }],
    ['n1', 'c1', { ...readOk(9), in_reply_to: 7 }],
  ])
  expect(notes).toEqual([
    expect.stringMatching(/line 3.*a retry/),
    expect.stringMatching(/line 4.*not checked/),
  ])
})
