import { describe, expect, it } from 'vitest'

import { renderHook } from '../testing/render-hook'
import type { Diagram } from './space-time'
import { usePan, useSpaceView } from './use-space-view'

describe('useSpaceView', () => {
  /** Column n has the event 10 n. */
  const points: readonly object[] = Array.from({ length: 200 }, (_, i) => ({
    event: 10 * i,
    events: [10 * i],
  }))
  const model = { points } as Diagram

  function open(moment: number | null, length = 100) {
    const across = (event: number, way: number) => event + (way > 0 ? 5000 : -5000)
    const place = { branch: 'main', moment, news: moment ?? 1990, across }
    const { result, after } = renderHook(() => useSpaceView(place, length))
    return { place, result, after, move: (by: number) => after((view) => view.move(model, by)) }
  }

  it.each([
    [100, 16],
    [275, 16],
    [276, 24],
    [5000, 60],
  ])('fills %i pixels with %i columns', (length, columns) => {
    expect(open(null, length).result()).toMatchObject({ columns, half: columns / 2 })
  })

  it('zooms between 16 and 150 columns', () => {
    const { result, after } = open(null)
    expect([-1, 1].map(result().canZoom)).toEqual([false, true])
    expect(after(({ zoom }) => zoom(7)).columns).toBe(150)
    expect([-1, 1].map(result().canZoom)).toEqual([true, false])
  })

  it.each([
    [null, 184],
    [20, 0],
    [990, 88],
    [1000, 92],
    [1020, 92],
    [1990, 184],
  ])('at the moment %s begins with column %i', (moment, from) => {
    expect(open(moment).result().from(model)).toBe(from)
  })

  it('follows the newest events again only after a move past the end', () => {
    const { move, after } = open(null)
    expect(after(({ stay }) => stay(model)).centre).toBe(1920)
    expect(move(-10).from(model)).toBe(174)
    expect(move(10).centre).toBe(1920)
    expect(move(1).centre).toBe(1990)
  })

  it('skips the quiet stretch beyond the first and the last column', () => {
    const moves = [-100, -99, 98, 99]
    expect(moves.map((by) => open(1000).move(by).centre)).toEqual([-5000, 10, 1980, 6990])
  })

  it('returns to the shown moment when that changes', () => {
    const { place, move, after } = open(1000)
    expect(move(20).centre).toBe(1200)
    expect(after(() => Object.assign(place, { moment: 500, news: 500 })).centre).toBe(500)
  })
})

describe('usePan', () => {
  function open(isDown = false, scrollHeight = 0) {
    const current = Object.defineProperties(document.createElement('div'), {
      scrollHeight: { value: scrollHeight },
      clientHeight: { value: 100 },
    })
    const element = { current }
    const rolls: number[] = []
    renderHook(() => usePan(element, isDown, (events) => rolls.push(events)))
    /** Returns whether the page may scroll. */
    const fire = (type: string, fields: object) =>
      current.dispatchEvent(Object.assign(new Event(type, { cancelable: true }), fields))
    return { rolls, fire }
  }

  it('moves by one event for every 12 pixels of the wheel, and keeps the rest', () => {
    const { rolls, fire } = open(false, 100)
    for (const deltaY of [11, 14, 11]) expect(fire('wheel', { deltaX: 1, deltaY })).toBe(false)
    fire('wheel', { deltaX: -36, deltaY: 12 })
    expect(rolls).toEqual([2, 1, -3])
  })

  it('leaves zooming and the scrolling of many lanes to the browser', () => {
    const { rolls, fire } = open(false, 101)
    expect(fire('wheel', { deltaX: 0, deltaY: 24 })).toBe(true)
    expect(fire('wheel', { deltaX: 24, deltaY: 0, ctrlKey: true })).toBe(true)
    expect(fire('wheel', { deltaX: 12, deltaY: 0 })).toBe(false)
    expect(rolls).toEqual([1])
  })

  it.each([
    ['touch', false, [2, 1]],
    ['touch', true, [-4, -2]],
    ['mouse', false, []],
  ])('a drag by %s, with events going downwards %s, moves by %j', (pointerType, isDown, moves) => {
    const { rolls, fire } = open(isDown)
    const drag = { pointerdown: [0], pointermove: [24, 36], pointerup: [60] }
    const fireAt = (type: string, at: number) =>
      fire(type, { pointerType, clientX: 200 - at, clientY: 2 * at })
    for (const [type, places] of Object.entries(drag)) for (const at of places) fireAt(type, at)
    fireAt('pointermove', 120)
    expect(rolls).toEqual(moves)
  })
})
