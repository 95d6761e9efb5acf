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

/** A lower stage has room for notes only beside the ring, and for few words in its messages. */
export const lowStage = 260

/** On a narrower stage, a command's card needs a larger part of the width. */
const narrowStage = 360

/** The length that all sizes on a stage follow. */
function extentOf({ width, height }: Size): number {
  return Math.min(width, height * 1.15)
}

/** The size of the text on a stage, in pixels. Messages grow with it too. */
export function fontFor(size: Size): number {
  return Math.round(Math.min(30, Math.max(12, extentOf(size) / 35)))
}

export function layoutRing(count: number, size: Size): Ring {
  const angles = anglesOf(count)
  const share = count <= 3 ? 0.19 : count <= 5 ? 0.165 : count <= 7 ? 0.135 : 0.115
  const wanted = Math.max(fullDisc + 2, extentOf(size) * share)
  const [xs, ys] = [angles.map(Math.cos), angles.map(Math.sin)]
  const [left, right] = [Math.min(...xs), Math.max(...xs)]
  const [top, bottom] = [Math.min(...ys), Math.max(...ys)]
  // Labels and cards stand beside the ring. Many servers need that room themselves.
  const isLow = size.height < lowStage
  const besideLow = size.width < narrowStage ? 0.248 : 0.21
  // A narrow, upright stage has its room in the corners.
  const isUpright = !isLow && size.width < Math.min(narrowStage, size.height)
  const beside =
    size.width * (count > 5 || (isUpright && count > 3) ? 0.07 : isLow ? besideLow : 0.14)
  const fitsX = Math.max(0, size.width - wanted - 2 * beside) / (right - left || 1)
  const fitsY =
    Math.max(0, size.height - wanted - 2 * (isLow ? 9 : haloRoom + 2)) / (bottom - top || 1)
  // A round ring looks best, but a small one has to use the room that there is.
  const stretch = (count > 5 ? 1.8 : 1.2) * (isLow ? 1.5 : 1)
  const [rx, ry] = [Math.min(fitsX, fitsY * stretch), Math.min(fitsY, fitsX * 1.2)]
  const places = angles.map((angle) => ({
    x: size.width / 2 + rx * (Math.cos(angle) - (left + right) / 2),
    y: size.height / 2 + ry * (Math.sin(angle) - (top + bottom) / 2),
  }))
  return { disc: Math.max(24, Math.min(wanted, 0.74 * neighbourDistance(places))), places }
}

/** The angles clockwise from the top. Two servers are side by side. */
function anglesOf(count: number): readonly number[] {
  const first = count === 2 ? -Math.PI : -Math.PI / 2
  return Array.from({ length: count }, (_, i) => first + (2 * Math.PI * i) / count)
}

function neighbourDistance(places: readonly Point[]): number {
  return Math.min(...places.flatMap((a, i) => places.slice(i + 1).map((b) => distance(a, b))))
}
