import { expect, it } from 'vitest'

import { placeFlights } from './place-flights'

const lane = { from: { x: 100, y: 100 }, bend: { x: 140, y: 100 }, to: { x: 180, y: 100 } }
const boxAt = (part: number) => ({ lane, part, width: 24, height: 24 })
const empty = { size: { width: 300, height: 300 }, words: [], discs: [], divide: [] }

it('messages with room are at their true places', () => {
  expect(placeFlights([boxAt(0.75), boxAt(0.25)], empty)).toEqual([
    { x: 160, y: 100, isCramped: false },
    { x: 120, y: 100, isCramped: false },
  ])
})

it.each([0, 0.5, 1])('six messages at %d of one link do not cover each other', (part) => {
  const points = placeFlights(
    Array.from({ length: 6 }, () => boxAt(part)),
    empty,
  )
  const gaps = points.flatMap((a, i) =>
    points.slice(i + 1).map((b) => Math.max(Math.abs(a.x - b.x), Math.abs(a.y - b.y))),
  )
  expect(Math.min(...gaps)).toBeGreaterThanOrEqual(24)
})

it('a message leaves words on its lane, to the side on which the stage has room', () => {
  const scene = { ...empty, words: [{ x: 140, y: 100, width: 200, height: 70 }] }
  expect(placeFlights([boxAt(0.5)], scene)).toEqual([{ x: 140, y: 148, isCramped: false }])
  const low = { ...scene, size: { width: 300, height: 150 } }
  expect(placeFlights([boxAt(0.5)], low)).toEqual([{ x: 140, y: 52, isCramped: false }])
})

it('a message reaches over the rims of two close discs rather than leave its link', () => {
  const discs = [100, 180].map((x) => ({ x, y: 100, width: 60, height: 60 }))
  expect(placeFlights([boxAt(0.5)], { ...empty, discs })).toEqual([
    { x: 140, y: 100, isCramped: false },
  ])
})

it.each([0.2, 0.5, 1])('messages at %d of a link stay before the line of a partition', (part) => {
  const divide = [0, 300].map((y) => ({ x: 130, y }))
  const points = placeFlights([boxAt(part), boxAt(part), boxAt(part)], { ...empty, divide })
  expect(Math.max(...points.map(({ x }) => x + 12))).toBeLessThanOrEqual(130)
})

it('a message that has to cover words is cramped', () => {
  const words = [{ x: 150, y: 150, width: 280, height: 280 }]
  expect(placeFlights([boxAt(0.5)], { ...empty, words })).toMatchObject([{ isCramped: true }])
})

it('a message without room before the line of a partition stands on it, and not behind its sender', () => {
  const divide = [0, 300].map((y) => ({ x: 120, y }))
  const words = [{ x: 75, y: 100, width: 50, height: 200 }]
  expect(placeFlights([boxAt(0.5)], { ...empty, divide, words })).toMatchObject([
    { x: 120, y: 100 },
  ])
})
