import { describe, expect, it } from 'vitest'

import type { Operation } from '../../../core/kv/operation'
import type { Observation } from '../../../linearizability/history'
import type { Shape } from '../../parts/files/svg-file'
import type { Bar, Chart } from './history-chart'
import { drawHistory, legendOf } from './history-drawing'

const put: Operation = { type: 'put', key: 'x', value: '1' }
const get: Operation = { type: 'get', key: 'x' }
const ok = (value: string | null): Observation => ({
  type: 'outcome',
  outcome: { type: 'ok', value },
})

function barOf(start: number, end: number, operation = put, seen = ok(null), client = 'A'): Bar {
  const response = end === Infinity ? null : { at: end, seen }
  const source = { client, operation, invokedAt: start, response }
  return { index: start, source, isContradicting: false, start, end, point: null }
}

function chartWith(parts: Partial<Chart>): Chart {
  const positions = Array.from({ length: 30 }, (_, i) => i)
  return { positions, bars: [], bands: [], focus: 0, isRegister: false, ...parts }
}

function flatten(node: Shape | string): readonly Shape[] {
  return typeof node === 'string' ? [] : [node, ...node.children.flatMap(flatten)]
}

/** Draws the columns 10 to 19. The lanes reach from 55.8 to 1091.8, and column 10 + n is at 105.8 + 100 n. */
function draw(parts: Partial<Chart>, more: { cursor?: number; width?: number } = {}) {
  const viewport = { width: 1093.8, from: 10, columns: 10, ...more }
  const { shapes, height } = drawHistory(chartWith(parts), viewport)
  const all = shapes.flatMap(flatten)
  return {
    height,
    texts: (tag = 'text') => all.filter((one) => one.tag === tag).map((one) => one.children[0]),
    values: (tag: string, name: string) =>
      all
        .flatMap((one) => (one.tag === tag ? (one.attributes[name] ?? []) : []))
        .map((value) => (typeof value === 'number' ? Math.round(value * 10) / 10 : value)),
  }
}

describe('the bars of a history', () => {
  it('are drawn if they reach into the viewport, and end at its edges', () => {
    const { values } = draw({ bars: [barOf(0, 9), barOf(1, 10), barOf(19, 25), barOf(20, 26)] })
    expect(values('g', 'data-operation')).toEqual([1, 19])
    expect(values('rect', 'x')).toEqual([55.8, 55.8, 1005.8, 1005.8])
    expect(values('rect', 'width')).toEqual([50, 50, 86, 86])
  })

  it('have a lane for each client, and share a row unless they overlap', () => {
    const other = barOf(10, 11, get, ok('1'), 'B')
    const drawn = draw({ bars: [other, barOf(12, 13), barOf(14, 16), barOf(15, 17)] })
    expect(drawn.texts()).toEqual(['A', 'x=1', 'x=1', 'x=1', 'B', 'get x → 1'])
    expect(drawn.values('g', 'transform')).toEqual([0, 33, 69].map((y) => `translate(0 ${y})`))
    expect(drawn.values('path', 'd')).toEqual(['M0 68.5H1093.8', 'M0 104.5H1093.8'])
    expect(drawn.height).toBe(105)
  })

  it('are red if they contradict each other, and dashed without an answer', () => {
    const bars = [barOf(10, 11), { ...barOf(12, 13), isContradicting: true }, barOf(14, Infinity)]
    const { values } = draw({ bars })
    expect(values('rect', 'fill')).toEqual(['var(--link)', 'var(--bad)'])
    expect(values('rect', 'stroke')).toEqual(['var(--border)', 'var(--bad)'])
    expect(values('text', 'fontWeight')).toEqual([400, 600, 400])
    expect(values('path', 'strokeDasharray')).toEqual(['6 4'])
    expect(legendOf(chartWith({ bars }))).toContain('No order explains the red ones.')
    expect(legendOf(chartWith({}))).toContain('Dots show one legal order.')
  })

  it('have a dot only where it lies in the viewport', () => {
    const bars = [5, 12.5, 20, null].map((point) => ({ ...barOf(0, 25), point }))
    expect(draw({ bars }).values('circle', 'cx')).toEqual([355.8])
  })

  it('include only the latest four open calls from before the viewport', () => {
    const bars = [1, 2, 3, 4, 5, 6, 10].map((start) => barOf(start, Infinity))
    const { values, texts, height } = draw({ bars: [barOf(0, 12), ...bars] })
    expect(values('g', 'data-operation')).toEqual([0, 3, 4, 5, 6, 10])
    expect(texts().at(-1)).toBe('Not drawn: 2 more open calls')
    expect(height).toBe(6 * 33 + 3 + 22)
  })

  it.each<[string, Operation, Observation]>([
    ['A: read → 7', get, ok('7')],
    ['A: read → "a b"', get, ok('"a b"')],
    ['A: read', get, { type: 'kind', kind: 'ok' }],
    ['A: put 1', put, ok('7')],
    ['A: delete', { type: 'delete', key: 'x' }, ok('7')],
    ['A: cas 1→2', { type: 'cas', key: 'x', expected: '1', value: '2' }, ok('2')],
    ['A: cas absent→2', { type: 'cas', key: 'x', expected: null, value: '2' }, ok('2')],
  ])('of a register have the title "%s"', (title, operation, seen) => {
    const bars = [barOf(10, 11, operation, seen)]
    expect(draw({ bars, isRegister: true }).texts('title')).toEqual([title])
  })

  it.each<[string, Operation, Observation]>([
    ['A: x=2 if absent', { type: 'cas', key: 'x', expected: null, value: '2' }, ok('2')],
    ['A: append 2 to x → 12', { type: 'append', key: 'x', value: '2' }, ok('12')],
    [
      'A: append “b c” to “my x” → “a b c”',
      { type: 'append', key: 'my x', value: 'b c' },
      ok('a b c'),
    ],
    ['A: get x → “”', get, ok('')],
    ['A: get x → absent', get, { type: 'outcome', outcome: { type: 'ok', value: null } }],
  ])('have the plain title "%s"', (title, operation, seen) => {
    expect(draw({ bars: [barOf(10, 11, operation, seen)] }).texts('title')).toEqual([title])
  })

  it.each([
    [600, 'get x → 199'],
    [350, 'x→199'],
    [280, 'x→…'],
    [200, ''],
  ])('at a width of %i have the label "%s" before the next bar', (width, label) => {
    const bars = [barOf(10, 11, get, ok('199')), barOf(12, 13)]
    expect(draw({ bars }, { width }).texts()[1]).toBe(label)
  })
})

it.each([
  [8, false],
  [9, true],
  [19, true],
  [20, false],
])('a cursor after column %i is drawn: %s', (cursor, isDrawn) => {
  expect(draw({}, { cursor }).values('path', 'stroke')).toEqual(isDrawn ? ['var(--focus)'] : [])
})

it('draws leaders in the colours of their terms, and faults below them', () => {
  const bands = [
    { label: 'S1, term 8', term: 8, start: 10, end: 12 },
    { label: 'S2, term 9', term: 9, start: 12, end: 13 },
    { label: 'S1 down', term: null, start: 11, end: 14 },
    { label: 'frozen', term: null, start: 13, end: 13 },
  ]
  const { texts, values, height } = draw({ bands })
  expect(texts()).toEqual(['Leader', 'S1, term 8', 'S2, term 9', 'Faults', 'S1 down', 'frozen'])
  expect(values('rect', 'fill')).toEqual(['var(--t8)', 'var(--t1)', 'var(--warn)', 'var(--warn)'])
  expect(values('rect', 'fillOpacity')).toEqual([0.2, 1])
  expect(values('rect', 'width')).toEqual([199, 99, 299, 2])
  expect(values('text', 'fill').slice(2, 5)).toEqual([
    'var(--on-strong)',
    'var(--muted)',
    'var(--text)',
  ])
  expect(height).toBe(3 * 21 + 2 * 3)
  expect(draw({ bands }, { width: 400 }).texts()[2]).toBe('S2')
})

it('says in words that a value was no number', () => {
  const seen: Observation = { type: 'outcome', outcome: { type: 'notANumber', actual: 'a' } }
  const bars = [barOf(11, 15, { type: 'increment', key: 'x', by: 1 }, seen)]
  expect(draw({ bars }).texts()).toContain('x+=1 → no number')
})
