import { createElement as h, Fragment, Suspense, use, type ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'

import { createDice, type Dice } from '../../../core/lib/dice'
import { originalText } from './originals'
import { startTranslator, type TranslatorName } from './testing/translators'
import { allowTranslation } from './translation'

const translators: readonly TranslatorName[] = [
  'Chrome',
  'Edge',
  'Firefox',
  'Safari',
  'text by text',
]

beforeAll(allowTranslation)

interface Page {
  readonly element: HTMLElement
  /** Draws, and waits until the translator has answered. Throws what React throws. */
  readonly show: (content: ReactNode) => Promise<void>
}

function openPage(): Page {
  const element = document.body.appendChild(document.createElement('div'))
  const errors: unknown[] = []
  const root = createRoot(element, { onUncaughtError: (error) => errors.push(error) })
  onTestFinished(() => {
    root.unmount()
    element.remove()
  })
  async function show(content: ReactNode): Promise<void> {
    flushSync(() => root.render(h('div', null, content)))
    await observersDone()
    expect(errors).toEqual([])
  }
  return { element, show }
}

/** Observers run in microtasks, so all of them are done by the next task. */
function observersDone(): Promise<unknown> {
  const { port1, port2 } = new MessageChannel()
  port2.postMessage(null)
  return new Promise((resolve) => (port1.onmessage = resolve))
}

function translateAs(name: TranslatorName): void {
  onTestFinished(startTranslator(name))
}

const withoutMarks = (element: Element) => element.textContent.replaceAll(/[‹›]/gu, '')
const kept = (element: Element) =>
  [...element.querySelectorAll('[translate=no]')].map((name) => name.textContent)

/** Texts, numbers and elements, some with keys. Two in a row make React insert, move, change and remove each kind. */
function randomContent(dice: Dice, depth = 0): readonly ReactNode[] {
  const words = ['the leader ', 'votes ', 'nextIndex ', 'S1 ', 'colour=red ', ', ', '', 7, null]
  const keys = ['one', 'two', 'three', 'four']
  return Array.from({ length: dice.integer(0, 4) }, () => {
    if (depth === 3 || dice.fraction() < 0.6) return words[dice.integer(0, words.length - 1)]
    const [key = ''] = keys.splice(dice.integer(0, keys.length - 1), 1)
    const type = { one: 'b', two: 'i', three: 'div' }[key] ?? Fragment
    return h(type, { key }, ...randomContent(dice, depth + 1))
  })
}

describe.each(translators)('translated as by %s', (name) => {
  it('any series of contents says what it says in English', async () => {
    const [english, page] = [openPage(), openPage()]
    english.element.translate = false
    translateAs(name)
    const dice = createDice(1, name)
    for (let i = 0; i < 400; i++) {
      const content = h('div', null, ...randomContent(dice))
      await Promise.all([english.show(content), page.show(content)])
      expect(withoutMarks(page.element)).toBe(english.element.textContent)
      expect(originalText(page.element)).toBe(english.element.textContent)
    }
  })

  it('a translation may begin in the middle of a visit', async () => {
    const { element, show } = openPage()
    await show(h('p', null, 'Step ', 1, ' of three'))
    translateAs(name)
    await show(h('p', null, 'Step ', 2, ' of three'))
    expect(withoutMarks(element)).toBe('Step 2 of three')
    expect(element.textContent).toMatch(/^‹Step/u)
  })

  it('a text that waits for a lazy part is hidden, and comes back', async () => {
    const { element, show } = openPage()
    const never = new Promise<string>(() => {})
    const Lazy = ({ isLoaded }: { readonly isLoaded: boolean }) => (isLoaded ? 'here' : use(never))
    const region = (isLoaded: boolean) =>
      h(Suspense, { fallback: 'loading' }, 'The log is ', h(Lazy, { isLoaded }))
    translateAs(name)
    await show(region(true))
    await show(region(false))
    expect(withoutMarks(element)).toBe('loading')
    await show(region(true))
    expect(withoutMarks(element)).toBe('The log is here')
  })

  it('names in a sentence are kept from the translator, and the words around them are not', async () => {
    const { element, show } = openPage()
    translateAs(name)
    await show(h('p', null, 'The leader lowers ', 'nextIndex', ' after put colour=red.'))
    expect(element.textContent).toBe('‹The leader lowers ›nextIndex‹ after ›put colour=red.')
  })
})

it('a change leaves the translations of other sentences and the focus alone', async () => {
  const { element, show } = openPage()
  const content = (term: number) =>
    h('div', null, 'Servers', h('p', null, 'term ', term, h('button', null, 'Crash')))
  translateAs('Chrome')
  await show(content(1))
  const [heading, , label] = element.querySelectorAll(':not(font) > font')
  element.querySelector('button')?.focus()
  await show(content(2))
  expect(element.textContent).toBe('‹Servers›‹term 2›‹Crash›')
  expect([heading?.isConnected, label?.isConnected]).toEqual([true, true])
  expect(document.activeElement?.tagName).toBe('BUTTON')
})

it('a word that the translation has moved out of its element does not stay behind', async () => {
  const { element, show } = openPage()
  const sentence = (role: string) => h('p', null, 'It is ', h('b', null, role), ' now')
  await show(sentence('leader'))
  element.querySelector('p')?.firstChild?.replaceWith('‹It is leader›')
  element.querySelector('b')?.replaceChildren()
  await show(sentence('follower'))
  expect(element.textContent).toBe('It is follower now')
})

it('inline elements that the translation has reordered go back to their places', async () => {
  const { element, show } = openPage()
  const sentence = (verb: string) => h('p', null, h('b', null, 'one'), verb, h('i', null, 'two'))
  await show(sentence(' asks '))
  const paragraph = element.querySelector('p')
  paragraph?.append(...[...paragraph.childNodes].toReversed())
  await show(sentence(' answers '))
  expect(element.textContent).toBe('one answers two')
})

it.each(['the same text', 'a new text'])('“Show original” may put back %s', async (kind) => {
  const { element, show } = openPage()
  await show(h('p', null, 'term ', 1))
  const text = element.querySelector('p')?.firstChild ?? new Text()
  const font = Object.assign(document.createElement('font'), { textContent: '‹term ›' })
  text.replaceWith(font)
  await observersDone()
  font.replaceWith(kind === 'the same text' ? text : 'term ')
  await show(h('p', null, 'index ', 2))
  expect(element.innerHTML).toBe('<div><p>index 2</p></div>')
})

it.each([
  ['AppendEntries has prevLogIndex 3.', ['AppendEntries', 'prevLogIndex']],
  ['The field leader_commit is missing.', ['leader_commit']],
  ['The names are S1.currentTerm and others.', ['S1.currentTerm']],
  ['It answers with colour=“dark red”, then (size+=2).', ['colour=“dark red”', 'size+=2']],
  ['S2 commits “set city=Köln if it is absent”.', ['S2', '“set city=Köln if it is absent”']],
  ['get colour returns purple', ['get colour', 'purple']],
  ['A client sends get x (local).', ['get x (local)']],
  ['S2 commits x=1 in term 2, and the others get a copy.', []],
])('the names kept in “%s” are %j', async (sentence, names) => {
  const { element, show } = openPage()
  translateAs('Chrome')
  await show(sentence)
  expect(kept(element)).toEqual(names)
  expect(withoutMarks(element)).toBe(sentence)
})

it('listed names are kept where they stand as whole words', async () => {
  const { element, show } = openPage()
  translateAs('Chrome')
  const list = { 'data-untranslated': JSON.stringify(['main', 'main (2)']) }
  await show(h('p', list, 'A leader remains in main, but not in main (2).'))
  expect(kept(element)).toEqual(['main', 'main (2)'])
})

it('a server’s name is kept from a translator that has changed it', async () => {
  const { element, show } = openPage()
  await show('S2 wins')
  expect(kept(element)).toEqual([])
  element.firstChild?.firstChild?.replaceWith('С2 побеждает')
  await observersDone()
  expect(kept(element)).toEqual(['S2'])
})
