import { useEffect, useEffectEvent, useState } from 'react'
import { shallow, useShallow } from 'zustand/shallow'

/** The values that a result depends on, or null if no result is wanted. */
type Key = readonly unknown[] | null

/**
 * Must not reject. `report` gives a result for the meantime, such as the progress. Once the result is no longer wanted,
 * the signal aborts and `report` throws.
 */
type Load<T> = (signal: AbortSignal, report: (interim: T) => void) => Promise<T>

/** Calls `load` for each new key, and returns its result. Undefined until that has come. */
export function useAsync<T>(key: Key, load: Load<T>): T | undefined {
  const last = useLastLoaded(key, load)
  return shallow(last?.key, key) ? last?.value : undefined
}

/** Like `useAsync`, but the result for an earlier key stays until the new one has come. */
export function useLastLoaded<T>(key: Key, load: Load<T>) {
  const wanted = useShallow((same: Key) => same)(key)
  const [last, setLast] = useState<{ readonly key: Key; readonly value: T }>()
  const loadNow = useEffectEvent(load)
  useEffect(() => {
    if (wanted === null) return
    const controller = new AbortController()
    const { signal } = controller
    function report(value: T): void {
      signal.throwIfAborted()
      setLast({ key: wanted, value })
    }
    void loadNow(signal, report).then((value) => signal.aborted || report(value))
    return () => controller.abort()
  }, [wanted])
  return last
}
