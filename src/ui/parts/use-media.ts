import { useCallback, useSyncExternalStore } from 'react'

/** Whether a media query matches. Updates when that changes. Without a browser, none does. */
export function useMedia(query: string): boolean {
  const subscribe = useCallback(
    (listener: () => void) => {
      const list = listOf(query)
      list.addEventListener('change', listener)
      return () => list.removeEventListener('change', listener)
    },
    [query],
  )
  return useSyncExternalStore(
    subscribe,
    () => listOf(query).matches,
    () => false,
  )
}

export function useIsPhone(): boolean {
  return useMedia('(width < 37.5rem)')
}

/** Whether the window is that of a phone, upright or on its side. */
export function useIsSmallWindow(): boolean {
  return useMedia('(width < 37.5rem), (height < 31.25rem)')
}

const lists = new Map<string, MediaQueryList>()

/** One for each query, because every message in flight uses it. */
function listOf(query: string): MediaQueryList {
  const list = lists.get(query) ?? matchMedia(query)
  lists.set(query, list)
  return list
}
