import { createStore } from 'zustand/vanilla'

/**
 * A text for screen readers. Each announcement is a new object, so that a repeated text is
 * announced again.
 */
export interface Spoken {
  readonly text: string
}

export const spokenStore = createStore<Spoken>(() => ({ text: '' }))

/** Announces a text through the page's only live region, so that announcements do not overlap. */
export function speak(text: string): void {
  spokenStore.setState({ text }, true)
}
