import { expect, it } from 'vitest'

import { begin, open } from './disk/database-indexeddb'

it.each([
  [true, 'abort'],
  [false, 'complete'],
])('pagehide with persisted=%s ends a transaction with %s', async (persisted, outcome) => {
  const database = await open(`test-${crypto.randomUUID()}`)
  const transaction = begin(database, 'readwrite')
  if (typeof transaction === 'string') throw new Error(transaction)
  transaction.objectStore('segments').put('x', 1)
  dispatchEvent(new PageTransitionEvent('pagehide', { persisted }))
  const end = await new Promise<Event>(
    (resolve) => (transaction.oncomplete = transaction.onabort = resolve),
  )
  database.close()
  expect(end.type).toBe(outcome)
})
