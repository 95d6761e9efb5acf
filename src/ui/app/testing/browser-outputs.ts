import { waitFor } from '@testing-library/dom'
import { expect, onTestFinished, vi } from 'vitest'

/** What the page sends to the printer when `act` is done. The page is told that the printing is over. */
export async function printedBy(act: () => Promise<void>): Promise<HTMLElement> {
  const sheets: Node[] = []
  replaceGlobal('print', () => sheets.push(document.body.lastElementChild?.cloneNode(true) as Node))
  await act()
  await waitFor(() => expect(sheets).toHaveLength(1))
  dispatchEvent(new Event('afterprint'))
  expect(document.querySelector('body > [inert]')).toBeNull()
  return sheets[0] as HTMLElement
}

/** The file that the page saves when `act` is done. */
export async function savedBy(act: () => Promise<void>): Promise<File> {
  const created = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:saved')
  const clicked = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue()
  try {
    await act()
    await waitFor(() => expect(clicked).toHaveBeenCalledOnce())
    const blob = created.mock.calls[0]?.[0] as Blob
    const { download } = clicked.mock.contexts[0] as HTMLAnchorElement
    return new File([await blob.text()], download, { type: blob.type })
  } finally {
    created.mockRestore()
    clicked.mockRestore()
  }
}

/** Returns a function that scrolls an element into the view or out of it. Until then, nothing is in view. */
export function controlScrolling(): (element: Element, isInView?: boolean) => Promise<void> {
  type Listener = (entries: readonly { readonly isIntersecting: boolean }[]) => void
  const listeners = new Map<Element, Listener>()
  replaceGlobal('IntersectionObserver', function (listener: Listener) {
    return { observe: (element: Element) => listeners.set(element, listener), disconnect() {} }
  })
  return async (element, isIntersecting = true) => {
    await waitFor(() => expect(listeners.has(element)).toBe(true))
    listeners.get(element)?.([{ isIntersecting }])
  }
}

/** Replaces a global of the browser until the test ends. */
export function replaceGlobal(name: string, value: unknown): void {
  const before = Object.getOwnPropertyDescriptor(globalThis, name)
  Object.defineProperty(globalThis, name, { configurable: true, writable: true, value })
  onTestFinished(() => {
    if (before === undefined) Reflect.deleteProperty(globalThis, name)
    else Object.defineProperty(globalThis, name, before)
  })
}
