import { createStore } from 'zustand/vanilla'

import type { SlideContent } from './Slide'

/** A step's picture and its words as plain text. */
export interface SlideFrame {
  readonly spec?: SlideContent['spec']
  readonly view?: SlideContent['view']
  readonly still?: SlideContent['still']
  readonly sentence: string
}

/** The step that a lesson shows, so that Share can save it. Null on other pages. */
export const shownSlideStore = createStore<SlideFrame | null>(() => null)
