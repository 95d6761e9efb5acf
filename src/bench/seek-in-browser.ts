import { spillName } from '../adapters/disk/database-indexeddb'
import { createIndexedDbSpill } from '../adapters/spill-indexeddb'
import { usedBytes } from './heap'
import type { Report } from './report'
import { measureSeek } from './seek'

/** The same in the browser, with the older records in IndexedDB. */
export async function seekInBrowser(): Promise<Report> {
  const spill = createIndexedDbSpill(spillName('bench-seek'))
  try {
    return await measureSeek({ spill, usedBytes, breathe })
  } finally {
    spill.close()
  }
}

function breathe(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 0))
}
