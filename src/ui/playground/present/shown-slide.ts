import { useEffect } from 'react'
import { createStore } from 'zustand/vanilla'

import type { Step } from '../../picture/layout/stage-context'
import type { SlideContent } from './Slide'

/** A step's picture and its words as plain text. */
export interface ShownSlide {
  readonly spec?: SlideContent['spec']
  readonly view?: SlideContent['view']
  readonly still?: SlideContent['still']
  /** A motion shows its messages, also if its step hides them. */
  readonly isMoving?: boolean | undefined
  /** What a talk marks as changed. A lesson says that in its `spec`. */
  readonly step?: Step | undefined
  readonly sentence: string
}

/** The step that a lesson or a talk shows, so that Share can save it. Null on other pages. */
export const shownSlideStore = createStore<ShownSlide | null>(() => null)

/** Tells Share which step the page shows. */
export function useShownSlide({ spec, view, still, isMoving, step, sentence }: ShownSlide): void {
  useEffect(() => {
    shownSlideStore.setState({ spec, view, still, isMoving, step, sentence }, true)
    return () => shownSlideStore.setState(null, true)
  }, [spec, view, still, isMoving, step, sentence])
}
