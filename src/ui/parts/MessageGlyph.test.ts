import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'

import type { Message } from '../../core/server/messages'
import { MessageGlyph, signOf } from './MessageGlyph'

const draw = (message: object) =>
  renderToStaticMarkup(createElement(MessageGlyph, { message: message as Message }))
const entries = (length: number) => ({ type: 'AppendEntries', entries: { length } })

it.each([
  [{ type: 'RequestVote' }, 'question', false],
  [{ type: 'RequestVoteResponse', voteGranted: true }, 'yes', true],
  [{ type: 'PreVoteResponse', voteGranted: false }, 'no', true],
  [{ type: 'AppendEntriesResponse', success: true }, 'yes', true],
  [{ type: 'AppendEntriesResponse', success: false }, 'no', true],
  [{ type: 'InstallSnapshot' }, 'snapshot', false],
  [{ type: 'TimeoutNow' }, 'order', false],
  [{ type: 'ReadIndexResponse', readIndex: null }, 'no', true],
  [{ type: 'ClientRequest' }, 'write', false],
  [{ type: 'ClientRead' }, 'question', false],
  [{ type: 'ClientResponse', outcome: { type: 'done' } }, 'yes', true],
  [{ type: 'ClientResponse', outcome: { type: 'notLeader' } }, 'no', true],
])('%j has the sign "%s", and is pale: %s', (message, sign, isPale) => {
  expect(signOf(message as Message)).toBe(sign)
  expect(draw(message)).toContain(`data-reply="${isPale}"`)
})

it.each([
  [0, /<circle/gu, 1],
  [3, /height="10"/gu, 3],
  [4, />4</gu, 1],
  [100, />99\+</gu, 1],
])('%i entries are drawn as %s, %i times', (length, mark, times) => {
  expect(draw(entries(length)).match(mark)).toHaveLength(times)
})

it.each([
  [null, 0],
  [1, 1],
  [8, 8],
  [9, 1],
])('a message of term %s has colour %i', (term, tint) => {
  expect(draw({ type: 'RequestVote', term })).toContain(`data-tint="${tint}"`)
})
