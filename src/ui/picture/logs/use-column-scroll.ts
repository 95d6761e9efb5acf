import { useLayoutEffect, useRef, useState, type RefObject } from 'react'

export interface ScrollRange {
  /** The least and the greatest index that can be the first in view. */
  readonly min: number
  readonly max: number
  /** The first index in view unless the user scrolls. */
  readonly followed: number
  /** The pixels of scrolling that move the table by one column. */
  readonly step: number
}

export interface ColumnScroll {
  readonly first: number
  readonly isFollowing: boolean
  /** How much wider than the element its content has to be. */
  readonly overflow: number
  readonly onScroll: () => void
  /** Scrolls until this index is the first. Null follows again. */
  readonly scrollTo: (first: number | null) => void
}

/**
 * Turns an element's scroll position into whole columns, as a spreadsheet does: the table stays in place and
 * shows other columns. The view follows, unless the user has scrolled away.
 */
export function useColumnScroll(
  element: RefObject<HTMLElement | null>,
  { min, max, followed, step }: ScrollRange,
): ColumnScroll {
  const [chosen, setChosen] = useState<number | null>(null)
  if (chosen !== null && max <= min) setChosen(null)
  const clamp = (index: number) => Math.max(min, Math.min(max, index))
  const first = clamp(chosen ?? followed)
  const left = (first - min) * step
  // A scroll event comes later than its scroll. This tells the user's from our own.
  const knownLeft = useRef(0)
  useLayoutEffect(() => {
    if (left === knownLeft.current) return
    knownLeft.current = left
    element.current?.scrollTo({ left })
  }, [element, left])

  function scrollTo(index: number | null): void {
    setChosen(index === null || clamp(index) === followed ? null : clamp(index))
  }

  function onScroll(): void {
    const columns = Math.round((element.current?.scrollLeft ?? 0) / step)
    if (columns * step === knownLeft.current) return
    knownLeft.current = columns * step
    scrollTo(min + columns)
  }

  return { first, isFollowing: chosen === null, overflow: (max - min) * step, onScroll, scrollTo }
}
