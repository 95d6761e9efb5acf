import { describe, expect, it } from 'vitest'

import { distance } from './lane'
import { fontFor, fullDisc, layoutRing } from './ring'

const laptop = { width: 640, height: 520 }
const counts = [1, 2, 3, 4, 5, 6, 7, 8, 9]

it('five servers stand on a ring as high as the stage, with S1 on top', () => {
  const { disc, places } = layoutRing(5, laptop)
  const [s1, s2, s3, , s5] = places
  expect(Math.round(disc)).toBe(117)
  expect(s1?.x).toBeCloseTo(320)
  expect(s2?.y).toBeCloseTo(s5?.y ?? 0)
  expect((s3?.y ?? 0) - (s1?.y ?? 0) + disc).toBeGreaterThan(0.9 * laptop.height)
})

describe.each([
  laptop,
  { width: 1332, height: 1032 },
  { width: 342, height: 430 },
  { width: 390, height: 210 },
  { width: 500, height: 170 },
])('on a stage of $width × $height', (size) => {
  it.each(counts)('%i servers are in view and apart', (count) => {
    const { disc, places } = layoutRing(count, size)
    places.forEach((place, i) => {
      const { x, y } = place
      expect(Math.min(x, y, size.width - x, size.height - y)).toBeGreaterThan(disc / 2 + 8)
      for (const other of places.slice(i + 1))
        expect(distance(place, other)).toBeGreaterThan(disc + 8)
    })
  })

  it('no text is smaller than 12 pixels', () => {
    expect(fontFor(size)).toBeGreaterThanOrEqual(12)
  })
})

it.each(counts)('the discs of %i servers have room for their terms on a laptop', (count) => {
  expect(layoutRing(count, laptop).disc).toBeGreaterThanOrEqual(fullDisc)
})
