import { expect, it } from 'vitest'

import type { Disc } from './lane'
import { placeNotes, type Box, type NoteWish } from './place-notes'

const size = { width: 640, height: 540 }

function ringOf(servers: number, radius: number): readonly Disc[] {
  return Array.from({ length: servers }, (_, i) => {
    const angle = (2 * Math.PI * i) / servers
    return { x: 320 + 200 * Math.sin(angle), y: 280 - 210 * Math.cos(angle), radius }
  })
}

/** Places notes of these sizes beside one server, and returns the last one's place. */
function lastPlace(discs: readonly Disc[], own: Disc, notes: readonly Partial<NoteWish>[]): Box {
  const anchor = { ...own, radius: own.radius - 14 }
  const plain = { anchor, towards: own, width: 0, height: 0, isMenu: false, isOptional: false }
  const wishes = notes.map((note) => ({ ...plain, ...note }))
  const places = placeNotes(wishes, { size, discs, boxes: [], linePoints: [] })
  return places.at(-1) ?? expect.fail('the note has no place')
}

function gap(box: Box, { x, y }: Disc): number {
  const across = Math.max(0, Math.abs(x - box.x) - box.width / 2)
  return Math.hypot(across, Math.max(0, Math.abs(y - box.y) - box.height / 2))
}

it.each([5, 7, 9])('a large menu stands at its server, in a ring of %i', (servers) => {
  const discs = ringOf(servers, servers === 5 ? 64 : 52)
  for (const own of discs) {
    const menu = lastPlace(discs, own, [{ width: 270, height: 210, isMenu: true }])
    expect(gap(menu, own)).toBeGreaterThanOrEqual(own.radius - 14)
    expect(gap(menu, own)).toBeLessThanOrEqual(2 * (own.radius - 14))
  }
})

it.each([5, 7])('a card is nearest to its own server, in a ring of %i', (servers) => {
  const discs = ringOf(servers, servers === 5 ? 64 : 52)
  for (const own of discs) {
    const label = { width: 110, height: 50 }
    const card = lastPlace(discs, own, [label, { width: 200, height: 70 }])
    expect(gap(card, own) - 1).toBeLessThanOrEqual(
      Math.min(...discs.map((disc) => gap(card, disc))),
    )
  }
})
