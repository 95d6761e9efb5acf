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
  /** Whether some columns are out of view. */
  readonly hasMore: boolean
  /** How much wider than the element its content has to be. */
  readonly overflow: number
  readonly onScroll: () => void
  /** Scrolls until this index is the first. Null follows again. */
  readonly scrollTo: (first: number | null) => void
}

/** In pixels. Browsers make no element much wider, so the user moves through a longer log by its strip alone. */
const maxOverflow = 10_000_000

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
  const isScrolled = (max - min) * step <= maxOverflow
  const left = isScrolled ? (first - min) * step : 0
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

  const overflow = isScrolled ? (max - min) * step : 0
  return { first, isFollowing: chosen === null, hasMore: max > min, overflow, onScroll, scrollTo }
}
