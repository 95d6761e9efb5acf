import { expect } from 'vitest'

import { textOf, waitFor } from './open-app'

/** The elements of the page that match a selector. */
export function all(selector: string): readonly HTMLElement[] {
  return [...document.querySelectorAll<HTMLElement>(selector)]
}

/** The first element that matches a selector, once it is there. */
export function one(selector: string): Promise<HTMLElement> {
  return waitFor(() => {
    const [found] = all(selector)
    if (found === undefined) throw new Error(`Nothing matches ${selector}.`)
    return found
  })
}

/** The text of each element that matches a selector. */
export function textsOf(selector: string): readonly string[] {
  return all(selector).map((element) => textOf(element))
}

/** An attribute of each element that matches a selector. */
export function attributesOf(selector: string, name: string): readonly (string | null)[] {
  return all(selector).map((element) => element.getAttribute(name))
}

/** Waits until the elements that match a selector have exactly these texts. */
export async function seesTexts(selector: string, texts: readonly unknown[]): Promise<void> {
  await waitFor(() => expect(textsOf(selector)).toEqual(texts))
}

/** Waits until `read` returns this value. For what changes in a store, and not on the page. */
export async function becomes(read: () => unknown, value: unknown): Promise<void> {
  await waitFor(() => expect(read()).toEqual(value), { interval: 5 })
}

/** For each element that matches a selector, these attributes in one line. A missing attribute is a dash. */
export function rowsOf(selector: string, ...names: readonly string[]): readonly string[] {
  return all(selector).map((element) =>
    names.map((name) => element.getAttribute(name) ?? '-').join(' | '),
  )
}
