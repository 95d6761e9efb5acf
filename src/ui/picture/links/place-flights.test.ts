import { expect, it } from 'vitest'

import { placeFlights } from './place-flights'

const lane = { from: { x: 0, y: 0 }, bend: { x: 40, y: 0 }, to: { x: 80, y: 0 } }
const boxAt = (part: number) => ({ lane, part, width: 24, height: 24 })

it('messages with room are at their true places', () => {
  expect(placeFlights([boxAt(0.75), boxAt(0.25)])).toEqual([
    { x: 60, y: 0 },
    { x: 20, y: 0 },
  ])
})

it.each([0, 0.5, 1])('six messages at %d of one link do not cover each other', (part) => {
  const points = placeFlights(Array.from({ length: 6 }, () => boxAt(part)))
  const gaps = points.flatMap((a, i) =>
    points.slice(i + 1).map((b) => Math.max(Math.abs(a.x - b.x), Math.abs(a.y - b.y))),
  )
  expect(Math.min(...gaps)).toBeGreaterThanOrEqual(24)
})

it('a message stays on its lane if the only free place is below the stage', () => {
  const discs = [{ x: 40, y: 0, width: 200, height: 70 }]
  expect(placeFlights([boxAt(0.5)], discs, 100)).toEqual([{ x: 40, y: 54 }])
  expect(placeFlights([boxAt(0.5)], discs, 50)).toEqual([{ x: 40, y: 0 }])
})
