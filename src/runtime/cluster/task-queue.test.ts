import { expect, it } from 'vitest'

import { loadOnce } from './task-queue'

it('loads when it is needed, once, and again after a failure', async () => {
  let tries = 0
  const load = loadOnce(async () => {
    tries++
    if (tries === 1) throw new Error('no network')
    return tries
  })
  expect(tries).toBe(0)
  await expect(load()).rejects.toThrow('no network')
  expect(await Promise.all([load(), load()])).toEqual([2, 2])
  expect(await load()).toBe(2)
})
