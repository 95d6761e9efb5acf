import { expect, it } from 'vitest'
import { page, userEvent } from 'vitest/browser'

import { button, first, goTo, inView, openPage, shows } from '../../../ui/app/testing/laid-out-page'
import { patiently } from '../../../core/lib/testing/patiently'
import { exercises } from '../../workshop/exercises'

const headline = '[data-testid=workshop-verdict]'
const ring = 'main [aria-label=Servers]'

it('a phone on its side shows the whole ring beside the verdict', async () => {
  const box = (selector: string) => first(selector).getBoundingClientRect()
  await openPage('#/learn/workshop/the-vanishing-entry', [844, 390])
  await inView(1, headline)
  await patiently(() => expect(box(ring).bottom - box('main footer').top).toBeLessThanOrEqual(1))
})

it('no message covers a word, in any move of a failure', async () => {
  const shownMove = () =>
    Number((page.getByLabelText('Go to move').element() as HTMLInputElement).value)
  await openPage('#/learn/workshop/the-vanishing-entry', [1280, 720])
  await shows(headline, /^Forbidden$/u)
  await patiently(() => expect(messages()).not.toEqual([]))
  for (let move = shownMove(); move > 0; move--) {
    await patiently(() => expect(shownMove()).toBe(move))
    await patiently(() => expect(messagesOnWords()).toEqual([]))
    await userEvent.keyboard('{ArrowLeft}')
  }
})

it('the first marked line is in view, and a link leads to a marked line that is not', async () => {
  await openPage('#/learn/workshop/committed-but-not-safe', [1280, 720])
  await shows(headline, /^Forbidden$/u)
  await patiently(async () => expect(await linesInView()).toContain(148))
  expect(await linesInView()).not.toContain(3)
  button('line 3').element().focus()
  await userEvent.keyboard('{Enter}')
  await patiently(async () => expect(await linesInView()).toContain(3))
})

it('at least 12 of the first 14 repairs open with the wrong line in view', async () => {
  await openPage('#/learn/workshop', [1280, 720])
  const hidden: string[] = []
  for (const { name, title, code, solution } of exercises.slice(0, 14)) {
    goTo(`#/learn/workshop/${name}`)
    await shows('h1', title)
    await inView(0.99, '[aria-label=Variables]')
    const right = solution.split('\n')
    const wrongLine = 1 + code.split('\n').findIndex((line, i) => line !== right[i])
    if (!(await linesInView()).includes(wrongLine)) hidden.push(name)
  }
  expect(hidden.length, `Out of view: ${hidden.join(', ')}`).toBeLessThanOrEqual(2)
})

function messages(): readonly Element[] {
  return [...first(ring).querySelectorAll('[data-message] button > span')]
}

/** The names of the messages that cover a server's words. */
function messagesOnWords(): readonly unknown[] {
  const words = [...first(ring).querySelectorAll('[data-label], text')]
    .filter((word) => word.checkVisibility({ visibilityProperty: true }))
    .map((word) => word.getBoundingClientRect())
  const overlap = (a: DOMRect, b: DOMRect) =>
    a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
  return messages()
    .filter((message) => words.some((word) => overlap(message.getBoundingClientRect(), word)))
    .map(({ parentElement }) => parentElement?.ariaLabel)
}

/** The numbers of the lines that are wholly in the editor's view, once it has scrolled. */
async function linesInView(): Promise<readonly number[]> {
  const scroller = await patiently(
    () =>
      first('[aria-label=Editor] > div').shadowRoot?.querySelector('.cm-scroller') ??
      expect.unreachable(),
  )
  // The editor measures and scrolls in the frame after a change.
  for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame)
  const view = scroller.getBoundingClientRect()
  return [...scroller.querySelectorAll('.cm-lineNumbers .cm-gutterElement')]
    .filter((number) => {
      const { top, bottom, height } = number.getBoundingClientRect()
      return height > 0 && top >= view.top && bottom <= view.bottom
    })
    .map(({ textContent }) => Number(textContent.replaceAll(/\D/gu, '')))
}
