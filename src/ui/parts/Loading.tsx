import { useLayoutEffect, type ReactNode } from 'react'

/** The regions that wait for a lazy part. */
const waiting = new Set<() => void>()

interface LoadingProps {
  /** Called whenever a lazy part has arrived. */
  readonly onLoad: () => void
  readonly children: ReactNode
}

/** React's own retry keeps a fallback on the screen for 300 ms, even if the part is there after 10. An update doesn't wait. */
export function Loading({ onLoad, children }: LoadingProps): ReactNode {
  useLayoutEffect(() => {
    waiting.add(onLoad)
    return () => void waiting.delete(onLoad)
  }, [onLoad])
  return children
}

export function tellLoaded(): void {
  for (const onLoad of waiting) onLoad()
}
