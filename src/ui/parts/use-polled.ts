import { useEffect, useEffectEvent, useState } from 'react'
import { shallow } from 'zustand/vanilla/shallow'

/**
 * Calls `read` every `ms` milliseconds, for text that would otherwise change too fast to be read. `read`
 * receives the previous result. Nothing is rendered for a result that is shallowly equal, or in a hidden tab.
 */
export function usePolled<T>(read: (before: T | null) => T, ms: number): T {
  const [value, setValue] = useState(() => read(null))
  const poll = useEffectEvent(() => {
    const next = document.hidden ? value : read(value)
    if (!shallow(value, next)) setValue(next)
  })
  useEffect(() => {
    const timer = setInterval(() => poll(), ms)
    return () => clearInterval(timer)
  }, [ms])
  return value
}
