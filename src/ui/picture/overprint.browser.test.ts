// First, because it loads the site's styles before all components.
import { button, openSite, type OpenedSite } from '../app/testing/open-site'

import { describe, expect, it } from 'vitest'
import { page } from 'vitest/browser'

import { first, shows, type Size } from '../app/testing/laid-out-page'
import { pileUpFaults } from './testing/many-faults'

const sizes: readonly Size[] = [
  [1280, 720],
  [390, 844],
]

const five = 'cluster S1 S2 S3 S4 S5'

/** Scenarios that end in a crowded frame, each with words that its rows show. */
const frames = [
  { lines: `${five}; timeout S1; timeout S3; deliver RV S1>S2; deliver RV S3>S4`, words: 'voted' },
  {
    lines: `${five}; timeout S1; settle; put A x=1 @S1; settle; part S1,S2|S3,S4,S5; put B basket=twelve_red_apples @S1; put C y=2 @S1; settle; timeout S3; settle; put D x=3 @S3`,
    words: 'Partition',
  },
]

describe.each(sizes)('nothing overprints and no words are cut off, at %i×%i,', (...size) => {
  it('in a split vote and in a partition', async () => {
    const site = await openSite('#/sandbox', { size })
    for (const { lines, words } of frames) {
      await play(site, lines)
      await shows('[aria-label=Logs]', words)
      await expect.poll(flaws).toEqual([])
    }
  })

  it('among nine servers with eleven faults, which a menu ends', async () => {
    const site = await openSite('#/sandbox', { size })
    await play(site, `${five} S6 S7 S8 S9; opt noop=true; ready`)
    await pileUpFaults(site)
    await button('11 faults').click()
    await page.getByRole('menuitem', { name: 'S4 clock 2×' }).click()
    await shows('[data-faults]', '10 faults')
    await expect.poll(flaws).toEqual([])
  })
})

async function play({ raft }: OpenedSite, lines: string): Promise<void> {
  await raft.scenario(lines.replaceAll('; ', '\n'))
}

/** One line of a text, as it is drawn. */
interface Line {
  readonly text: string
  readonly owner: Element
  readonly box: DOMRect
}

function flaws(): readonly string[] {
  const [stage, rows] = [first('[data-stage]'), first('[aria-label=Logs]')]
  const lines = [stage, rows].flatMap(linesIn)
  const discs = [...stage.querySelectorAll('[data-server]')]
  expect(rows.querySelector('[data-words] > *')).not.toBeNull()
  return lines.flatMap((line, i) => [
    ...lines
      .slice(i + 1)
      .filter(({ owner, box }) => owner !== line.owner && overlap(line.box, box))
      .map(({ text }) => `“${line.text}” lies on “${text}”`),
    ...discs
      .filter((disc) => !disc.contains(line.owner) && touchesDisc(line.box, disc))
      .map((disc) => `“${line.text}” lies on ${disc.getAttribute('data-server')}`),
    ...(isCutOff(line, rows) ? [`“${line.text}” is cut off`] : []),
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
function isCutOff({ owner, box }: Line, rows: Element): boolean {
  const cell = owner.closest('[data-aside]')
  if (cell === null) return false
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
