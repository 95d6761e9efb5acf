/**
 * The page's writes to the browser's history.
 *
 * Browsers limit how often a page may write: WebKit throws after 100 calls in 10 seconds, and older versions after 100
 * in 30 seconds. So a write that is refused waits, and is tried again. Later writes wait behind it, because each must
 * reach its own entry. Meanwhile `currentEntry` returns the entry as if the writes had succeeded.
 */
interface HistoryEntry {
  readonly state: object
  readonly address: string
}

interface Write extends HistoryEntry {
  readonly method: 'pushState' | 'replaceState'
}

const retryMs = 1000

/** Oldest first, and at most one for each entry. */
const waiting: Write[] = []
let retry: ReturnType<typeof setTimeout> | undefined

export function currentEntry(): HistoryEntry {
  return waiting.at(-1) ?? { state: { ...history.state }, address: location.href }
}

/** Adds an entry that begins as a copy of the current one. */
export function pushEntry(): void {
  waiting.push({ ...currentEntry(), method: 'pushState' })
  writeWaiting()
}

export function replaceEntry(entry: HistoryEntry): void {
  const method = waiting.pop()?.method ?? 'replaceState'
  waiting.push({ ...entry, method })
  writeWaiting()
}

/** After Back, Forward or a new address, the waiting writes would overwrite another page's entry. */
export function dropWaitingWrites(): void {
  waiting.length = 0
}

function writeWaiting(): void {
  clearTimeout(retry)
  try {
    for (let write = waiting[0]; write !== undefined; write = waiting[0]) {
      history[write.method](write.state, '', write.address)
      waiting.shift()
    }
  } catch {
    retry = setTimeout(writeWaiting, retryMs)
  }
}
