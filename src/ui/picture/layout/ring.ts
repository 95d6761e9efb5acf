import type { Size } from '../../parts/use-size'
import { distance, type Point } from './lane'

/** The positions of the servers: equal angles on an ellipse that fills the stage, with S1 on top. */
interface Ring {
  /** The diameter of a server's disc. */
  readonly disc: number
  readonly places: readonly Point[]
}

/** The space that the halo of a selected server needs around its disc. */
export const haloRoom = 14

/** The smallest disc that has room for a crown, a name and a term. */
export const fullDisc = 52

/** In pixels. */
const lowStage = 260

/** The length that all sizes on a stage follow. */
function extentOf({ width, height }: Size): number {
  return Math.min(width, height * 1.15)
}

/** The size of the text on a stage, in pixels. Messages grow with it too. */
export function fontFor(size: Size): number {
  return Math.round(Math.min(30, Math.max(12, extentOf(size) / 29)))
}

/** With `hasCaptions`, a line of text has room above and below the ring. */
export function layoutRing(count: number, size: Size, hasCaptions = false): Ring {
  const angles = anglesOf(count)
  const font = fontFor(size)
  const share = count <= 5 ? 0.195 : count <= 7 ? 0.17 : 0.15
  // On a very low stage, full discs would leave no room between the seats.
  const wanted = Math.min(Math.max(fullDisc + 2, extentOf(size) * share), size.height / 3.2)
  const [xs, ys] = [angles.map(Math.cos), angles.map(Math.sin)]
  const [left, right] = [Math.min(...xs), Math.max(...xs)]
  const [top, bottom] = [Math.min(...ys), Math.max(...ys)]
  // A client's letter stands beside its server.
  const beside = (count === 3 ? 2.6 : 1.6) * font
  const margin = size.height < lowStage ? haloRoom : Math.max(haloRoom + 2, 0.9 * font)
  const above = hasCaptions ? 2.3 * font : margin
  const fitsX = Math.max(0, size.width - wanted - 2 * beside) / (right - left || 1)
  const fitsY = Math.max(0, size.height - wanted - 2 * above) / (bottom - top || 1)
  // A round ring looks best, but a small one has to use the room that there is.
  const stretch = (count > 5 ? 1.5 : 1.15) * (size.height < lowStage ? 1.4 : 1)
  const rx = Math.min(fitsX, fitsY * stretch, 2.2 * wanted * stretch * (count > 5 ? 1.4 : 1))
  const ry = Math.min(fitsY, fitsX * 1.1)
  const places = angles.map((angle) => ({
    x: size.width / 2 + rx * (Math.cos(angle) - (left + right) / 2),
    y: size.height / 2 + ry * (Math.sin(angle) - (top + bottom) / 2),
  }))
  const apart = neighbourDistance(places)
  // Captions make a low ring tight, but a finger must still hit its discs.
  const least = hasCaptions ? Math.min(45, 0.8 * apart) : 0
  return { disc: Math.max(24, least, Math.min(wanted, 0.64 * apart)), places }
}

/** The angles clockwise from the top. Two servers are side by side. */
function anglesOf(count: number): readonly number[] {
  const first = count === 2 ? -Math.PI : -Math.PI / 2
  return Array.from({ length: count }, (_, i) => first + (2 * Math.PI * i) / count)
}

function neighbourDistance(places: readonly Point[]): number {
  return Math.min(...places.flatMap((a, i) => places.slice(i + 1).map((b) => distance(a, b))))
}
