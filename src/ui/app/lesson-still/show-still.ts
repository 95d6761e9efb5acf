import type { LessonFile } from '../../../course/lesson/outline'
import type { StepLabel } from '../../../route'
import type { Size } from '../../parts/use-size'
import type { LogContent } from '../../picture/logs/log-layout'
import { fitStage, type StageFacts } from './fit-stage'
import { fitTable, needsFlatCells } from './fit-table'
import { nodeAt, type Markup } from './markup'

/** The pages of a lesson's steps, as the build has drawn them (`draw-stills.tsx`). */
export interface LessonStills extends LessonFile {
  readonly markup: Markup
  readonly steps: readonly StepStill[]
}

export interface StepStill extends StageFacts {
  /** All that an address may call the step. */
  readonly labels: readonly StepLabel[]
  /** Their places in the markup. */
  readonly headers: { readonly phone: number; readonly wide: number }
  /** A small picture leaves words out, so there are several, the smallest first. */
  readonly drawings: readonly Drawing[]
}

export interface Drawing {
  /** The size of the stage and of the logs that it was drawn for. */
  readonly size: Size
  /** It serves boxes from this width on. */
  readonly minWidth: number
  /** Its place in the markup. */
  readonly page: number
  readonly logs: LogContent
}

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
        addEventListener(type, () => isDrawn() && resolve(null), { signal })
      addEventListener('popstate', resolve, { signal })
    })
    // The app's messages find their places one frame after its labels.
    if (!document.hidden)
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))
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

const boxes = { stage: '[data-stage]', logs: 'section[data-form]' }

function draw(frame: HTMLElement, markup: Markup, step: StepStill): void {
  const partAt = (place: number) => nodeAt(markup, place)
  const drawingFor = (width: number) => step.drawings.findLast(({ minWidth }) => minWidth <= width)
  const find = (box: string) => frame.querySelector<HTMLElement>(box)
  function show({ page }: Drawing): void {
    frame.replaceChildren(partAt(page))
    frame.firstElementChild?.prepend(partAt(step.headers[innerWidth < 600 ? 'phone' : 'wide']))
  }
  // Most pictures have two halves. Only the layout knows for sure.
  const likely = drawingFor(innerWidth > innerHeight ? innerWidth / 2 : innerWidth)
  if (likely === undefined) return
  show(likely)
  const drawing =
    drawingFor(find(boxes.stage)?.clientWidth || (find(boxes.logs)?.clientWidth ?? 0)) ?? likely
  if (drawing !== likely) show(drawing)
  const [stage, logs] = [find(boxes.stage), find(boxes.logs)]
  if (stage !== null && stage.clientWidth > 0) fitStage(stage, step, drawing.size, partAt)
  if (logs !== null && logs.clientWidth > 0) {
    const source = needsFlatCells(logs, drawing.logs)
      ? step.drawings[0]
      : drawingFor(logs.clientWidth)
    const other =
      source && source !== drawing
        ? (partAt(source.page) as Element).querySelector<HTMLElement>(boxes.logs)
        : null
    if (other !== null) logs.replaceWith(other)
    fitTable(other ?? logs, (source ?? drawing).logs)
  }
  // The words can be read and scrolled, but no control works yet.
  for (const control of frame.querySelectorAll<HTMLElement>('[data-slide], button:not(p *)'))
    control.inert = true
}
