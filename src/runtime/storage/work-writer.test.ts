import { beforeEach, expect, it, vi } from 'vitest'

import { stubStorage } from './testing/fake-storage'
import { saveWork, unsavedWork, withdrawWork, type Work } from './work-writer'

let isFull = false
let disk: string[] = []

beforeEach(() => {
  stubStorage()
  isFull = false
  disk = []
})

function work(id: string, what: string, write?: Work['write']): Work {
  function writeNow(): void {
    if (isFull) throw new Error('No room')
    disk.push(what)
  }
  return { id, what, write: write ?? writeNow, file: () => new File([what], id) }
}

const listed = (): readonly string[] => unsavedWork.getState().map(({ what }) => what)
const asksBeforeLeaving = (): boolean =>
  !dispatchEvent(new Event('beforeunload', { cancelable: true }))

it('lists the newest version of failed work, and asks before leaving until it is withdrawn', async () => {
  expect(await saveWork(work('a', 'first'))).toBe(true)
  expect(asksBeforeLeaving()).toBe(false)
  isFull = true
  expect(await saveWork(work('a', 'second'))).toBe(false)
  await saveWork(work('a', 'third'))
  expect([listed(), asksBeforeLeaving()]).toEqual([['third'], true])
  withdrawWork('a')
  expect([listed(), asksBeforeLeaving()]).toEqual([[], false])
})

it.each<[string, () => unknown]>([
  ['other work is saved', () => saveWork(work('b', 'other'))],
  ['the page is hidden', () => dispatchEvent(new Event('visibilitychange'))],
  ['the page ends', () => dispatchEvent(new Event('pagehide'))],
  ['the page is about to be left', () => expect(asksBeforeLeaving()).toBe(false)],
])('tries again when %s', async (_, happen) => {
  isFull = true
  await saveWork(work('a', 'mine'))
  isFull = false
  await happen()
  expect(disk).toContain('mine')
  expect(listed()).toEqual([])
})

it('counts only the last of overlapping writes', async () => {
  let finishOlder: () => void = () => {}
  const slow = new Promise<void>((resolve) => (finishOlder = resolve))
  const older = saveWork(work('a', 'older', () => slow))
  await saveWork(work('a', 'newer', () => Promise.reject(new Error('No room'))))
  finishOlder()
  await older
  expect(listed()).toEqual(['newer'])
})

it('does not list work that was withdrawn during its write', async () => {
  const saved = saveWork(work('a', 'deleted', () => Promise.reject(new Error('No room'))))
  withdrawWork('a')
  await saved
  expect(listed()).toEqual([])
})

it('asks once for persistent storage, but not in Firefox, which would show a prompt', async () => {
  const persist = vi.fn<() => Promise<boolean>>(() => new Promise(() => {}))
  vi.stubGlobal('navigator', { storage: { persist }, userAgent: 'Gecko/20100101 Firefox/140.0' })
  await saveWork(work('a', 'first'))
  expect(persist).not.toHaveBeenCalled()
  vi.stubGlobal('navigator', { storage: { persist }, userAgent: 'AppleWebKit/605.1.15' })
  await saveWork(work('a', 'second'))
  await saveWork(work('a', 'third'))
  expect(persist).toHaveBeenCalledOnce()
})
