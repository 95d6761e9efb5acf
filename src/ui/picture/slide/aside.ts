import type { ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'

export interface Aside {
  readonly element: HTMLElement
  readonly remove: () => void
}

/** Shows pictures beside the screen, and resolves when they are drawn. */
export async function showAside(
  className: string | undefined,
  pictures: ReactNode,
): Promise<Aside> {
  const aside = drawAside(className, pictures)
  await untilDrawn(aside.element)
  return aside
}

/**
 * Puts pictures beside the screen at once, in the light theme. They have a root of their own, since the page may
 * arrange itself anew, for example for the width of paper.
 */
export function drawAside(className: string | undefined, pictures: ReactNode): Aside {
  const element = document.createElement('div')
  element.className = className ?? ''
  element.dataset['theme'] = 'light'
  element.inert = true
  document.body.append(element)
  const root = createRoot(element)
  flushSync(() => root.render(pictures))
  const remove = () => {
    root.unmount()
    element.remove()
  }
  return { element, remove }
}

/** Resolves when the pictures have measured themselves, and have their lazy parts and what threads compute for them. */
export async function untilDrawn(element: HTMLElement): Promise<void> {
  const isDrawn =
    ':has([data-supposed], [data-server][data-role], [data-view=logs] [data-head], [data-history][data-ready], [data-timing] [aria-busy=false], [role=alert])'
  const lacksInset = '[data-inset]:not(:has([data-ready], [role=alert]))'
  const lacksLogs =
    ':is([data-view=both], [data-view=logs]):not(:has([data-loading=false], [role=alert]))'
  do await new Promise(requestAnimationFrame)
  while (
    element.querySelector(
      `[data-slide]:not(${isDrawn}), ${lacksInset}, ${lacksLogs}, [data-reading]`,
    ) !== null
  )
}
