import { createElement, type ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { describe, expect, it, onTestFinished } from 'vitest'

import { logAfter, logIndex, term, type ServerId } from '../../../core/raft/index'
import { s1, s2, s3, s4, s5 } from '../../../core/world/testing/sample-log'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { usualSpec } from '../../parts/picture-context'
import type { Column } from './log-columns'
import { disksOf, logsView, rowView } from './log-view'
import { LogAxis, LogCopies, LogRow, LogStored, type Columns } from './LogRow'

const world = sampleWorld()
const view = logsView(world)

function columnsOf(...places: readonly (number | 'gap' | 'more')[]): readonly Column[] {
  return places.map((place) =>
    typeof place === 'number'
      ? { type: 'entries', index: place, width: 20, showsCommands: place !== 8 }
      : { type: place, width: 20 },
  )
}

const shared: Columns = {
  view,
  disks: disksOf(world),
  columns: columnsOf(8, 9, 10, 11, 12),
  valuesLength: 0,
  hasVoters: false,
  notes: { title: 'voters', linesOf: () => [] },
  spec: usualSpec,
  slots: Object.values(world.servers),
  copies: null,
}

/** Draws a part of a table. These parts read no store, so they are complete when this returns. */
function draw(part: ReactNode) {
  const table = document.createElement('table')
  const root = createRoot(table)
  onTestFinished(() => root.unmount())
  flushSync(() => root.render(part))
  const all = (selector: string) => [...table.querySelectorAll(selector)]
  return {
    texts: (selector: string) => all(selector).map((each) => each.textContent),
    values: (name: string, selector = `[${name}]`) =>
      all(selector).map((each) => each.getAttribute(name)),
  }
}

function drawRow(id: ServerId, more: Partial<Parameters<typeof LogRow>[0]> = {}) {
  const own = { row: rowView(world, id), slot: world.servers[id], retries: new Map(), selected: [] }
  return draw(createElement('tbody', null, createElement(LogRow, { ...shared, ...own, ...more })))
}

describe('a server’s row', () => {
  it('has a cell for each index, and a commit bar that ends at its commit index', () => {
    const { texts, values } = drawRow(s2, { selected: [10] })
    expect(texts('td')).toEqual(['2', '3no-op', '3x=5', '3z=3', ''])
    expect(values('data-seal')).toEqual(['known', 'last', 'unknown', 'none', 'none'])
    expect(values('aria-rowindex')).toEqual(['3'])
    expect(values('aria-colindex')).toEqual(['9', '10', '11', '12', '13'])
    expect(values('data-column', '[aria-selected=true]')).toEqual(['10'])
    expect(values('data-column', 'td[title][data-state][data-entry]')).toEqual([
      '8',
      '9',
      '10',
      '11',
    ])
    expect(values('data-quiet')).toEqual(['true', 'false', 'false'])
  })

  it('says of each entry what is known about it', () => {
    const columns = columnsOf(9, 12)
    expect(drawRow(s3, { columns }).values('aria-label', 'td')).toEqual([
      'S3, index 9, term 3, no-op, committed, S3 does not know yet',
      'S3, index 12, no entry',
    ])
    expect(drawRow(s5, { columns }).values('aria-label', 'td')[0]).toMatch(
      /^S5, index 9, term 2, .*, not committed, differs from the leader$/u,
    )
  })

  it.each([
    [s1, {}, 'S1commit 10', 'commit 10'],
    [s1, { lastApplied: logIndex(7) }, 'S1commit 10', 'applied 7 of 10'],
    [s1, { status: 'frozen' }, 'S1frozen', 'frozen'],
    [s4, {}, 'S4on disk', 'on disk'],
  ] as const)('of %s with %j is headed "%s"', (id, fields, text, title) => {
    const { texts, values } = drawRow(id, { row: { ...rowView(world, id), ...fields } })
    expect([texts('th'), values('title', 'button')]).toEqual([[text], [title]])
  })

  it.each([
    [
      [2, 'gap', 7, 'more'],
      ['1x=1', '···', '2x=4', '+2 →'],
    ],
    [
      [9, 'gap', 11, 'more'],
      ['3no-op', '', '← 9 entries', ''],
    ],
    [
      [10, 11],
      ['← 9 entries', ''],
    ],
  ] as const)('with the columns %j, says where its log goes on', (places, texts) => {
    expect(drawRow(s3, { columns: columnsOf(...places) }).texts('td')).toEqual(texts)
  })

  it.each([
    [0, 9, ['matchIndex: S1 does not know yet which entries S2 has'], 9],
    [10, 12, ['matchIndex: S1 knows that S2 has all entries up to 10'], 12],
  ])('marks the matchIndex %i and the nextIndex %i', (match, next, titles, sent) => {
    const row = { ...rowView(world, s2), matchIndex: logIndex(match), nextIndex: logIndex(next) }
    expect(drawRow(s2, { row, view: { ...view, marked: s1 } }).values('title', 'i')).toEqual([
      ...titles,
      `nextIndex: the next entry that S1 sends to S2 is ${sent}`,
    ])
  })

  it('shows a term only at the end of its snapshot', () => {
    const log = logAfter(logIndex(9), term(3), [])
    const snapshot = { log, snapshotIndex: logIndex(9), snapshotTerm: term(3) }
    const { texts, values } = drawRow(s1, { row: { ...rowView(world, s1), ...snapshot } })
    expect(values('data-end')).toEqual(['false', 'true'])
    expect(texts('td')).toEqual(['', '3', '', '', ''])
  })

  it('on a slide, marks its counted copy, and can show nothing but commands', () => {
    const copies = { server: s1, index: 10, term: 3, text: '', isMajority: true }
    const spec = { ...usualSpec, onlyCommands: true }
    const onSlide = { view: { ...view, isLocal: true }, copies, spec }
    const { texts, values } = drawRow(s2, onSlide)
    expect(texts('th, td')).toEqual(['S2term 4', '', '', 'x=5', 'z=3', ''])
    expect(values('data-column', '[data-counted=true]')).toEqual(['10'])
    expect(drawRow(s5, onSlide).texts('[data-counted=true]')).toEqual([])
  })
})

it('the axis marks the conflict, and writes only every fifth index if they don’t all fit', () => {
  const axis = (more: Partial<Columns>) =>
    draw(createElement(LogAxis, { ...shared, conflict: 9, ...more }))
  expect(axis({}).texts('[data-conflict=true]')).toEqual(['9'])
  expect(axis({}).values('aria-colindex')).toEqual(['1', '9', '10', '11', '12', '13'])
  expect(axis({}).texts('.vh')).toEqual([])
  expect(axis({ view: { ...view, end: 1000 } }).texts('.vh')).toEqual(['8', '9', '11', '12'])
  const compacted = { ...view, start: 8, reference: logAfter(logIndex(8), term(2), []) }
  expect(axis({ view: compacted, columns: columnsOf(8, 9), valuesLength: 1 }).texts('th')).toEqual([
    'index',
    '≤8',
    '9',
    'values',
  ])
})

it('the last row counts the disks that have the leader’s entry', () => {
  const { texts, values } = draw(createElement(LogStored, shared))
  expect(texts('td')).toEqual(['5', '4', '3', '2', '1'])
  expect(texts('[data-majority=true]')).toEqual(['5', '4', '3'])
  expect(values('aria-rowindex')).toEqual(['7'])
  expect(values('aria-colindex')).toEqual(['1', '9', '10', '11', '12', '13'])
})

it.each([
  [8, 'start'],
  [11, null],
  [12, 'end'],
])('the number of copies of index %i is at the edge %s', (index, edge) => {
  const copies = { server: s1, index, term: 3, text: '2 of 5 copies', isMajority: false }
  expect(draw(createElement(LogCopies, { ...shared, copies })).values('data-edge', 'b')).toEqual([
    edge,
  ])
})

it('a row’s name has the term only if no ring shows it', () => {
  const nameWith = (...parts: readonly ('ring' | 'terms')[]) =>
    drawRow(s2, { spec: { ...usualSpec, parts: new Set(parts) } }).values('aria-label', 'button')
  expect([nameWith('terms'), nameWith('terms', 'ring'), nameWith()]).toEqual([
    ['S2, term 4'],
    ['S2'],
    ['S2'],
  ])
})
