import { fireEvent } from '@testing-library/dom'
import { expect, onTestFinished } from 'vitest'

import { openApp, textOf, waitFor, type OpenedApp } from './open-app'
import { all, find } from './read-page'

/** A lesson with one step of each kind. The wording of the course can change without changing it. */
export const shortLesson = `title "Two questions"
about "A short lesson."
source "§5.2, Figure 8"
cluster S1 S2 S3
say "All three wait."
timeout S1
say "S1 asks in round {S1.term}."
step asks
look S1
ask "Who wins?"
right S1 "It asked first."
wrong S2 "It has not asked."
wrong "No one" "Two of three are enough."
settle
put A x=1 @S1
settle
skip "A writes x."
crash S3
say "S3 is down."
step down
pick "Who runs?"
right S1 "It answers."
right S2 "It answers."
wrong S3 "It is down."
`

/** Opens a page for a reader who prefers less motion, so that no step takes any time. */
export async function openSlides(...options: Parameters<typeof openApp>): Promise<OpenedApp> {
  setReducedMotion(true)
  onTestFinished(() => setReducedMotion(false))
  return openApp(...options)
}

export function setReducedMotion(isReduced: boolean): void {
  const { happyDOM } = window as unknown as {
    happyDOM: { settings: { device: { prefersReducedMotion: string } } }
  }
  happyDOM.settings.device.prefersReducedMotion = isReduced ? 'reduce' : 'no-preference'
}

/** Waits until the slide has this sentence, and its servers have arrived. */
export async function says(sentence: string | RegExp): Promise<void> {
  await waitFor(() => {
    const said = find('[data-sentence][aria-busy=false]').textContent
    if (typeof sentence === 'string') expect(said).toBe(sentence)
    else expect(said).toMatch(sentence)
  })
}

/** The row below a slide: `(Back) | Next | 1 of 3`. A button in brackets is disabled. */
export function stepRow(): string {
  return [...find('nav[aria-label=Steps]').children]
    .map((part) => {
      const label = part.getAttribute('aria-label') ?? textOf(part)
      return part.matches(':disabled') ? `(${label})` : label
    })
    .join(' | ')
}

/** Clicks a step on the slide's timeline: its dot, or its share of a lesson's bar. Steps are counted from 1. */
export function clickStep(step: number): void {
  const line = find('[role=slider][aria-label="Shown step"]')
  line.getBoundingClientRect = () => new DOMRect(0, 0, 100, 24)
  const dot = all('i', line)[step - 1]
  const share = 100 / Number(line.getAttribute('aria-valuemax'))
  const clientX = dot === undefined ? (step - 0.5) * share : Number.parseFloat(dot.style.left)
  fireEvent.pointerDown(line, { clientX })
  fireEvent.pointerUp(line, { clientX })
}

export function questionForm(): HTMLElement {
  return find('fieldset[data-waiting]')
}

/** The answers to the slide's question, in the order of the alphabet, each with its marks. */
export function answerMarks(): readonly string[] {
  return all('button[aria-pressed]', questionForm())
    .map((button) => {
      const { right } = button.dataset
      const pressed = button.getAttribute('aria-pressed') === 'true' ? ', pressed' : ''
      const judged = right === undefined ? '' : right === 'true' ? ', right' : ', wrong'
      return textOf(button) + pressed + judged
    })
    .toSorted()
}
