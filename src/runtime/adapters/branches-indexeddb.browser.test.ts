import { expect, it } from 'vitest'

import { openIndexedDbBranches } from './branches-indexeddb'

it('keeps the branches of a cluster with their recordings, for later pages', async () => {
  const cluster = `branches-${crypto.randomUUID()}`
  const page = await openIndexedDbBranches(cluster)
  const put = (id: string, at: number, name = id, deleted: readonly string[] = []) =>
    page.put({ id, name, length: 7, at }, `recording of ${id} at ${at}`, deleted)
  await put('a', 1)
  await put('b', 2)
  await put('a', 3, 'a, renamed')
  await put('c', 4, 'c', ['b'])
  page.close()

  const later = await openIndexedDbBranches(cluster)
  expect((await later.list()).map(({ name }) => name)).toEqual(['c', 'a, renamed'])
  expect(await later.read('a')).toBe('recording of a at 3')
  expect(await later.read('b')).toBeNull()
  later.close()
  const other = await openIndexedDbBranches(`${cluster}-2`)
  expect(await other.list()).toEqual([])
  other.close()
})
