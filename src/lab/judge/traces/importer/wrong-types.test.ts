import { expect, it } from 'vitest'

import { replicated, type TraceBuilder } from '../testing/trace-builder'

const heartbeat = { type: 'Heartbeat', term: 1, leaderCommit: 0 }
const snapshot = { term: 1, lastIncludedIndex: 2, lastIncludedTerm: 1 }

/** Each case returns the line with the wrong value. */
it.each<[string, (t: TraceBuilder) => number]>([
  ['term="two"', (t) => t.grant(t.stand('a', 'c', 1), { term: 'two' })],
  ['term=true', (t) => t.accept(t.append('a', 'b', 1), { term: true })],
  ['term=1.5', (t) => t.reply(t.send('a', 'c', snapshot), { term: 1.5 })],
  ['matchIndex="two"', (t) => t.accept(t.append('a', 'b', 1), { matchIndex: 'two' })],
  ['leaderCommit=[…]', (t) => t.send('a', 'b', { ...heartbeat, leaderCommit: [2] })],
  ['lastIncludedTerm="one"', (t) => t.send('a', 'c', { ...snapshot, lastIncludedTerm: 'one' })],
  ['not a whole number', (t) => t.append('a', 'b', 1, [2, 1], [{ term: 1, index: 'three' }])],
  ['src is neither', (t) => t.send('a', 'c', {}, { src: ['a'] })],
  [
    'not a JSON object',
    (t) =>
      t.send('b', 'a', {}, { type: 'HeartbeatReply', re: t.send('a', 'b', heartbeat), body: 'ok' }),
  ],
])('a value of the wrong type is named with its line: %s', (text, write) => {
  const t = replicated()
  const line = write(t)
  const { result, problems } = t.verdict()
  expect(result).toBe('cannot be judged')
  expect(problems[0]).toContain(`Line ${line}:`)
  expect(problems[0]).toContain(text)
})

it('a time that can’t be read gets a remark', () => {
  const t = replicated()
  const line = t.add({ ev: 'boot', node: 'c', t: 'noon' })
  expect(
    t
      .verdict()
      .remarks.map(({ text }) => text)
      .join(),
  ).toContain(`Line ${line}: "t"`)
})

it.each(['complete', 'states', 'seq'])('refuses a start line whose %s is a word', (key) => {
  expect(() => replicated({ complete: true, [key]: 'yes' }).verdict()).toThrow(`"${key}" must be`)
})
