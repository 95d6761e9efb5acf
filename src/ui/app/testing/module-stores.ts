import type { StoreApi } from 'zustand/vanilla'

/** Test files share their modules, so the stores of modules are reset before each test. */
export const moduleStores: StoreApi<unknown>[] = []

/** Leaves out the stores that `open` creates. They belong to one page, and a reset would wake its listeners. */
export function withOwnStores<T>(open: () => T): T {
  const count = moduleStores.length
  const opened = open()
  moduleStores.length = count
  return opened
}
