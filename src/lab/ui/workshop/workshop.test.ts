import { describe, expect, it, vi } from 'vitest'

import { pack } from '../../../runtime/adapters/compress'
import { stubStorage, type FakeStorage } from '../../../runtime/storage/testing/fake-storage'
import { unsavedWork } from '../../../runtime/storage/work-writer'
import { packCode, readCodeFile, tooLong, unpackCode } from './code-transfer'
import { openDrafts, type Drafts } from './drafts'
import { followLine } from './code-marks'

const own = (text: string) => ({ task: 'vote', id: null, origin: 'own', text }) as const
const contents = ({ store }: Drafts) =>
  Object.values(store.getState())
    .map(({ origin, text }) => `${origin}: ${text}`)
    .toSorted()

/** A nearly full storage, which can still replace a value. Returns a function that makes room again. */
function refuseNewKeys({ local }: FakeStorage): () => void {
  const spy = vi.spyOn(local, 'set').mockImplementation((key, text) => {
    if (!local.has(key)) throw new DOMException('No room', 'QuotaExceededError')
    return Map.prototype.set.call(local, key, text)
  })
  return () => spy.mockRestore()
}

describe('drafts', () => {
  it('a reset keeps the learner’s code, also after a reload', () => {
    stubStorage()
    const drafts = openDrafts()
    drafts.save(own('mine'))
    drafts.replaceOwn('vote', 'ours')
    expect(contents(openDrafts())).toEqual(['earlier: mine', 'own: ours'])
  })

  it('a tab that has missed another one’s edit keeps it', () => {
    const storage = stubStorage()
    const [a, b] = [openDrafts(), openDrafts()]
    a.save(own('a'))
    b.save(own('b'))
    storage.deliverEvents()
    a.save(own('b, continued'))
    expect(contents(openDrafts())).toEqual(['earlier: a', 'own: b, continued'])
  })

  it('a link is a separate draft, and opens with its own code after that draft was edited', () => {
    stubStorage()
    const drafts = openDrafts()
    drafts.save(own('mine'))
    const id = drafts.add('vote', 'link', 'theirs')
    expect(drafts.add('vote', 'link', 'theirs')).toBe(id)
    drafts.save({ task: 'vote', id, origin: 'link', text: 'edited' })
    drafts.add('vote', 'link', 'theirs')
    expect(contents(drafts)).toEqual(['link: edited', 'link: theirs', 'own: mine'])
  })

  it('code that a full storage refuses stays, and is known to be unsaved', () => {
    const storage = stubStorage()
    openDrafts().save(own('old'))
    const drafts = openDrafts()
    storage.condition = 'full'
    drafts.save(own('new'))
    storage.deliverEvents()
    expect(Object.values(drafts.store.getState())).toMatchObject([{ text: 'new', isSaved: false }])
  })

  it('a reset does not overwrite code whose copy does not fit, until there is room', () => {
    const storage = stubStorage()
    const drafts = openDrafts()
    drafts.save(own('mine'))
    const makeRoom = refuseNewKeys(storage)
    drafts.replaceOwn('vote', 'ours')
    expect(drafts.store.getState()['vote']).toMatchObject({ text: 'ours', isSaved: false })
    drafts.save(own('ours, edited'))
    expect(contents(openDrafts())).toEqual(['own: mine'])
    makeRoom()
    drafts.save(own('ours, finished'))
    expect(contents(openDrafts())).toEqual(['earlier: mine', 'own: ours, finished'])
  })

  it('a tab does not overwrite another one’s edit whose copy does not fit', () => {
    const storage = stubStorage()
    const [a, b] = [openDrafts(), openDrafts()]
    a.save(own('a'))
    refuseNewKeys(storage)
    b.save(own('b'))
    expect(b.store.getState()['vote']).toMatchObject({ text: 'b', isSaved: false })
    expect(contents(openDrafts())).toEqual(['own: a'])
  })

  it('a tab with unsaved code keeps what another one has saved since', () => {
    const storage = stubStorage()
    const [a, b] = [openDrafts(), openDrafts()]
    storage.condition = 'full'
    a.save(own('a'))
    storage.condition = 'working'
    b.save(own('b'))
    storage.deliverEvents()
    a.save(own('a, continued'))
    expect(contents(openDrafts())).toEqual(['earlier: b', 'own: a, continued'])
  })

  it('refused code and its earlier version are offered as files, and saved once there is room', async () => {
    const storage = stubStorage()
    const drafts = openDrafts()
    storage.condition = 'full'
    drafts.save(own('mine'))
    drafts.replaceOwn('vote', 'ours')
    const texts = unsavedWork.getState().map(async ({ file }) => (await file()).text())
    expect(await Promise.all(texts)).toEqual(['ours', 'mine'])
    storage.condition = 'working'
    dispatchEvent(new Event('visibilitychange'))
    expect(unsavedWork.getState()).toEqual([])
    expect(drafts.store.getState()['vote']?.isSaved).toBe(true)
    expect(contents(openDrafts())).toEqual(['earlier: mine', 'own: ours'])
  })

  it('code is saved again if the site’s data is cleared while the page is open', () => {
    const storage = stubStorage()
    openDrafts().save(own('mine'))
    storage.local.clear()
    dispatchEvent(new Event('pagehide'))
    expect(contents(openDrafts())).toEqual(['own: mine'])
  })

  it('a refused edit makes no earlier version of the tab’s own code', () => {
    const storage = stubStorage()
    const drafts = openDrafts()
    drafts.save(own('first'))
    storage.condition = 'full'
    drafts.save(own('second'))
    storage.condition = 'working'
    drafts.save(own('third'))
    expect(contents(openDrafts())).toEqual(['own: third'])
  })
})

describe('links and files', () => {
  const code = "let role = 'follower' // größer\nlet currentTerm = 0\n"

  it('a link holds its code, and is refused wherever it is cut or changed', async () => {
    const field = await packCode(code)
    expect(await unpackCode(field)).toBe(code)
    for (let at = 0; at < field.length - 3; at++) {
      const changed = field.slice(0, at) + (field[at] === 'a' ? 'b' : 'a') + field.slice(at + 1)
      await expect(unpackCode(field.slice(0, at))).rejects.toThrow('damaged or cut off')
      await expect(unpackCode(changed)).rejects.toThrow('damaged or cut off')
    }
  })

  it.each([
    ['UTF-8', Buffer.from(code)],
    ['a byte order mark and CRLF', Buffer.from(`\ufeff${code.replaceAll('\n', '\r\n')}`)],
    ['UTF-16', Buffer.from(`\ufeff${code}`, 'utf16le')],
    ['CR', Buffer.from(code.replaceAll('\n', '\r'))],
  ])('a file with %s has the same code', async (_, bytes) => {
    expect(await readCodeFile(new Blob([bytes]))).toBe(code)
  })

  it('too much is refused', async () => {
    await expect(readCodeFile(new Blob(['x'.repeat(100_001)]))).rejects.toThrow(tooLong)
    await expect(readCodeFile(new Blob(['x'.repeat(3e6)]))).rejects.toThrow(tooLong)
    await expect(unpackCode(`00000000${await pack(new Uint8Array(1e6))}`)).rejects.toThrow(tooLong)
  })
})

it.each([
  ['no edit', 'a send b }', 2],
  ['an edit below', 'a send c c }', 2],
  ['a line added above', 'x a send b }', 3],
  ['edits on both sides', 'x y send c }', 3],
  ['an edit of the line', 'a sent b }', null],
  ['its deletion', 'a b }', null],
  ['a copy among other edits', 'x send send c }', null],
])('the line that sent a message, after %s', (_, edited, line) => {
  expect(followLine('a\nsend\nb\n}', edited.replaceAll(' ', '\n'), 2)).toBe(line)
})
