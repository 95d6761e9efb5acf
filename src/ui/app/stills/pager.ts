import { keyOf } from '../../parts/pressed-key'
import { textScale } from '../../parts/text-scale'
import type { FirstSize, Size } from '../../parts/use-size'
import { nodeAt, type Markup } from './markup'

/** The pages of a lesson's steps or of a demo's slides, as the build has drawn them (`draw-stills.tsx`). */
export interface Stills {
  readonly markup: Markup
  readonly steps: readonly StepStill[]
}

export interface StepStill {
  /** The first one whose media query matches is shown. */
  readonly drawings: readonly Drawing[]
  /** Whether Next needs the app: at a question, and at a lesson's end. */
  readonly needsApp: boolean
}

export interface Drawing {
  readonly media: string
  /** The size that the picture's parts were drawn for. */
  readonly size: FirstSize
  /** The place of the page in the markup. */
  readonly page: number
}

export interface Pager {
  /** Gives the app's buttons the keyboard's focus, and the press that has waited for them. */
  handOver(root: Element): void
}

interface PagerOptions {
  readonly first: number
  readonly onTurn: (index: number) => void
  /** Once the app has drawn the page, it gets the keys. */
  readonly hasApp: () => boolean
  readonly signal: AbortSignal
}

const turns: Readonly<Record<string, number>> = {
  PageDown: 1,
  PageUp: -1,
  ArrowRight: 1,
  ArrowLeft: -1,
  ArrowDown: 1,
  ArrowUp: -1,
  Enter: 1,
  ' ': 1,
}

/**
 * The buttons whose focus and press are passed on to the app. They have the same order there.
 * They are counted from the end, so that Back and Next keep their index when a step has answers.
 */
function buttonsIn(page: Element): readonly HTMLElement[] {
  const buttons = '[data-what-if], fieldset button, [data-back], [data-next]'
  return [...page.querySelectorAll<HTMLElement>(buttons)].toReversed()
}

/** Shows stills in an element, and turns them by Back, Next and a clicker's keys. Any other button says that it waits. */
export function startPager(cover: HTMLElement, stills: Stills, options: PagerOptions): Pager {
  const { onTurn, hasApp, signal } = options
  const [page, status] = [cover.appendChild(document.createElement('div')), addStatus(cover)]
  let index = options.first
  let pressed = -1
  let focused = -1
  const placeOf = (element: EventTarget | null) =>
    buttonsIn(page).findIndex((button) => button === element)

  function redraw(): void {
    draw(page, stills.markup, stills.steps[index])
    buttonsIn(page)[focused]?.focus({ preventScroll: true })
  }
  function turn(by: number): void {
    // At a question, Next would show the right answer. It doesn't replace the visitor's own, which waits.
    if (by > 0 && stills.steps[index]?.needsApp === true)
      return wait(buttonsIn(page)[pressed] ?? page.querySelector('[data-next]'))
    if (stills.steps[index + by] === undefined) return
    index += by
    pressed = -1
    redraw()
    // The focused button may be gone or disabled in this step.
    if (!page.contains(document.activeElement)) focused = -1
    status.say(page.querySelector('[data-sentence]')?.textContent ?? '', false)
    onTurn(index)
  }
  function wait(button: Element | null): void {
    const place = placeOf(button)
    if (place >= 0) pressed = place
    status.say('One moment: this needs the rest of the page, which is still loading.', true)
  }
  function onClick({ target }: MouseEvent): void {
    const button = target instanceof Element ? target.closest('button') : null
    if (button?.matches('[data-back]') === true) turn(-1)
    else if (button?.matches('[data-next]') === true) turn(1)
    else if (button !== null) wait(button)
  }
  /** After a click, Enter and Space turn forward, as in the app. So only the keyboard's focus is kept. */
  function onFocusIn({ target }: FocusEvent): void {
    focused = target instanceof Element && target.matches(':focus-visible') ? placeOf(target) : -1
  }
  function handOver(root: Element): void {
    const buttons = buttonsIn(root)
    buttons[focused]?.focus({ preventScroll: true })
    buttons[pressed]?.click()
  }
  function onKeyDown(event: KeyboardEvent): void {
    const by = turnOf(event, page)
    if (by === undefined || hasApp()) return
    event.preventDefault()
    event.stopImmediatePropagation()
    if (!event.repeat) turn(by)
  }

  redraw()
  page.addEventListener('click', onClick, { signal })
  page.addEventListener('focusin', onFocusIn, { signal })
  page.addEventListener('pointerdown', () => (focused = -1), { signal })
  addEventListener('keydown', onKeyDown, { signal, capture: true })
  addEventListener('resize', redraw, { signal })
  // Text changes its size when its font arrives. Not every document has fonts.
  const { fonts } = document as Partial<Document>
  fonts?.addEventListener('loadingdone', redraw, { signal })
  return { handOver }
}

/** By how many steps a key turns. Undefined if the browser handles it as usual. */
function turnOf(event: KeyboardEvent, page: Element): number | undefined {
  const { altKey, ctrlKey, metaKey, shiftKey, target } = event
  const key = keyOf(event)
  const isOnControl = target instanceof Element && target.matches('button, a')
  const isPressing = isOnControl && (key === 'Enter' || key === ' ')
  // In a lesson, up and down scroll a text that is too long.
  const isScrolling = /^Arrow(Up|Down)$/u.test(key) && page.querySelector('[data-talk]') === null
  const hasModifier = altKey || ctrlKey || metaKey || shiftKey
  return hasModifier || isPressing || isScrolling ? undefined : turns[key]
}

/** A line for screen readers, which can also be shown above the page. */
function addStatus(cover: HTMLElement): { say(text: string, isShown: boolean): void } {
  const status = cover.appendChild(document.createElement('p'))
  status.role = 'status'
  status.style.cssText = `position: fixed; inset: 3.5rem 1rem auto; z-index: 9; width: fit-content; margin: auto;
    padding: 0.5rem 1rem; border-radius: 1rem; background: var(--text); color: var(--bg); opacity: 0; pointer-events: none`
  return {
    say(text, isShown) {
      status.textContent = text
      status.style.opacity = isShown ? '1' : '0'
    },
  }
}

/** The parts of a picture that are drawn for a size in pixels. Style sheets lay out the rest of the page. */
const scaledParts = '[data-stage], section[data-form], [data-timing] div:has(> svg)'

/** The words can be read and scrolled, but the picture can't be used yet. */
const unusable = '[data-slide], [data-stage], section[data-form], [role=slider], input, select'

function draw(page: HTMLElement, markup: Markup, step: StepStill | undefined): void {
  const drawing = step?.drawings.find(({ media }) => matchMedia(media).matches)
  if (drawing === undefined) return
  page.replaceChildren(nodeAt(markup, drawing.page))
  for (const part of page.querySelectorAll<HTMLElement>(scaledParts)) {
    // Only the ring doesn't grow with the text.
    const { width, height, ring = drawing.size } = drawing.size
    const scaled = { width: width * textScale(), height: height * textScale() }
    scaleToFit(part, part.matches('[data-stage]') ? ring : scaled)
  }
  for (const part of page.querySelectorAll<HTMLElement>(unusable)) part.inert = true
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
  if (offsetWidth > size.width && drawing.matches(':is([data-view=both], [data-talk]) section'))
    style.translate = `${(scale * size.width - offsetWidth) / 2}px`
}
