import { expect, it } from 'vitest'

import type { Disc } from './lane'
import { isStray, placeIfRoomy, placeNotes, type Box, type NoteWish } from './place-notes'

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
  const places = placeNotes(wishes, { size, discs, rim: 14, boxes: [], linePoints: [] })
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

it('a label stays outside the ring, although a place inside is nearer to its aim', () => {
  const discs = ringOf(5, 64)
  const top = discs[0] ?? expect.unreachable()
  const towards = { x: top.x - 20, y: top.y + 128 }
  const label = lastPlace(discs, top, [{ width: 110, height: 50, isLabel: true, towards }])
  expect(label.y).toBeLessThan(top.y + top.radius)
})

it('a note without a free place is left out, and the earlier note stays', () => {
  const anchor = { x: 0, y: 0, radius: 0 }
  const plain = { anchor, towards: anchor, height: 300, isMenu: false, isOptional: false }
  const wishes = [700, 400, 500, 100].map((width) => ({ ...plain, width }))
  const places = placeNotes(wishes, { size, discs: [], rim: 0, boxes: [], linePoints: [] })
  expect(places.map((box) => box?.width)).toEqual([undefined, 400, undefined, 100])
})

it.each([
  { width: 100, stays: true },
  { width: 400, stays: false },
])('a note keeps its place beside a new one of width $width: $stays', ({ width, stays }) => {
  const anchor = { x: 0, y: 0, radius: 0 }
  const plain = { anchor, towards: anchor, height: 300, isMenu: false, isOptional: false }
  const kept = { x: 320, y: 270, width: 100, height: 300 }
  const wishes = [
    { ...plain, width },
    { ...plain, width: 100, kept },
  ]
  const places = placeNotes(wishes, { size, discs: [], rim: 0, boxes: [], linePoints: [] })
  expect(places).not.toContain(null)
  expect(places[1] === kept).toBe(stays)
})

it('a label whose only place is behind another server is stray, unlike a card', () => {
  const own = { x: 35, y: 35, radius: 32 }
  const discs = [own, { ...own, x: 115 }]
  const ground = { size: { width: 300, height: 70 }, discs, rim: 0, boxes: [], linePoints: [] }
  const card = {
    anchor: own,
    towards: own,
    width: 80,
    height: 40,
    isMenu: false,
    isOptional: false,
  }
  const [box = null] = placeIfRoomy([card], ground) ?? []
  expect(box?.x).toBeGreaterThan(147)
  expect(isStray(box, card, discs)).toBe(false)
  expect(isStray(box, { ...card, isLabel: true }, discs)).toBe(true)
})
