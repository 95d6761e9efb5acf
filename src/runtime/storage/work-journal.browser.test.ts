import { expect, it, onTestFinished } from 'vitest'

import { storageKeys } from './keys'
import { openStored } from './stored'
import { openJournal } from './work-journal'

const mappings = openStored(storageKeys.traceMapping)

/** Returns a function that takes local storage back to now, as a browser does that is killed before it has written it. */
function rememberDisk(): () => void {
  const written = Object.entries<string>(localStorage)
  return () => {
    localStorage.clear()
    for (const [key, value] of written) localStorage.setItem(key, value)
  }
}

it('repeats the writes and removals that a killed browser has lost, and no others', async () => {
  await openJournal()
  for (const name of ['changed', 'removed', 'elsewhere']) mappings.write(name, 'old')
  // A tab of an earlier release keeps no journal.
  localStorage.setItem('raft-trace/elsewhere', '"newer"')
  const kill = rememberDisk()
  mappings.write('changed', 'new')
  mappings.remove('removed')
  kill()
  const heard: unknown[] = []
  onTestFinished(mappings.subscribe(() => heard.push(mappings.read('changed'))))
  await openJournal()
  expect(heard).toContain('new')
  const found = ['changed', 'removed', 'elsewhere'].map((name) => mappings.read(name))
  expect(found).toEqual(['new', null, 'newer'])
})
