import { useRef } from 'react'

import { useFrameStore, type ReadableStore } from './use-frame-store'

/**
 * `useFrameStore` for a selector that builds nested data. The result keeps its identity while its JSON is the same, so
 * a component doesn't render for a heartbeat.
 */
export function useDataStore<S, T>(
  store: ReadableStore<S>,
  selector: (state: S) => T,
  restMs = 0,
): T {
  const last = useRef<{ readonly json: string; readonly value: T } | null>(null)
  const read = (state: S) => {
    const value = selector(state)
    const json = JSON.stringify(value)
    if (last.current?.json !== json) last.current = { json, value }
    return last.current
  }
  return useFrameStore(store, read, restMs).value
}
