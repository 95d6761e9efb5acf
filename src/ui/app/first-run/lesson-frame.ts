import type { LessonPage, StepLabel } from '../../../route'

/** The words of each lesson, by its name. The build writes them (`lesson-texts.ts`). */
export type LessonTexts = Readonly<
  Record<string, { readonly title: string; readonly steps: readonly StepText[] }>
>

interface StepText {
  readonly text: string
  /** All that an address may call the step. */
  readonly labels: readonly StepLabel[]
}

/**
 * Shows a lesson's title and sentence about where the app will draw them, until it has. The middle of the page stays
 * uncovered, for whatever the app has to say meanwhile.
 */
export function showLessonFrame(texts: LessonTexts, { name, step }: LessonPage): void {
  const root = document.getElementById('root')
  const { title, steps = [] } = texts[name] ?? {}
  const sentence = steps.find(({ labels }) => step === null || labels.includes(step))?.text
  const isDrawn = () => root?.querySelector('[data-sentence]:not(:empty), [role=alert]') != null
  if (root === null || title === undefined || sentence === undefined || isDrawn()) return
  const frame = element('div', '', frameStyle)
  frame.id = 'lesson-frame'
  const panel = element('div', '', panelStyle)
  panel.append(element('p', sentence, 'font-size: 1.3em; max-width: 44em'))
  frame.append(element('p', title, titleStyle), panel)
  document.body.append(frame)
  const observer = new MutationObserver(() => isDrawn() && remove())
  function remove(): void {
    observer.disconnect()
    frame.remove()
  }
  observer.observe(root, { subtree: true, childList: true, characterData: true })
  addEventListener('popstate', remove, { once: true })
}

function element(tag: string, text: string, style: string): HTMLElement {
  const made = document.createElement(tag)
  made.textContent = text
  made.style.cssText = style
  return made
}

const frameStyle = `position: fixed; inset: 0; z-index: 10; display: grid; align-content: space-between;
  font-size: max(14px, min(1.25vw, 2.223vh)); line-height: 1.35; pointer-events: none`
const titleStyle = `padding: 0.8em 1.8em; font-size: 1.1em; font-weight: 600; background: var(--surface);
  pointer-events: auto`
const panelStyle = `min-height: 12.5em; padding: 1.1em 2em; border-top: 1px solid var(--hairline); background: var(--bg);
  pointer-events: auto`
