import type { LessonFile } from '../../../course/lesson/outline'
import type { StepLabel } from '../../../route'
import { textScale } from '../../parts/text-scale'
import type { Size } from '../../parts/use-size'
import { nodeAt, type Markup } from './markup'

/** The pages of a lesson's steps, as the build has drawn them (`draw-stills.tsx`). */
export interface LessonStills extends LessonFile {
  readonly markup: Markup
  readonly steps: readonly StepStill[]
}

export interface StepStill {
  /** The size that the ring and the rows were drawn for. */
  readonly size: Size
  /** All that an address may call the step. */
  readonly labels: readonly StepLabel[]
  /** The places in the markup of the page, and of the headers that go above it. */
  readonly page: number
  readonly headers: { readonly phone: number; readonly wide: number }
}

/** The app draws for the window's own size, so its picture differs a little from the still. A fade hides that. */
const fadeMs = 250

/** Shows the page of a step, unless the visitor has left the address `hash` meanwhile. The first script has added its styles. */
export async function showStill(
  stills: LessonStills,
  label: StepLabel | null,
  hash: string,
): Promise<void> {
  // With this, the app needn't wait for the texts of all lessons (`early-text.ts`).
  const source = { id: 'lesson-source', name: stills.name, content: stills.text }
  // An app that shows the lesson already would start its player anew.
  if (document.querySelector('[data-sentence]') === null)
    document.head.append(Object.assign(document.createElement('meta'), source))
  const styles = document.querySelector<HTMLLinkElement>('link#still-styles')
  // The first script requests the app meanwhile, so that the network is busy during the drawing.
  await new Promise(requestAnimationFrame)
  try {
    if (location.hash === hash && styles?.sheet?.cssRules.length)
      await showUntilDrawn(stills, label)
  } finally {
    styles?.remove()
  }
}

/** Resolves when the app draws the same page, or has something else to say. */
async function showUntilDrawn(
  { markup, steps }: LessonStills,
  label: StepLabel | null,
): Promise<void> {
  const root = document.getElementById('root')
  const step = steps.find(({ labels }) => label === null || labels.includes(label))
  const isDrawn = () => root?.querySelector('[data-sentence]:not(:empty), [role=alert]') != null
  if (root === null || step === undefined || isDrawn()) return
  const frame = document.body.appendChild(document.createElement('div'))
  frame.id = 'lesson-frame'
  frame.style.cssText =
    'position: fixed; inset: 0; z-index: 10; background: var(--surface); cursor: progress'
  const shown = new AbortController()
  const { signal } = shown
  const redraw = () => draw(frame, markup, step)
  try {
    redraw()
    addEventListener('resize', redraw, { signal })
    // Text changes its size when its font arrives. Not every document has fonts.
    const { fonts } = document as Partial<Document>
    fonts?.addEventListener('loadingdone', redraw, { signal })
    await new Promise((resolve) => {
      const observer = new MutationObserver(() => {
        if (!isDrawn()) return
        // From now on, clicks and screen readers reach the app behind it.
        frame.inert = true
        frame.ariaHidden = 'true'
        if (isComplete(root, frame)) resolve(null)
      })
      observer.observe(root, {
        subtree: true,
        childList: true,
        characterData: true,
        attributeFilter: ['aria-busy'],
      })
      signal.addEventListener('abort', () => observer.disconnect())
      for (const type of ['keydown', 'click'])
        addEventListener(type, () => isDrawn() && resolve(null), { signal, capture: true })
      addEventListener('popstate', resolve, { signal })
    })
    // The app's messages find their places one frame after its labels.
    if (!document.hidden)
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))
    frame.inert = true
    await frame.animate({ opacity: 0 }, fadeMs).finished
  } finally {
    shown.abort()
    frame.remove()
  }
}

/** What the app loads after its first frame. It would vanish for a moment if the still went before. */
const lazyParts = ['fieldset', '[data-ready]', '[data-timing]', '[data-supposed]']

function isComplete(root: Element, frame: Element): boolean {
  const has = (page: Element, part: string) => page.querySelector(part) !== null
  const isSettled = has(root, '[data-sentence][aria-busy=false], [role=alert]')
  return isSettled || lazyParts.every((part) => has(root, part) || !has(frame, part))
}

/** The parts of a picture that are drawn for a size in pixels. Style sheets lay out the rest of the page. */
const drawings = '[data-stage], section[data-form], [data-timing] div:has(> svg)'

const controls = '[data-slide], button:not(p *), input, select'

function draw(frame: HTMLElement, markup: Markup, step: StepStill): void {
  frame.replaceChildren(nodeAt(markup, step.page))
  const header = step.headers[matchMedia('(width < 37.5rem)').matches ? 'phone' : 'wide']
  frame.firstElementChild?.prepend(nodeAt(markup, header))
  for (const drawing of frame.querySelectorAll<HTMLElement>(drawings)) {
    // Only the ring doesn't grow with the text.
    const scale = drawing.matches('[data-stage]') ? 1 : textScale()
    scaleToFit(drawing, { width: step.size.width * scale, height: step.size.height * scale })
  }
  // The words can be read and scrolled, but no control works yet.
  for (const control of frame.querySelectorAll<HTMLElement>(controls)) control.inert = true
}

/** Gives an element the size that it was drawn for, and scales it into the middle of the room that the page gave it. */
function scaleToFit(drawing: HTMLElement, size: Size): void {
  const { style, offsetWidth, offsetHeight } = drawing
  const scale = Math.min(offsetWidth / size.width, offsetHeight / size.height)
  style.flex = 'none'
  style.width = `${size.width}px`
  style.height = `${size.height}px`
  style.margin = `${(offsetHeight - size.height) / 2}px ${(offsetWidth - size.width) / 2}px`
  style.scale = String(scale)
  // In a wide room beside a ring, the rows begin at the left edge.
  if (offsetWidth > size.width && drawing.matches('[data-view=both] section'))
    style.translate = `${(scale * size.width - offsetWidth) / 2}px`
}
