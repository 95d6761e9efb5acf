/** One line of a text, as it is drawn. */
interface Line {
  readonly text: string
  readonly owner: Element
  readonly box: DOMRect
}

/** The texts of a picture that lie on each other or on a disc, and the words that leave their row. */
export function overprintsIn(picture: Element): readonly string[] {
  const lines = [...picture.querySelectorAll('[data-stage], [aria-label=Logs]')].flatMap(linesIn)
  const discs = [...picture.querySelectorAll('[data-stage] [data-server]')]
  return lines.flatMap((line, i) => [
    ...lines
      .slice(i + 1)
      .filter(({ owner, box }) => owner !== line.owner && overlap(line.box, box))
      .map(({ text }) => `“${line.text}” lies on “${text}”`),
    ...discs
      .filter((disc) => !disc.contains(line.owner) && touchesDisc(line.box, disc))
      .map((disc) => `“${line.text}” lies on ${disc.getAttribute('data-server')}`),
    ...(isCutOff(line) ? [`“${line.text}” is cut off`] : []),
  ])
}

function linesIn(part: Element): readonly Line[] {
  // Text for screen readers has a box of one pixel.
  const shown = [...part.querySelectorAll(':not(.vh *)')].filter(
    (element) =>
      element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
      element.getBoundingClientRect().width > 1,
  )
  return shown.flatMap((owner) =>
    [...owner.childNodes]
      .filter((node): node is Text => node instanceof Text && node.data.trim() !== '')
      .flatMap((node) => {
        const range = new Range()
        range.selectNode(node)
        return Array.from(range.getClientRects(), (box) => ({
          text: node.data,
          owner,
          box: inkOf(box, owner),
        }))
      }),
  )
}

/** A line's box is higher than its letters, and goes on behind an ellipsis. */
function inkOf({ x, y, right, height }: DOMRect, owner: Element): DOMRect {
  const hasEllipsis = getComputedStyle(owner).textOverflow === 'ellipsis'
  const end = hasEllipsis ? Math.min(right, owner.getBoundingClientRect().right) : right
  return new DOMRect(x, y + 0.2 * height, end - x, 0.6 * height)
}

/** Whether a row's words leave their cell, or the box of the rows. */
function isCutOff({ owner, box }: Line): boolean {
  const cell = owner.closest('[data-aside]')
  const rows = owner.closest('[aria-label=Logs]')
  if (cell === null || rows === null) return false
  return [cell, rows].some((part) => {
    const { left, top, right, bottom } = part.getBoundingClientRect()
    return box.left < left || box.top < top || box.right > right || box.bottom > bottom
  })
}

function overlap(a: DOMRect, b: DOMRect): boolean {
  const across = Math.min(a.right, b.right) - Math.max(a.left, b.left)
  return across > 1 && a.top < b.bottom && b.top < a.bottom
}

function touchesDisc(box: DOMRect, disc: Element): boolean {
  const { left, top, width } = disc.getBoundingClientRect()
  const [x, y] = [left + width / 2, top + width / 2]
  const across = Math.max(box.left - x, 0, x - box.right)
  return Math.hypot(across, Math.max(box.top - y, 0, y - box.bottom)) < width / 2
}
