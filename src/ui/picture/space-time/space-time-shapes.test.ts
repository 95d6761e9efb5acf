import { describe, expect, it } from 'vitest'

import type { Standing } from './space-time'
import type { Lit } from './space-time-cone'
import { chipWidth } from '../../parts/server/server-view'
import { placeLabels } from './space-time-labels'
import type { At, Bar, Layout, LineAt, PointAt } from './space-time-layout'
import { barBox, barEdges, conePaths, messagePaths } from './space-time-shapes'

function layoutOf(parts: Partial<Layout>): Layout {
  const empty = { lanes: [], points: [], lines: [], ticks: [], breaks: [] }
  return { isDown: false, begin: 50, end: 400, pitch: 20, gap: 60, ...empty, ...parts }
}

function laneAt(id: string, u: number, bars: readonly Partial<Bar>[] = []) {
  return { lane: { id, kind: 'server' }, u, bars } as Layout['lanes'][number]
}

function lineOf(
  type: LineAt['line']['fate']['type'],
  standing: Standing = 'plain',
  [from, to]: readonly [At, At] = [
    { t: 10, u: 20 },
    { t: 40, u: 60 },
  ],
): LineAt {
  const received = type === 'delivered' || type === 'late' ? 2 : null
  return { line: { fate: { type }, received }, from, to, standing } as LineAt
}

function pointOf(event: number, at: At, standing: Standing, more: object = {}): PointAt {
  const point = { event, events: [event] as readonly number[], lane: 'S1', label: null, ...more }
  return { point, ...at, standing } as PointAt
}

describe('messagePaths', () => {
  it.each([
    ['delivered', 'delivered', 'M37.6 56.8L31.2 52.9L35.6 49.5Z', ''],
    ['late', 'late', 'M37.6 56.8L31.2 52.9L35.6 49.5Z', ''],
    ['dropped', 'dropped', '', 'M37 57l6 6m0 -6l-6 6'],
    ['held', 'waiting', '', 'M40 60m-2 -4v8m4 0v-8'],
    ['onItsWay', 'waiting', '', 'M40 60m-3 0a3 3 0 1 0 6 0a3 3 0 1 0 -6 0'],
  ] as const)('draws the end of a message that is %s', (fate, stroke, heads, marks) => {
    expect(messagePaths(layoutOf({ lines: [lineOf(fate)] }))).toEqual([
      { stroke, tone: 'lit', d: 'M10 20L40 60', heads, marks },
    ])
  })

  it('swaps the axes if events go downwards', () => {
    expect(messagePaths(layoutOf({ isDown: true, lines: [lineOf('dropped')] }))).toMatchObject([
      { d: 'M20 10L60 40', marks: 'M57 37l6 6m0 -6l-6 6' },
    ])
  })

  it.each(['picked', 'proof', 'forbidden'] as const)('gives a %s message a larger head', (tone) => {
    expect(messagePaths(layoutOf({ lines: [lineOf('delivered', tone)] }))).toMatchObject([
      { tone, heads: 'M36.4 55.2L27.2 49.6L33.6 44.8Z' },
    ])
  })

  it('joins lines of one look, and draws the important ones last', () => {
    const standings = ['picked', 'past', 'far', 'future'] as const
    const lines = standings.map((standing) => lineOf('late', standing))
    expect(messagePaths(layoutOf({ lines }))).toMatchObject([
      { tone: 'far' },
      { tone: 'lit', d: 'M10 20L40 60M10 20L40 60' },
      { tone: 'picked' },
    ])
  })
})

it('draws a follower’s bar thin and a leader’s broad', () => {
  const follower = { t: 10, length: 30, role: 'follower' } as Bar
  const leader: Bar = { ...follower, role: 'leader' }
  expect(barBox({ isDown: false }, follower, 50)).toEqual({ x: 10, y: 48, width: 30, height: 4 })
  expect(barEdges({ isDown: false }, leader, 50)).toBe('M10 45h30m0 10h-30')
  expect(barEdges({ isDown: true }, leader, 50)).toBe('M45 10v30m10 0v-30')
})

it('shades the past and the future of an event on the lanes that they reach', () => {
  const lanes = [laneAt('S1', 20), laneAt('S2', 80), laneAt('S3', 140)]
  const points = [
    pointOf(1, { t: 100, u: 80 }, 'past', { lane: 'S2' }),
    pointOf(2, { t: 150, u: 140 }, 'far', { lane: 'S3' }),
    pointOf(3, { t: 200, u: 20 }, 'picked'),
    pointOf(4, { t: 300, u: 20 }, 'future'),
  ]
  expect(conePaths(layoutOf({ lanes, points }), { first: 3, last: 3 })).toEqual({
    past: [
      'M50 8L209 8L209 32L50 32Z',
      'M50 68L109 68L109 92L50 92Z',
      'M50 20L209 20L109 80L50 80Z',
    ].join(''),
    future: 'M400 8L191 8L191 32L400 32Z',
  })
})

describe('placeLabels', () => {
  const middle = { t: 200, u: 100 }
  const place = (parts: Partial<Layout>, lit: Lit | null = null) =>
    placeLabels(layoutOf(parts), { width: 400, height: 200 }, lit)
  /** The usual text is 37 pixels wide. */
  const labelled = (at: At, standing: Standing = 'plain', text = 'votes', event = 1) =>
    pointOf(event, at, standing, { label: { text, weight: 2 } })
  const cornersOf = (parts: Partial<Layout>) => place(parts).map(({ x, y }) => [x, y - 11.5])

  it.each([
    ['above its event', false, middle, [181.5, 76]],
    ['below at the top', false, { t: 200, u: 39 }, [181.5, 48]],
    ['to the right at the left edge', false, { t: 54, u: 40 }, [50, 16]],
    ['to the left at the right edge', false, { t: 396, u: 100 }, [363, 76]],
    ['beside its event if events go downwards', true, { t: 100, u: 100 }, [109, 92.5]],
    ['on the other side at the edge', true, { t: 100, u: 380 }, [334, 92.5]],
  ])('puts a label %s', (_, isDown, at, corner) => {
    const points = [labelled(at)]
    expect(cornersOf({ isDown, points })).toEqual([corner])
  })

  it('avoids other events, lanes and messages', () => {
    const [points, below] = [[labelled(middle)], [[181.5, 109]]]
    const other = pointOf(2, { t: 200, u: 80 }, 'plain')
    const through = lineOf('late', 'plain', [{ t: 200, u: 40 }, middle])
    const beside = lineOf('late', 'plain', [{ t: 100, u: 80 }, middle])
    expect(cornersOf({ points: [...points, other] })).toEqual(below)
    expect(cornersOf({ points, lanes: [laneAt('S2', 80)] })).toEqual(below)
    expect(cornersOf({ points, lines: [through] })).toEqual(below)
    expect(cornersOf({ points, lines: [beside] })).toEqual([[181.5, 76]])
  })

  it('covers a lane only with an emphasized label', () => {
    const lanes = [laneAt('S1', 80), laneAt('S2', 100), laneAt('S3', 120)]
    expect(cornersOf({ lanes, points: [labelled(middle)] })).toEqual([])
    expect(cornersOf({ lanes, points: [labelled(middle, 'picked')] })).toEqual([[181.5, 76]])
  })

  it('places the most important labels first, and cuts long ones unless they are proof', () => {
    const standings = ['far', 'plain', 'picked', 'proof', 'forbidden'] as const
    const text = 'abcdefghijklmnopqrs'
    const points = standings.map((standing, i) =>
      labelled({ t: 130 + 150 * (i % 2), u: 45 + 30 * i }, standing, text, i),
    )
    expect(place({ points }).map((label) => `${label.standing} ${label.text}`)).toEqual([
      `proof ${text}`,
      `forbidden ${text}`,
      'picked abcdefghijklmnopq…',
      'plain abcdefghijklmnopq…',
      'far abcdefghijklmnopq…',
    ])
  })

  it('labels the ends of a selected message, and a selected event with its number', () => {
    const points = [labelled(middle, 'picked'), pointOf(2, { t: 300, u: 100 }, 'picked')]
    const textsOf = (message: string | null) =>
      place({ points }, { first: 1, last: 2, message } as Lit).map(({ text }) => text)
    expect(textsOf('S1.1/1.0')).toEqual(['sent', 'arrives'])
    expect(textsOf(null)).toEqual(['votes', '2'])
  })

  it('marks a new term of a running server, unless a label names it', () => {
    const bars = [1, 2, 2, 3, 4].map((term, event): Partial<Bar> => {
      const role = term === 3 ? 'down' : 'follower'
      return { term, role, event, t: 100 + 50 * event } as Partial<Bar>
    })
    const label = { text: 'leads term 4', weight: 3, namesTerm: true }
    const points = [pointOf(4, { t: 300, u: 100 }, 'plain', { label })]
    expect(place({ points, lanes: [laneAt('S1', 100, bars)] })).toMatchObject([
      { text: 'leads term 4', term: null },
      { text: '2', term: 2, event: 1, width: chipWidth(2) },
    ])
  })
})
