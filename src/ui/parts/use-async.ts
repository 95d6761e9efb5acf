import { useEffect, useEffectEvent, useState } from 'react'
import { shallow, useShallow } from 'zustand/shallow'

/** The values that a result depends on, or null if no result is wanted. */
type Key = readonly unknown[] | null

/**
 * Calls `load` for each new key, and returns its result. Undefined until that has come, because the result for another
 * key is never returned. `load` must not reject. Its signal aborts when the result is no longer wanted.
 */
export function useAsync<T>(key: Key, load: (signal: AbortSignal) => Promise<T>): T | undefined {
  const wanted = useShallow((same: Key) => same)(key)
  const [last, setLast] = useState<{ readonly key: Key; readonly value: T }>()
  const loadNow = useEffectEvent(load)
  useEffect(() => {
    if (wanted === null) return
    const controller = new AbortController()
    const { signal } = controller
    void loadNow(signal).then((value) => signal.aborted || setLast({ key: wanted, value }))
    return () => controller.abort()
  }, [wanted])
  return shallow(last?.key, key) ? last?.value : undefined
}
