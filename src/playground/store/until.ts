import type { StoreApi } from 'zustand/vanilla'

/** Resolves once a store's state passes a test, which may be at once. */
export function until<S>(store: StoreApi<S>, test: (state: S) => boolean): Promise<void> {
  return new Promise((resolve) => {
    const check = (state: S) => {
      if (!test(state)) return
      unsubscribe()
      resolve()
    }
    const unsubscribe = store.subscribe(check)
    check(store.getState())
  })
}
