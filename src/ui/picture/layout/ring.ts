import type { Size } from '../../parts/use-size'

/**
 * The positions of the servers: equal angles on a circle, with S1 on top. For six and more servers the circle
 * is stretched sideways, so that links stay straight and away from other discs, and neighbours have room
 * between them. If space is short, everything is drawn smaller.
 */
export interface Ring {
  /** The diameter of a server's disc. */
  readonly disc: number
  /** Whether labels show only the term, because there is no room for the role. */
  readonly isTerse: boolean
  readonly places: readonly ServerPosition[]
}

export interface ServerPosition {
  readonly x: number
  readonly y: number
  /** The side of the disc on which the label is: away from the ring. */
  readonly side: 'left' | 'right'
}

export type StageKind = 'desktop' | 'phone' | 'hero' | 'smallHero'

interface Measure {
  readonly disc: number
  readonly rx: number
  readonly ry: number
  /** The width of a label, from the disc's edge. */
  readonly label: number
  /** The space needed below a disc. */
  readonly below: number
}

/** The kind of stage. The first page's has no clients, and shows logs beside the discs. */
export function kindFor({ width, height }: Size, isHero: boolean): StageKind {
  if (isHero) return width < 600 || height < 460 ? 'smallHero' : 'hero'
  return width < 480 || height < 250 ? 'phone' : 'desktop'
}

/** Below this height, the ring is stretched sideways and its discs are small. */
const lowHeight = 180
const flat: Measure = { disc: 40, rx: 140, ry: 104, label: 58, below: 0 }

/** The space that the halo of a selected server needs around its disc. */
export const haloRoom = 14

export function measureOf(count: number, kind: StageKind): Measure {
  if (kind === 'hero')
    return { disc: count <= 5 ? 100 : 72, rx: 228, ry: 228, label: 130, below: 0 }
  if (kind === 'smallHero') {
    return { disc: count <= 5 ? 64 : 44, rx: 132, ry: 150, label: 12, below: 40 }
  }
  if (kind === 'phone') {
    return count <= 5
      ? { disc: 56, rx: 104, ry: 104, label: 58, below: 12 }
      : { disc: count <= 7 ? 46 : 40, rx: 124, ry: 104, label: 54, below: 0 }
  }
  if (count === 1) return { disc: 84, rx: 0, ry: 0, label: 104, below: 0 }
  if (count <= 5) return { disc: 68, rx: 150, ry: 150, label: 104, below: 0 }
  return count <= 7
    ? { disc: 56, rx: 200, ry: 133, label: 84, below: 0 }
    : { disc: 48, rx: 220, ry: 131, label: 84, below: 0 }
}

/** On a large screen the ring grows with the space, and the discs grow half as much. */
function grown(measure: Measure, { width, height }: Size): Measure {
  const { disc, rx, ry, label, below } = measure
  const fits = Math.min(
    width / (2 * rx + disc + 2 * label),
    height / (2 * ry + disc + below + 2 * haloRoom),
  )
  const growth = Math.min(1.6, Math.max(1, fits * 0.9))
  return { ...measure, disc: (disc * (1 + growth)) / 2, rx: rx * growth, ry: ry * growth }
}

export function layoutRing(
  count: number,
  size: Size,
  kind: StageKind,
  angles = anglesOf(count),
): Ring {
  const measure =
    kind === 'phone' && size.height < lowHeight ? flat : grown(measureOf(count, kind), size)
  const xs = angles.map(Math.cos)
  const ys = angles.map(Math.sin)
  const [left, right] = [Math.min(...xs), Math.max(...xs)]
  const [top, bottom] = [Math.min(...ys), Math.max(...ys)]
  const roomX = size.width - measure.disc - 2 * measure.label
  const roomY = size.height - measure.disc - measure.below - 2 * (haloRoom + 2)
  // An upright phone with nothing below the ring has more height than a round ring can use.
  const stretch = kind === 'phone' && size.height > 1.1 * size.width ? 1.6 : 1
  const ry = Math.max(0, Math.min(stretch * measure.ry, roomY / (bottom - top || 1)))
  const isRound = measure.rx === measure.ry
  // A phone in landscape has more width than a round ring can use.
  const least = kind === 'phone' && size.width >= 480 ? flat.rx : 0
  const widest = isRound ? Math.max(ry, Math.min(measure.rx, ry * 1.6)) : measure.rx
  const rx = Math.max(0, Math.min(Math.max(least, widest), roomX / (right - left || 1)))
  const neighbours = neighbourDistance(angles, rx, ry)
  const disc = Math.max(24, Math.min(measure.disc, neighbours * (kind === 'desktop' ? 0.56 : 0.68)))
  const cx = size.width / 2 - ((left + right) / 2) * rx
  const cy = (size.height - measure.below) / 2 - ((top + bottom) / 2) * ry
  return {
    disc,
    isTerse: count > 5 || kind === 'phone' || kind === 'smallHero',
    places: angles.map((angle) => {
      const x = cx + rx * Math.cos(angle)
      return { x, y: cy + ry * Math.sin(angle), side: x < cx - 1 ? 'left' : 'right' }
    }),
  }
}

/** The angles clockwise from the top. Two servers are side by side. */
export function anglesOf(count: number): readonly number[] {
  const first = count === 2 ? -Math.PI : -Math.PI / 2
  return Array.from({ length: count }, (_, i) => first + (2 * Math.PI * i) / count)
}

function neighbourDistance(angles: readonly number[], rx: number, ry: number): number {
  if (angles.length < 2) return Infinity
  return Math.min(
    ...angles.map((angle, i) => {
      const next = angles[(i + 1) % angles.length] ?? angle
      return Math.hypot(
        rx * (Math.cos(next) - Math.cos(angle)),
        ry * (Math.sin(next) - Math.sin(angle)),
      )
    }),
  )
}
