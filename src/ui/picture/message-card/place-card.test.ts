import { expect, it } from 'vitest'

import { placeCard } from './place-card'

const card = { width: 292, height: 240 }

it.each([
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
  { width: 844, height: 390 },
])('stays inside $width×$height, near its message and not on it', (window) => {
  for (const x of [0, window.width / 2, window.width]) {
    for (const y of [0, window.height / 2, window.height]) {
      const message = { x: x - 20, y: y - 20, width: 40, height: 40, cost: 20_000 }
      const at = placeCard(card, { x, y }, [message], window)
      const [right, bottom] = [at.x + card.width, at.y + card.height]
      expect(Math.min(at.x, at.y, window.width - right, window.height - bottom)).toBeGreaterThan(0)
      const gap = Math.max(at.x - x, x - right, at.y - y, y - bottom)
      expect(gap).toBeGreaterThanOrEqual(20)
      expect(gap).toBeLessThan(30)
    }
  }
})

it('goes to the side where it covers no server', () => {
  const server = (x: number, y: number) => ({ x, y, width: 70, height: 70, cost: 3000 })
  const obstacles = [server(500, 200), server(500, 450), server(420, 330)]
  const at = placeCard(card, { x: 535, y: 360 }, obstacles, { width: 1280, height: 720 })
  expect(at.x).toBeGreaterThanOrEqual(570)
})

it.each([
  ['centred on its anchor', { x: 104, y: 72 }, { x: 54, y: 22 }],
  ['at the top left margin', { x: 0, y: 0 }, { x: 6, y: 6 }],
  ['at the bottom right margin', { x: 300, y: 200 }, { x: 194, y: 94 }],
])('without obstacles, lies %s', (_, anchor, corner) => {
  const window = { width: 300, height: 200 }
  expect(placeCard({ width: 100, height: 100 }, anchor, [], window)).toEqual(corner)
})

it('covers an obstacle only if that costs less than the way round it', () => {
  const cornerWith = (cost: number) => {
    const wall = { x: 0, y: 0, width: 150, height: 112, cost }
    const window = { width: 300, height: 112 }
    return placeCard({ width: 100, height: 100 }, { x: 56, y: 56 }, [wall], window)
  }
  expect(cornerWith(10)).toEqual({ x: 6, y: 6 })
  expect(cornerWith(10_000)).toEqual({ x: 150, y: 6 })
})
