import { useLayoutEffect, useState } from 'react'
import { flushSync } from 'react-dom'

import { yieldToBrowser } from '../../../runtime/cluster/task-queue'
import type { Debugger } from '../../../playground/debug/debugger'
import { useStores } from '../../parts/stores'
import type { FeedRow } from './feed-rows'
import { keyOf, readDetails } from './row-sentences'
import type { RunRow } from './run-rows'

type Details = Map<string, readonly FeedRow[]>

/** Outlives the list, because an old event must be folded again to be read. */
const caches = new WeakMap<Debugger, Details>()
const mostCached = 2000
/** Milliseconds of reading before the page gets the thread back. */
const sliceMs = 12

/** Reads the sentences of these rows, newest first. The result looks up those that have arrived. */
export function useDetails(
  branch: string,
  rows: readonly RunRow[],
): (row: RunRow) => readonly FeedRow[] {
  const { cluster } = useStores()
  const [read, setRead] = useState(() => ({ details: cacheOf(cluster) }))
  // New events are in memory, so their sentences arrive before the browser paints.
  useLayoutEffect(() => {
    let isWanted = true
    const details = cacheOf(cluster)
    const readMissing = async () => {
      const missing = rows.filter((row) => !details.has(cacheKey(branch, row)))
      let sliceEnd = performance.now() + sliceMs
      for (const row of missing) {
        if (!isWanted) return
        details.set(cacheKey(branch, row), await readDetails(cluster, branch, row))
        if (row !== missing.at(-1) && performance.now() < sliceEnd) continue
        flushSync(() => setRead({ details }))
        await yieldToBrowser()
        sliceEnd = performance.now() + sliceMs
      }
    }
    if (details.size > mostCached)
      keepOnly(details, new Set(rows.map((row) => cacheKey(branch, row))))
    void readMissing()
    return () => {
      isWanted = false
    }
  }, [cluster, branch, rows])
  return (row) => read.details.get(cacheKey(branch, row)) ?? []
}

function cacheOf(cluster: Debugger): Details {
  const details: Details = caches.get(cluster) ?? new Map()
  caches.set(cluster, details)
  return details
}

function cacheKey(branch: string, row: RunRow): string {
  return `${branch} ${keyOf(row)} ${row.event}`
}

function keepOnly(details: Details, keys: ReadonlySet<string>): void {
  for (const key of details.keys()) if (!keys.has(key)) details.delete(key)
}
