import { useLayoutEffect, useRef, useState, type HTMLAttributes, type RefObject } from 'react'

/** Pixels that stay visible around a row, so that its neighbours show. */
const margin = 32

interface Follow {
  /** Whether the user points at the list, or moves through it by keys. */
  readonly isInside: boolean
  readonly paneProps: HTMLAttributes<HTMLDivElement> & { ref: RefObject<HTMLDivElement | null> }
}

/**
 * Scrolls a list whenever `news` changes. Live, it shows the newest row, unless the user has scrolled away or is in the
 * list. In the past, it shows the current row, or its current substep.
 */
export function useFollow(isLive: boolean, news: unknown): Follow {
  const ref = useRef<HTMLDivElement>(null)
  const hasScrolledAway = useRef(false)
  const [isInside, setInside] = useState(false)
  const isHeld = isLive && isInside
  useLayoutEffect(() => {
    hasScrolledAway.current = false
  }, [isLive])
  useLayoutEffect(() => {
    const pane = ref.current
    if (pane === null || isHeld) return undefined
    const follow = () => {
      if (!isLive) reveal(pane, [...pane.querySelectorAll('[aria-current]')].at(-1) ?? null)
      else if (!hasScrolledAway.current) reveal(pane, pane.querySelector('ol > :last-child'))
    }
    follow()
    // The pane may get its size later, in a tab that was hidden.
    const observer = new ResizeObserver(follow)
    observer.observe(pane)
    return () => observer.disconnect()
  }, [isLive, isHeld, news])
  const paneProps: Follow['paneProps'] = {
    ref,
    onScroll({ currentTarget: pane }) {
      const end = pane.querySelector('ol')?.getBoundingClientRect().bottom ?? 0
      hasScrolledAway.current = end - pane.getBoundingClientRect().bottom > 2 * margin
    },
    onPointerEnter: ({ pointerType }) => setInside(pointerType === 'mouse'),
    onPointerLeave: () => setInside(false),
    onFocus: ({ target }) => target.matches(':focus-visible') && setInside(true),
    onBlur: ({ currentTarget }) => currentTarget.matches(':hover') || setInside(false),
  }
  return { isInside, paneProps }
}

/** Scrolls the pane and never the page, where the picture would move out of view. The top of a tall row wins. */
export function reveal(pane: Element, row: Element | null): void {
  if (row === null) return
  const [outer, inner] = [pane.getBoundingClientRect(), row.getBoundingClientRect()]
  const around = Math.max(0, Math.min(margin, (outer.height - inner.height) / 2))
  const above = inner.top - around - outer.top
  const below = inner.bottom + around - outer.bottom
  pane.scrollTop += Math.min(above, Math.max(0, below))
  passCutRow(pane, row)
}

/** Scrolls past a row that the pane's upper edge cuts. The style sheet leaves room for that after the last row. */
function passCutRow(pane: Element, revealed: Element): void {
  const edge = pane.getBoundingClientRect().top
  for (const row of revealed.parentElement?.children ?? []) {
    if (row === revealed) return
    const { top, bottom } = row.getBoundingClientRect()
    if (top < edge - 0.5 && bottom > edge) {
      pane.scrollTop += bottom - edge
      return
    }
  }
}
