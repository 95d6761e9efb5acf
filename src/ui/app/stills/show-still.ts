import type { LessonFile } from '../../../course/lesson/outline'
import { demoStepIn, withDemoStep, type StepLabel } from '../../../route'
import { startPager, type StepStill, type Stills } from './pager'

export interface LessonStills extends Stills, LessonFile {
  readonly steps: readonly LessonStill[]
}

export interface LessonStill extends StepStill {
  /** All that an address may call the step, and the address that the app gives it. */
  readonly labels: readonly StepLabel[]
  readonly link: string
}

/** The app draws for the window's own size, so its picture differs a little from the still. A fade hides that. */
const fadeMs = 250

/** Shows a lesson from a step on, unless the visitor has left the address `hash` meanwhile. Its address follows the pager. */
export async function showLesson(
  stills: LessonStills,
  label: StepLabel | null,
  hash: string,
): Promise<void> {
  // With this, the app needn't wait for the texts of all lessons (`early-text.ts`).
  const source = { id: 'lesson-source', name: stills.name, content: stills.text }
  // An app that shows the lesson already would start its player anew.
  if (document.querySelector('[data-sentence]') === null)
    document.head.append(Object.assign(document.createElement('meta'), source))
  const first = stills.steps.findIndex(({ labels }) => label === null || labels.includes(label))
  await showStills(stills, first, hash, (index) => turnTo(stills.steps[index]?.link))
}

/** The same for a demo. */
export async function showDemo(stills: Stills, link: string): Promise<void> {
  const first = Math.min(demoStepIn(link) ?? 1, stills.steps.length) - 1
  await showStills(stills, first, link, (index) => turnTo(withDemoStep(link, index + 1)))
}

function turnTo(link: string | undefined): void {
  history.replaceState(history.state, '', link)
  // The app may have read the address already.
  dispatchEvent(new PopStateEvent('popstate'))
}

/** The first script has added the stills' styles. */
async function showStills(
  stills: Stills,
  first: number,
  hash: string,
  onTurn: (index: number) => void,
): Promise<void> {
  const styles = document.querySelector<HTMLLinkElement>('link#still-styles')
  // The first script requests the app meanwhile, so that the network is busy during the drawing.
  await new Promise(requestAnimationFrame)
  const root = document.getElementById('root')
  try {
    const isWanted = location.hash === hash && first >= 0 && root !== null && !isDrawn(root)
    if (isWanted && styles?.sheet?.cssRules.length)
      await showUntilDrawn(root, stills, first, onTurn)
  } finally {
    styles?.remove()
  }
}

async function showUntilDrawn(
  root: HTMLElement,
  stills: Stills,
  first: number,
  onTurn: (index: number) => void,
): Promise<void> {
  const cover = document.body.appendChild(document.createElement('div'))
  cover.id = 'still'
  cover.style.cssText = 'position: fixed; inset: 0; z-index: 10; background: var(--surface)'
  const shown = new AbortController()
  const { signal } = shown
  try {
    const pager = startPager(cover, stills, { first, onTurn, hasApp: () => isDrawn(root), signal })
    const isSamePage = await untilDrawn(root, cover, signal)
    if (isSamePage) pager.handOver(root)
    // The app's messages find their places one frame after its labels.
    if (!document.hidden)
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))
    cover.inert = true
    await cover.animate({ opacity: 0 }, fadeMs).finished
  } finally {
    shown.abort()
    cover.remove()
  }
}

/** Resolves with true when the app draws the same page, and with false if the visitor has gone on before. */
function untilDrawn(root: HTMLElement, cover: HTMLElement, signal: AbortSignal): Promise<boolean> {
  return new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (!isDrawn(root)) return
      // From now on, clicks and screen readers reach the app behind it.
      cover.inert = true
      cover.ariaHidden = 'true'
      if (isComplete(root, cover)) resolve(true)
    })
    observer.observe(root, {
      subtree: true,
      childList: true,
      characterData: true,
      attributeFilter: ['aria-busy'],
    })
    signal.addEventListener('abort', () => observer.disconnect())
    for (const type of ['keydown', 'click'])
      addEventListener(type, () => isDrawn(root) && resolve(false), { signal, capture: true })
    // The pager's own event is not trusted.
    addEventListener('popstate', ({ isTrusted }) => isTrusted && resolve(false), { signal })
  })
}

const problem = '[role=alert]:not([data-empty=true])'

/** Whether the app draws a step, or has something else to say. */
function isDrawn(root: Element): boolean {
  return root.querySelector(`[data-sentence]:not(:empty), ${problem}`) !== null
}

/** What the app has only after its first frame. It would vanish for a moment if the still went before. */
const lateParts = [
  'fieldset',
  '[data-ready]',
  '[data-timing]',
  '[data-supposed]',
  '[data-talk] [aria-busy=false]',
]

function isComplete(root: Element, cover: Element): boolean {
  const has = (page: Element, part: string) => page.querySelector(part) !== null
  const isSettled = has(root, `[data-sentence][aria-busy=false], ${problem}`)
  return isSettled || lateParts.every((part) => has(root, part) || !has(cover, part))
}
