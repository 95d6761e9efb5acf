import { afterAll, vi } from 'vitest'

// Test files share their modules. A lazy import that outlasts its file fails, and then fails for every later file too.
afterAll(() => vi.dynamicImportSettled())
