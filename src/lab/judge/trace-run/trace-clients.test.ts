import { describe, expect, it } from 'vitest'

import { explainHistory } from '../../../linearizability/explain-history'
import { replicated, TraceBuilder } from '../traces/testing/trace-builder'
import { readTrace } from './read-trace'
import { hasNoHistory } from './trace-result'

/** A refused write is read, in lines 10 to 17. The message of line `without` and its recv are left out. */
function explain(without = 0) {
  const t = replicated()
  t.send('c1', 'a', { type: 'write', msg_id: 1, key: 0, value: 7 })
  t.send('a', 'c1', { type: 'error', code: 11, in_reply_to: 1 })
  t.send('c1', 'a', { type: 'read', msg_id: 2, key: 0 })
  t.send('a', 'c1', { type: 'read_ok', value: 7, in_reply_to: 2 })
  for (const follower of ['b', 'c']) t.append('a', follower, 1)
  const lines = t.lines.filter(({ id }) => id !== without).map((line) => JSON.stringify(line))
  return explainClients(lines.join('\n'))
}

const explainClients = (text: string) => explainHistory(clientsOf(text))

function clientsOf(text: string) {
  const reading = readTrace(text)
  let next = reading.next()
  while (!next.done) next = reading.next()
  return next.value.clients
}

it('names the refused write that a client reads, and what that assumes', () => {
  expect(explain()).toMatchObject({
    sentence: expect.stringContaining('reported as failed (line 12)'),
    assumes: ['no-missing-lines', 'lines-in-order'],
  })
})

it('names a jump of the ids beside a wrong answer', () => {
  expect(explain(10)).toMatchObject({ verdict: 'illegal', hole: 'the ids jump at line 4' })
})

it.each([
  [{}, 'unknown'],
  [{ complete: true }, 'illegal'],
])('with %j, a strange value before a write_ok without its request is %s', (start, verdict) => {
  const t = readsStrangeValue(start)
  t.send('a', 'c2', { type: 'write_ok', in_reply_to: 1 })
  expect(explainClients(t.text()).verdict).toBe(verdict)
})

function readsStrangeValue(start = {}) {
  const t = replicated(start)
  t.send('c1', 'a', { type: 'read', msg_id: 1, key: 0 })
  t.send('a', 'c1', { type: 'read_ok', value: 7, in_reply_to: 1 })
  return t
}

it('a read_ok without its request excuses nothing', () => {
  const t = readsStrangeValue()
  t.send('a', 'c2', { type: 'read_ok', value: 7, in_reply_to: 1 })
  expect(explainClients(t.text()).verdict).toBe('illegal')
})

it('a wrong answer assumes the order if events are written in two places', () => {
  const applies = ['a', 'b'].map((node) => `{"ev":"apply","node":"${node}","index":1}\n`).join('')
  const text = readsStrangeValue({ complete: true }).text() + applies.replaceAll('"', "'") + applies
  expect(explainClients(text).assumes).toEqual(['lines-in-order'])
})

describe('a write that b refuses, and that is then read,', () => {
  const write = { type: 'write', msg_id: 1, key: 0, value: 7 }
  const refusal = { type: 'error', code: 11, in_reply_to: 1 }

  function explainWith(
    between: (t: TraceBuilder, request: number) => void,
    after?: (t: TraceBuilder) => void,
  ) {
    const t = replicated({ complete: true })
    between(t, t.send('c2', 'b', write))
    t.send('b', 'c2', refusal)
    t.send('c1', 'a', { type: 'read', msg_id: 1, key: 0 })
    t.send('a', 'c1', { type: 'read_ok', value: 7, in_reply_to: 1 })
    after?.(t)
    return explainClients(t.text())
  }

  it('may come from a copy at another server, however often b refuses', () => {
    const { verdict, notes } = explainWith((t) => {
      t.send('c2', 'a', write)
      t.send('b', 'c2', refusal)
    })
    expect(verdict).toBe('linearizable')
    expect(notes?.join()).toContain('has another copy')
  })

  it('may come from a second delivery', () => {
    expect(explainWith((t, id) => t.add({ ev: 'recv', id })).verdict).toBe('linearizable')
  })

  it('can’t come from a copy at a follower that passes nothing on', () => {
    const { verdict, sentence } = explainWith((t) => {
      t.send('c2', 'c', write)
      t.accept(t.append('a', 'c', 1))
    })
    expect(verdict).toBe('illegal')
    expect(sentence).toContain('reported as failed')
  })

  it.each([
    ['before', 'linearizable'],
    ['after', 'illegal'],
  ])('with a copy that a follower forwards %s the read, is %s', (when, verdict) => {
    const forward = (t: TraceBuilder) => t.send('c', 'a', { type: 'forward', request: write })
    const explained = explainWith(
      (t) => {
        t.send('c2', 'c', write)
        if (when === 'before') forward(t)
      },
      (t) => when === 'after' && forward(t),
    )
    expect(explained.verdict).toBe(verdict)
    expect(explained.sentence).toMatch(/^Linearizable|reported as failed/)
  })

  it('can’t come from a copy at a follower that only refuses another client', () => {
    const { verdict } = explainWith((t) => {
      t.send('c2', 'c', write)
      t.send('c3', 'c', { type: 'read', msg_id: 1, key: 0 })
      t.send('c', 'c3', refusal)
    })
    expect(verdict).toBe('illegal')
  })

  it('can’t come from a copy that is forwarded after the read, and then succeeds', () => {
    const { verdict } = explainWith(
      (t) => t.send('c2', 'c', write),
      (t) => {
        t.send('c', 'a', write)
        t.send('a', 'c2', { type: 'write_ok', in_reply_to: 1 })
      },
    )
    expect(verdict).toBe('illegal')
  })

  it('can’t come from a first copy that never reached b', () => {
    const { verdict } = explainWith((t, first) => {
      t.undelivered(first)
      t.send('c2', 'b', write)
    })
    expect(verdict).toBe('illegal')
  })

  it('can’t come from a copy that was lost', () => {
    expect(explainWith((t) => t.undelivered(t.send('c2', 'a', write))).verdict).toBe('illegal')
  })
})

it('an answer that can’t be read excuses no other answer', () => {
  const t = readsStrangeValue()
  t.send('c1', 'a', { type: 'read', msg_id: 2, key: 0 })
  t.send('a', 'c1', { type: 'write_ok', in_reply_to: 2 })
  expect(explainClients(t.text()).verdict).toBe('illegal')
})

it.each([
  [[1, 1], ['no-hidden-retries']],
  [[1, 2], []],
  [[undefined, undefined], []],
  [[null, null], []],
])(
  'beside equal writes with the serial numbers %j, a wrong answer assumes %j',
  (serials, assumes) => {
    const t = readsStrangeValue({ complete: true })
    for (const [id, seq] of serials.entries())
      t.send('c2', 'a', { type: 'write', msg_id: id, key: 0, value: 1, session: seq && { seq } })
    expect(explainClients(t.text()).assumes).toEqual(assumes)
  },
)

it.each([{}, { membersChange: true }])('checks a client that has a boot line, with %j', (start) => {
  const lines = readsStrangeValue(start)
    .text()
    .split('\n')
    .toSpliced(1, 0, '{"ev":"boot","node":"c1"}')
  expect(explainClients(lines.join('\n')).verdict).toBe('illegal')
})

it.each([true, false])('counts a request once if a proxy passes it on (boot line: %s)', (boots) => {
  const t = replicated()
  if (boots) t.add({ ev: 'boot', node: 'proxy' })
  t.send('c1', 'proxy', { type: 'write', msg_id: 1, key: 0, value: 7 })
  t.send('proxy', 'a', { type: 'write', msg_id: 1, key: 0, value: 7 })
  expect(explainClients(t.text()).operations).toHaveLength(1)
})

it('doesn’t pass over the only call if it is refused and then succeeds', () => {
  const t = replicated()
  t.send('c1', 'a', { type: 'write', msg_id: 1, key: 0, value: 7 })
  t.send('a', 'c1', { type: 'error', code: 11, in_reply_to: 1 })
  expect(hasNoHistory(clientsOf(t.text()))).toBe(true)
  t.send('a', 'c1', { type: 'write_ok', in_reply_to: 1 })
  expect(hasNoHistory(clientsOf(t.text()))).toBe(false)
  expect(explainClients(t.text()).verdict).toBe('unknown')
})

it.each(['a', 'b'])(
  'a refusal may be for the retry at %s, and the first copy was read',
  (server) => {
    const t = replicated({ complete: true })
    const write = { type: 'write', msg_id: 1, key: 0, value: 7 }
    t.send('c2', 'a', write)
    t.send('c1', 'a', { type: 'read', msg_id: 1, key: 0 })
    t.send('a', 'c1', { type: 'read_ok', value: 7, in_reply_to: 1 })
    t.send('c2', server, write)
    if (server === 'b') t.send('b', 'a', { type: 'forward', request: write })
    t.send('a', 'c2', { type: 'error', code: 11, in_reply_to: 1 })
    expect(explainClients(t.text()).verdict).toBe('linearizable')
  },
)

it('tells of a refusal that follows the success of a write', () => {
  const t = replicated()
  t.send('c1', 'a', { type: 'write', msg_id: 1, key: 0, value: 7 })
  t.send('a', 'c1', { type: 'write_ok', in_reply_to: 1 })
  t.send('a', 'c1', { type: 'error', code: 11, in_reply_to: 1 })
  expect(explainClients(t.text()).notes).toEqual([expect.stringContaining('after its success')])
})

it.each([
  [8, 'linearizable'],
  [7, 'illegal'],
])('a proxy that forwards 7, writes 8 itself and reads %d is %s', (value, verdict) => {
  const t = replicated()
  t.send('c1', 'proxy', { type: 'write', msg_id: 1, key: 0, value: 7 })
  t.send('proxy', 'a', { type: 'write', msg_id: 1, key: 0, value: 7 })
  t.send('a', 'proxy', { type: 'write_ok', in_reply_to: 1 })
  t.send('proxy', 'c1', { type: 'write_ok', in_reply_to: 1 })
  t.send('proxy', 'a', { type: 'write', msg_id: 2, key: 0, value: 8 })
  t.send('a', 'proxy', { type: 'write_ok', in_reply_to: 2 })
  t.send('proxy', 'a', { type: 'read', msg_id: 3, key: 0 })
  t.send('a', 'proxy', { type: 'read_ok', in_reply_to: 3, value })
  expect(explainClients(t.text())).toMatchObject({ verdict, operations: { length: 3 }, notes: [] })
})

it('checks the clients although no AppendEntries can be read', () => {
  const t = new TraceBuilder()
  t.elect('a', 'b', 1)
  t.send('a', 'b', { type: 'AppendEntries', term: 1, entries: ['x', 'y'] })
  t.elect('b', 'c', 2, [2, 1])
  t.send('c1', 'a', { type: 'read', msg_id: 1, key: 0 })
  t.send('a', 'c1', { type: 'read_ok', value: 7, in_reply_to: 1 })
  expect(explainClients(t.text()).verdict).toBe('illegal')
})

it('reads the type of a client’s message beside its body', () => {
  const t = replicated()
  t.send('c1', 'a', { msg_id: 1, key: 0 }, { type: 'read' })
  t.send('a', 'c1', { value: 7, in_reply_to: 1 }, { type: 'read_ok' })
  expect(explainClients(t.text()).verdict).toBe('illegal')
})

/** c1 sends a request, and a answers it. */
function call(t: TraceBuilder, id: number, request: object, answer: object) {
  t.send('c1', 'a', { msg_id: id, key: 0, ...request })
  t.send('a', 'c1', { in_reply_to: id, ...answer })
}

it('finds a swap that ran twice, whose client was told only that it failed', () => {
  const t = replicated()
  const swap = { type: 'cas', msg_id: 2, key: 0, from: 1, to: 2 }
  call(t, 1, { type: 'write', value: 1 }, { type: 'write_ok' })
  t.send('c1', 'a', swap)
  call(t, 2, swap, { type: 'error', code: 22 })
  call(t, 3, { type: 'read' }, { type: 'read_ok', value: 2 })
  expect(explainClients(t.text()).verdict).toBe('illegal')
})

it('lets a client use its ids again after its boot line', () => {
  const t = replicated()
  call(t, 1, { type: 'write', value: 1 }, { type: 'write_ok' })
  call(t, 2, { type: 'write', value: 2 }, { type: 'write_ok' })
  t.restart('c1')
  call(t, 1, { type: 'write', value: 1 }, { type: 'write_ok' })
  call(t, 2, { type: 'read' }, { type: 'read_ok', value: 1 })
  expect(explainClients(t.text()).verdict).toBe('linearizable')
})

const [swapped, mismatch] = [{ type: 'cas_ok' }, { type: 'error', code: 22 }]

it.each([
  [swapped, mismatch],
  [mismatch, swapped],
])('doesn’t pass a retried swap that is answered with %j and %j', (first, second) => {
  const t = replicated()
  const swap = { type: 'cas', msg_id: 2, key: 0, from: 1, to: 2 }
  t.send('c2', 'a', { type: 'write', msg_id: 1, key: 0, value: 1 })
  call(t, 2, swap, { type: 'error', code: 11 })
  t.send('c1', 'a', swap)
  call(t, 2, swap, first)
  t.send('a', 'c1', { ...second, in_reply_to: 2 })
  expect(explainClients(t.text()).sentence).toMatch(/^Not known: .* Either it ran twice, or/)
})

it('says that a request which comes again after a restart may be a retry', () => {
  const t = replicated()
  call(t, 1, { type: 'read' }, { type: 'error', code: 20 })
  call(t, 2, { type: 'write', value: 1 }, { type: 'write_ok' })
  t.restart('c1')
  call(t, 1, { type: 'read' }, { type: 'error', code: 20 })
  expect(explainClients(t.text()).notes?.join()).toContain('may be a retry or a new call')
})

it.each([swapped, mismatch])('lets a swap that comes again after a restart get %j', (answer) => {
  const t = replicated()
  call(t, 1, { type: 'write', value: 1 }, { type: 'write_ok' })
  call(t, 2, { type: 'cas', from: 1, to: 2 }, swapped)
  t.restart('c1')
  call(t, 2, { type: 'cas', from: 1, to: 2 }, answer)
  expect(explainClients(t.text()).verdict).toBe('linearizable')
})

it('frees an id at every restart, also after a timeout', () => {
  const t = replicated()
  call(t, 1, { type: 'write', value: 1 }, { type: 'error', code: 0 })
  for (const value of [2, 3]) {
    t.restart('c1')
    call(t, 1, { type: 'write', value }, { type: 'write_ok' })
  }
  expect(explainClients(t.text())).toMatchObject({
    verdict: 'linearizable',
    operations: { length: 3 },
  })
})

it('lets a proxy write what it has forwarded before, and says that this is unclear', () => {
  const t = replicated()
  for (const [id, value] of [7, 8, 7].entries()) {
    const write = { type: 'write', msg_id: id, key: 0, value }
    const isOwn = id === 2
    if (!isOwn) t.send('c2', 'proxy', write)
    t.send('proxy', 'a', write)
    t.send('a', 'proxy', { type: 'write_ok', in_reply_to: id })
    if (!isOwn) t.send('proxy', 'c2', { type: 'write_ok', in_reply_to: id })
  }
  call(t, 1, { type: 'read' }, { type: 'read_ok', value: 7 })
  expect(explainClients(t.text())).toMatchObject({
    verdict: 'linearizable',
    notes: [expect.stringContaining('a late forward or its own call')],
  })
})

describe('a swap from 1 to 2, whose value is read in the end,', () => {
  const swap = { type: 'cas', msg_id: 2, key: 0, from: 1, to: 2 }

  function explainWith(afterFirstCopy: (t: TraceBuilder) => void) {
    const t = replicated({ complete: true })
    call(t, 1, { type: 'write', value: 0 }, { type: 'write_ok' })
    t.send('c2', 'a', { type: 'write', msg_id: 1, key: 0, value: 1 })
    t.send('c1', 'a', swap)
    afterFirstCopy(t)
    call(t, 3, { type: 'read' }, { type: 'read_ok', value: 2 })
    return explainClients(t.text())
  }

  it('may have happened before a restart, although the same request fails after it', () => {
    const { verdict } = explainWith((t) => {
      call(t, 9, { type: 'read' }, { type: 'read_ok', value: 2 })
      t.restart('c1')
      call(t, 2, swap, mismatch)
    })
    expect(verdict).toBe('linearizable')
  })

  it('may have two results after a timeout', () => {
    const { verdict } = explainWith((t) => {
      t.send('a', 'c1', { type: 'error', code: 0, in_reply_to: 2 })
      call(t, 2, swap, mismatch)
      t.send('a', 'c1', { ...swapped, in_reply_to: 2 })
    })
    expect(verdict).toBe('linearizable')
  })

  it('may succeed as a new call, after the late result of an earlier copy', () => {
    const { verdict, notes } = explainWith((t) => {
      call(t, 2, swap, mismatch)
      call(t, 2, swap, mismatch)
      t.send('a', 'c1', { ...swapped, in_reply_to: 2 })
    })
    expect(verdict).toBe('linearizable')
    expect(notes?.join()).toContain('gets another result')
  })

  it('is otherwise judged by its first result, and the second is told', () => {
    const { verdict, notes } = explainWith((t) => {
      call(t, 2, swap, mismatch)
      t.send('a', 'c1', { ...swapped, in_reply_to: 2 })
    })
    expect(verdict).toBe('illegal')
    expect(notes?.join()).toContain('ran twice')
  })
})

it('doesn’t let a second delivery after a timeout take effect again', () => {
  const t = replicated()
  const id = t.send('c2', 'a', { type: 'write', msg_id: 1, key: 0, value: 7 })
  t.send('a', 'c2', { type: 'error', code: 0, in_reply_to: 1 })
  call(t, 1, { type: 'read' }, { type: 'read_ok', value: 7 })
  call(t, 2, { type: 'write', value: 8 }, { type: 'write_ok' })
  t.add({ ev: 'recv', id })
  call(t, 3, { type: 'read' }, { type: 'read_ok', value: 7 })
  expect(explainClients(t.text()).verdict).toBe('illegal')
})

it('doesn’t count a late answer twice if its request may have been retried under a new id', () => {
  const t = replicated()
  const swap = { type: 'cas', key: 0, from: 1, to: 2, seq: 2 }
  call(t, 1, { type: 'write', value: 1 }, { type: 'write_ok' })
  t.send('c1', 'a', { ...swap, msg_id: 2 })
  call(t, 3, swap, swapped)
  t.send('a', 'c1', { ...swapped, in_reply_to: 2 })
  expect(explainClients(t.text()).verdict).toBe('linearizable')
})

it('finds no history in another protocol that has the type write beside its body', () => {
  const t = replicated()
  const re = t.send('c1', 'a', { msg_id: 1, key: 0, value: 1 }, { type: 'write' })
  t.send('a', 'c1', { ok: true }, { type: 'write', re })
  expect(hasNoHistory(clientsOf(t.text()))).toBe(true)
})

it('says that it can’t place an answer if a restarted client uses an open id again', () => {
  const t = replicated()
  t.send('c1', 'a', { type: 'write', msg_id: 1, key: 0, value: 1 })
  t.restart('c1')
  call(t, 1, { type: 'write', value: 2 }, { type: 'write_ok' })
  call(t, 2, { type: 'read' }, { type: 'read_ok', value: 1 })
  call(t, 3, { type: 'read' }, { type: 'read_ok', value: 2 })
  expect(explainClients(t.text())).toMatchObject({
    verdict: 'linearizable',
    notes: [expect.stringContaining('answers to that id are not checked')],
  })
})

it('doesn’t take the refusal of a second delivery for that of a retry', () => {
  const t = replicated()
  const write = { type: 'write', msg_id: 1, key: 0, value: 7 }
  const id = t.send('c2', 'a', write)
  t.send('a', 'c2', { type: 'error', code: 0, in_reply_to: 1 })
  call(t, 1, { type: 'cas', from: 7, to: 8 }, swapped)
  t.send('c2', 'b', write)
  t.add({ ev: 'recv', id })
  t.send('a', 'c2', { type: 'error', code: 11, in_reply_to: 1 })
  t.send('b', 'a', write)
  call(t, 2, { type: 'read' }, { type: 'read_ok', value: 7 })
  expect(explainClients(t.text()).verdict).toBe('linearizable')
})

it('counts a proxy’s forward once although its in_reply_to is null', () => {
  const t = replicated()
  const write = { type: 'write', msg_id: 1, key: 0, value: 7 }
  t.send('c1', 'proxy', write)
  t.send('proxy', 'a', { ...write, in_reply_to: null })
  expect(explainClients(t.text()).operations).toHaveLength(1)
})

it('checks the late answer to the first of two equal reads', () => {
  const t = replicated()
  for (const id of [1, 2]) t.send('c1', 'a', { type: 'read', msg_id: id, key: 0, mode: 'strong' })
  t.send('a', 'c1', { type: 'read_ok', value: 99, in_reply_to: 1 })
  expect(explainClients(t.text()).verdict).toBe('illegal')
})

it.each(['a', 'b'])('checks an answer of %s that names a request to a with re', (server) => {
  const t = replicated()
  const re = t.send('c1', 'a', { msg_id: 1, key: 0 }, { type: 'read' })
  t.send(server, 'c1', { value: 99 }, { type: 'read_ok', re })
  expect(explainClients(t.text()).verdict).toBe('illegal')
})

it.each([
  [
    { type: 'write', value: 7, key: 1, table: 'u' },
    { type: 'write_ok' },
    'not read: table.',
    ['unread-is-harmless'],
  ],
  [
    { type: 'write', value: 7, key: 1 },
    { type: 'write_ok', success: false },
    'not read: success.',
    ['unread-is-harmless'],
  ],
  [
    { type: 'write', value: 7, key: 1 },
    { type: 'write_ok', value: false },
    'not read: value.',
    ['unread-is-harmless'],
  ],
  [
    { type: 'read' },
    { type: 'read_ok', value: 7, stale: true, ok: true, latency_ms: 3 },
    'not read: stale.',
    ['unread-is-harmless'],
  ],
  [{ key: undefined, payload: 'put 0 7' }, {}, 'requests other than', ['unread-is-harmless']],
  [{ type: 'read' }, { type: 'error', error_code: 20 }, 'errors without one of', []],
  [{ type: 'read' }, { type: 'error', code: 404 }, 'errors without one of', []],
])('says what it hasn’t read of %j and %j', (request, answer, note, assumes) => {
  const t = readsStrangeValue({ complete: true })
  call(t, 2, request, answer)
  expect(explainClients(t.text())).toMatchObject({
    verdict: 'illegal',
    assumes,
    notes: [expect.stringContaining(note)],
  })
})

it('says that the store was taken to be empty if a value is read before any write', () => {
  expect(explainClients(readsStrangeValue().text()).sentence).toContain('assumed to be nil')
})

it.each([
  [{ type: 'read', key: 0 }, {}],
  [{ key: 0, msg_id: 1 }, { type: 'read' }],
])('says that a second run’s request %j with %j beside it is not read', (body, beside) => {
  const [first, second] = [replicated(), replicated()]
  call(first, 1, { type: 'read' }, { type: 'error', code: 20 })
  second.send('c1', 'a', body, beside)
  expect(explainClients(first.text() + second.text()).notes?.join()).toContain('Not read: requests')
})

it('says that a server’s own write is not read', () => {
  const t = replicated({ complete: true })
  t.send('a', 'a', { type: 'write', msg_id: 1, key: 0, value: 7 })
  call(t, 1, { type: 'read' }, { type: 'read_ok', value: 7 })
  expect(explainClients(t.text())).toMatchObject({
    assumes: ['unread-is-harmless'],
    notes: [expect.stringContaining('own call')],
  })
})

it.each([
  [{ consistency: 'stale' }, ['unread-is-harmless']],
  [{ latency_ms: 3 }, []],
  [{ level: 'info' }, []],
])('with %j beside a client’s body, a finding assumes %j', (beside, assumes) => {
  const t = replicated({ complete: true })
  t.send('c1', 'a', { type: 'read', msg_id: 1, key: 0 }, beside)
  t.send('a', 'c1', { type: 'read_ok', value: 7, in_reply_to: 1 })
  t.send('a', 'b', { type: 'Heartbeat', term: 1 }, { level: 'debug' })
  expect(explainClients(t.text()).assumes).toEqual(assumes)
})

it('does not take forwards behind a proxy for the servers’ own calls', () => {
  const t = readsStrangeValue({ complete: true })
  const write = { type: 'write', msg_id: 1, key: 1, value: 7 }
  t.send('c2', 'proxy', write)
  t.send('proxy', 'c', write)
  t.send('c', 'b', write)
  t.send('b', 'a', write)
  expect(explainClients(t.text())).toMatchObject({ verdict: 'illegal', assumes: [] })
})

it('counts two refused copies as one write', () => {
  const t = replicated()
  for (const server of ['a', 'b'])
    t.send('c2', server, { type: 'write', msg_id: 1, key: 0, value: 7 })
  for (const server of ['a', 'b']) t.send(server, 'c2', { type: 'error', code: 11, in_reply_to: 1 })
  call(t, 1, { type: 'read' }, { type: 'read_ok', value: 7 })
  expect(explainClients(t.text()).sentence).toContain('the only write of 7')
})
