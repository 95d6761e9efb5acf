import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'

import type { Message } from '../../core/server/messages'
import { MessageGlyph, reachOf } from './MessageGlyph'

/** What tells shapes apart, by a piece of its markup. */
const features = {
  square: 'width="16"',
  bar: 'width="30"',
  circle: '<circle',
  stack: 'M-9.5-7.5h19v15',
  triangle: 'M0-9 9.5 7.5',
  hexagon: 'M-5-8.5h10',
  diamond: /M0-(\d+) \1 0 0 \1/u,
  dotted: 'stroke-dasharray',
  outline: 'outline',
  check: /m-[34] \.5/u,
  cross: /M-[23]\.5-[23]\.5l/u,
  question: 'M-2.2-2a',
}

const draw = (message: object) =>
  renderToStaticMarkup(createElement(MessageGlyph, { message: message as Message }))
const entries = (length: number) => ({ type: 'AppendEntries', entries: { length } })

it.each([
  [{ type: 'RequestVote' }, 'square', 8],
  [{ type: 'PreVote' }, 'square dotted', 8],
  [{ type: 'RequestVoteResponse', voteGranted: true }, 'square outline check', 8],
  [{ type: 'PreVoteResponse', voteGranted: false }, 'square dotted outline cross', 8],
  [entries(0), 'circle', 8],
  [entries(1), 'bar', 15],
  [{ type: 'AppendEntriesResponse', success: true }, 'bar outline check', 15],
  [{ type: 'AppendEntriesResponse', success: false }, 'bar outline cross', 15],
  [{ type: 'InstallSnapshot' }, 'stack', 11],
  [{ type: 'InstallSnapshotResponse', matchIndex: null }, 'stack outline', 11],
  [{ type: 'InstallSnapshotResponse', matchIndex: 4 }, 'stack outline check', 11],
  [{ type: 'TimeoutNow' }, 'triangle', 8],
  [{ type: 'ReadIndex' }, 'hexagon question', 8],
  [{ type: 'ReadIndexResponse', readIndex: null }, 'hexagon outline cross', 8],
  [{ type: 'ClientRequest' }, 'diamond', 8],
  [{ type: 'ClientRead' }, 'diamond question', 8],
  [{ type: 'ClientResponse', outcome: { type: 'done' } }, 'diamond outline check', 8],
  [{ type: 'ClientResponse', outcome: { type: 'notLeader' } }, 'diamond outline cross', 8],
])('%j is drawn as %s, and reaches %i pixels', (message, shape, reach) => {
  const markup = draw(message)
  const found = Object.entries(features).filter(([, piece]) => markup.match(piece) !== null)
  expect(found.map(([name]) => name).join(' ')).toBe(shape)
  expect(reachOf(message as Message)).toBe(reach)
})

it.each([
  [2, 'd="M-2.7-3.5v7M2.7-3.5v7"'],
  [5, 'd="M-10.8-3.5v7M-5.4-3.5v7M0-3.5v7M5.4-3.5v7M10.8-3.5v7"'],
  [6, '>6<'],
  [999, '>999<'],
  [1000, '>999+<'],
])('%i entries are marked by %s', (length, mark) => {
  expect(draw(entries(length))).toContain(mark)
})

it.each([
  [null, 0],
  [1, 1],
  [8, 8],
  [9, 1],
])('a message of term %s has colour %i', (term, tint) => {
  expect(draw({ type: 'RequestVote', term })).toContain(`data-tint="${tint}"`)
})
