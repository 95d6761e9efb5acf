import { expect, it } from 'vitest'

import type { TraceMessage } from '../../judge/trace-run/trace-run'
import { commandText } from '../../judge/trace-run/trace-words'
import { compactTagOf, traceTagOf, type TraceFlight } from './trace-flights'

const append = (entryCount: number, firstEntries: object[] = []) => ({
  type: 'AppendEntries',
  term: 3,
  entryCount,
  firstEntries,
})
const reply = (success: boolean) => ({ type: 'AppendEntriesResponse', success })
const entry = { term: 2, command: '{"key":"x","type":"write","value":7}' }

function tagOf(content: object, request: object | null = null, mark: TraceFlight['mark'] = null) {
  const message = { name: 'gossip', content, request: request && { content: request } }
  return traceTagOf({ message: message as TraceMessage, mark })
}

it.each([
  [{ type: 'RequestVote' }, { title: 'vote?', isYes: null }],
  [
    { type: 'RequestVoteResponse', voteGranted: false },
    { title: 'vote', isYes: false },
  ],
  [append(1, [entry]), { cells: [{ term: 2, text: 'x=7' }], more: 0 }],
  [append(40, [entry, entry, entry]), { cells: [{ term: 2, text: 'x=7' }], more: 39 }],
  [append(1, [{ term: 2, command: null }]), { cells: [{ term: 2, text: '?' }] }],
  [append(2), { title: '2 entries', cells: [] }],
  [reply(true), { isYes: true }],
  [{ type: 'other' }, { title: 'gossip' }],
])('%j is drawn with %j', (content, tag) => {
  expect(tagOf(content)).toMatchObject(tag)
})

it('a heartbeat and its yes are dots, unless they are marked', () => {
  expect([tagOf(append(0)), tagOf(reply(true), append(0))]).toEqual([null, null])
  expect(tagOf(reply(false), append(0))?.isYes).toBe(false)
  expect(tagOf(append(0), null, 'forbidden')?.title).toBe('heartbeat')
  expect(tagOf(reply(true), append(0), 'proof')?.isYes).toBe(true)
})

it.each([
  [{ ...append(2), prevLogIndex: 39 }, '#40–41'],
  [{ type: 'RequestVote' }, '?'],
  [{ type: 'RequestVoteResponse', voteGranted: true }, ''],
  [{ type: 'InstallSnapshot' }, '…'],
])('without room, %j has the title "%s"', (content, title) => {
  expect(compactTagOf({ message: { content } as TraceMessage, mark: null })?.title).toBe(title)
})

it.each([
  ['{"key":"x","type":"read"}', 'get x'],
  ['{"from":1,"key":0,"to":2,"type":"cas"}', 'cas'],
  ['{"body":{"key":0,"type":"write","value":3},"src":"c1"}', '0=3'],
  ['{"client":"c1","id":7,"type":"write","value":7}', 'x=7'],
  ['{"type":"write","value":7}', 'write'],
  ['{"key":"x","type":"write","value":9007199254740993}', 'write'],
])('the command %s is written as "%s"', (json, text) => {
  expect(commandText(json)).toBe(text)
})
