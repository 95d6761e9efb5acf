type Transaction = Pick<IDBTransaction, 'abort' | 'addEventListener'>

/**
 * Aborts a transaction if the page enters the back/forward cache before its end. WebKit would freeze it there, and the
 * site's next page would wait for the database for ever. Returns the transaction.
 */
export function abortIfCached<T extends Transaction>(transaction: T): T {
  if (typeof window === 'undefined') return transaction
  const abort = ({ persisted }: PageTransitionEvent): void => {
    try {
      if (persisted) transaction.abort()
    } catch {
      // It is committing already, and needs the page no more.
    }
  }
  const listening = new AbortController()
  addEventListener('pagehide', abort, { signal: listening.signal })
  for (const end of ['complete', 'abort'])
    transaction.addEventListener(end, () => listening.abort())
  return transaction
}
