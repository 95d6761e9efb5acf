import type { Disc, Point } from './lane'
import {
  isStray,
  needsTie,
  placeIfRoomy,
  placeNotes,
  type Box,
  type Ground,
  type NoteWish,
} from './place-notes'
import type { StageLayout } from './stage-layout'

/* Measures and moves the elements of notes. It needs no React, so it also serves a picture that the build has drawn. */

/**
 * What gives way on a crowded stage, in this order: the small lines of labels, the chips of links, the chips of
 * servers, and the long form of cards and labels. The layer lists in `data-omit` as many as it takes, and the styles
 * of the notes follow that.
 */
const omissions = ['lines', 'link-chips', 'server-chips', 'long-forms']

interface PlacedNote {
  readonly element: HTMLElement
  /** Its wish and its size as text. */
  readonly key: string
  /** Null if it is left out. */
  readonly box: Box | null
}

interface Arrangement {
  /** How many of `omissions` apply. */
  readonly omitted: number
  readonly notes: readonly PlacedNote[]
}

export const emptyArrangement: Arrangement = { omitted: 0, notes: [] }

/** A server in the middle has its label on the left, because its clients stand on the right. */
export function pointOutsideRing({ x, y }: Point, { size, disc }: StageLayout): Point {
  return { x: x + (x < size.width / 2 + 1 ? -2 : 2) * disc, y }
}

/** The corner in which React Flow names itself. */
const credit = { width: 150, height: 44 }

export function groundOf(
  layer: HTMLElement,
  { servers, size, disc, font }: StageLayout,
  linePoints: readonly Point[],
): Ground {
  // A timer runs around each disc.
  const rim = 0.8 * font
  const discs = [...servers.values()].map((at) => ({ ...at, radius: disc / 2 + rim }))
  const hasCredit = layer.closest('.react-flow') !== null
  const boxes = hasCredit ? [{ x: size.width, y: size.height, ...credit }] : []
  return { size, discs, rim, boxes, linePoints }
}

/** Goes on from the last arrangement, and omits more and more until the notes fit. */
export function arrangeNotes(layer: HTMLElement, ground: Ground, last: Arrangement): Arrangement {
  const { omitted } = last
  layer.dataset['omit'] = omissions.slice(0, omitted).join(' ')
  const elements = [...layer.querySelectorAll<HTMLElement>('[data-note]')]
  const measured = elements.map((element) => measure(element, last))
  const wishes = measured.filter(({ isOut }) => !isOut)
  const boxes = (omitted < omissions.length ? placeIfRoomy : placeNotes)(wishes, ground)
  // A label's place is worth the small lines, but never a chip or a card.
  const hasStray = wishes.some((wish, i) => isStray(boxes?.[i] ?? null, wish, ground.discs))
  if (boxes === null || (hasStray && omitted === 0))
    return arrangeNotes(layer, ground, { ...emptyArrangement, omitted: omitted + 1 })
  const notes = measured.map((note) => ({ ...note, box: boxes[wishes.indexOf(note)] ?? null }))
  for (const { element, anchor, box } of notes) {
    element.style.visibility = box === null ? '' : 'inherit'
    if (box === null) continue
    element.style.left = `${box.x - box.width / 2}px`
    element.style.top = `${box.y - box.height / 2}px`
    element.toggleAttribute('data-needs-tie', needsTie(box, anchor, ground.discs))
    for (const tail of element.querySelectorAll('[data-tail]'))
      tail.setAttribute('d', tailOf(box, anchor))
  }
  return { omitted, notes }
}

/** The wish of a note. If the note hasn't changed since the last arrangement, it stays in its place, or stays out. */
function measure(element: HTMLElement, last: Arrangement) {
  const { dataset, offsetWidth: width, offsetHeight: height } = element
  const wish = JSON.parse(dataset['note'] ?? '') as Omit<NoteWish, 'width' | 'height'>
  const key = [dataset['note'], width, height].join()
  const box = last.notes.find((note) => note.element === element && note.key === key)?.box
  const isOut = width === 0 || (wish.isOptional && box === null)
  // A menu that kept its place would push other notes away.
  const kept = wish.isMenu || box === null ? undefined : box
  return { ...wish, width, height, kept, element, key, isOut, isLabel: 'label' in dataset }
}

/** A path from the edge of a box to the edge of a disc, measured from the corner of the box. */
function tailOf({ x, y, width, height }: Box, to: Disc): string {
  const end = { x: to.x - x + width / 2, y: to.y - y + height / 2 }
  const from = { x: Math.max(0, Math.min(width, end.x)), y: Math.max(0, Math.min(height, end.y)) }
  const part = 1 - to.radius / (Math.hypot(end.x - from.x, end.y - from.y) || 1)
  return `M${from.x} ${from.y}l${(end.x - from.x) * part} ${(end.y - from.y) * part}`
}
