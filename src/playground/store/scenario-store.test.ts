import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest'

import { lessonFiles, readLesson } from '../../course/lesson/course'
import { stubStorage, type FakeStorage } from '../../runtime/storage/testing/fake-storage'

let storage: FakeStorage
const put = (cluster: string, value: unknown) =>
  storage.local.set(`raft-scenario/${cluster}`, JSON.stringify(value))

/** Reloads the page. */
async function reload(cluster = 'main') {
  vi.resetModules()
  const page = await import('./scenario-store')
  const { keepScenario } = await import('./scenario-memory')
  const { unsavedWork } = await import('../../runtime/storage/work-writer')
  keepScenario('', cluster)
  /** The name and the text of each file that "Not saved" offers. */
  async function offered(): Promise<readonly (readonly string[])[]> {
    const files = await Promise.all(unsavedWork.getState().map(async (work) => work.file()))
    return Promise.all(files.map(async (file) => [file.name, await file.text()]))
  }
  return { ...page, offered, state: page.scenarioStore.getState }
}

beforeEach(() => {
  storage = stubStorage()
})

// Test files share their modules, and the last page's store would go on saving in the next file.
afterAll(() => void vi.resetModules())

it('drafts with the same title are told apart by words that only one of them has', async () => {
  const { draftLabel } = await reload()
  const drafts = [
    'crash S1',
    '# This is my version number one',
    '# This is my version number two',
    'expect S1.role=candidate S2.role=leader',
    'expect S1.role=candidate S2.role=follower',
    'node S1 log=1,1,1,2,2,2,3,3,3,4',
    'node S1 log=1,1,1,2,2,2,3,3,3,5',
    'title "Mine"',
  ].map((line) => ({
    name: 'scenario',
    text: `cluster S1 S2\n${line}`,
  }))
  expect(drafts.map((draft) => draftLabel(draft, drafts))).toEqual([
    'scenario, 2 lines, with “crash S1”',
    'scenario, 2 lines, with “number one”',
    'scenario, 2 lines, with “number two”',
    'scenario, 2 lines, with “S2.role=leader”',
    'scenario, 2 lines, with “S2.role=follower”',
    'scenario, 2 lines, with “…2,2,2,3,3,3,4”',
    'scenario, 2 lines, with “…2,2,2,3,3,3,5”',
    'Mine, 2 lines',
  ])
})

it('a played lesson opens with what was typed in it since, until another text replaces that', async () => {
  const { editScenario, markPlayed, openDraft, openScenario, resumeDraft, state } = await reload()
  const played = { name: 'lesson-1', text: 'cluster S1\nsay "One."' }
  const later = `${played.text}\nsay "Two."`
  const replacements = [
    () => {
      openScenario('cluster S2', 'other')
      editScenario('cluster S3')
    },
    () => editScenario('cluster S4'),
    () => openDraft({ name: 'other', text: 'cluster S5' }),
  ]
  for (const replace of replacements) {
    openScenario('', 'mine')
    editScenario(played.text)
    markPlayed()
    editScenario(later)
    markPlayed()
    resumeDraft(played)
    expect(state().text).toBe(later)
    replace()
    resumeDraft(played)
    expect(state().text).toBe(played.text)
  }
})

describe('a scenario that was typed', () => {
  it('is there after a reload', async () => {
    const { editScenario } = await reload()
    editScenario('cluster S1\n')
    expect((await reload()).state()).toMatchObject({ name: 'scenario', text: 'cluster S1\n' })
  })

  it('is there beside one that was typed before the page had read it', async () => {
    const { editScenario } = await reload()
    editScenario('of the last visit')
    vi.resetModules()
    const page = await import('./scenario-store')
    page.editScenario('typed at once')
    const { keepScenario } = await import('./scenario-memory')
    keepScenario('', 'main')
    const { text, drafts } = page.scenarioStore.getState()
    expect([text, ...drafts.map((draft) => draft.text)]).toEqual([
      'typed at once',
      'of the last visit',
    ])
  })

  it('stays the draft of its lesson when another text is typed over it', async () => {
    const original = { name: 'figure-8', text: 'cluster S1 S2 S3\nready\nsettle\n' }
    const mine = `# mine\n${original.text}`
    const { editScenario, resumeDraft } = await reload()
    resumeDraft(original)
    editScenario(mine)
    editScenario('c', false, 'scenario')
    editScenario('cluster S1', false, 'scenario')

    const page = await reload()
    page.resumeDraft(original)
    expect(page.state()).toMatchObject({
      name: 'figure-8',
      text: mine,
      drafts: [{ name: 'scenario', text: 'cluster S1' }],
    })
  })

  it('keeps its name and makes no draft when lines are joined or indented', async () => {
    const { editScenario, openScenario, state } = await reload()
    openScenario('a\nb\nc', 'mine')
    editScenario('a\nb\nc\n', false, 'scenario')
    editScenario('  a\n  b\n  c\n', false, 'scenario')
    editScenario('  a  b\n  c\n', false, 'scenario')
    expect(state()).toMatchObject({ name: 'mine', drafts: [] })
  })

  it('is kept when examples take its place, edited or not, and can be taken back', async () => {
    const { editScenario, openScenario } = await reload()
    editScenario('mine')
    openScenario('example 1', '01-first-leader')
    editScenario('example 1, changed')
    openScenario('example 2', '02-split-vote')
    openScenario('example 3', '03-commit')

    const { state, openDraft } = await reload()
    const drafts = state().drafts
    expect(drafts.map(({ name, text }) => [name, text])).toEqual([
      ['01-first-leader', 'example 1, changed'],
      ['scenario', 'mine'],
    ])
    for (const draft of drafts) openDraft(draft)
    expect(state()).toMatchObject({
      text: 'mine',
      drafts: [{ text: 'example 1, changed' }],
    })
  })

  it('is one draft, however often it is opened and left', async () => {
    const { editScenario, openScenario, openDraft, state } = await reload()
    editScenario('mine')
    for (let i = 0; i < 3; i++) {
      openScenario('example', 'x.raft')
      const [mine] = state().drafts
      if (mine !== undefined) openDraft(mine)
    }
    expect(state()).toMatchObject({ text: 'mine', drafts: [] })
  })

  it('has its name again when undo brings it back', async () => {
    const { editScenario, openScenario, state } = await reload()
    editScenario('mine')
    openScenario('example', 'x.raft')
    editScenario('mine')
    expect(state()).toMatchObject({ name: 'scenario', text: 'mine', drafts: [] })
  })

  it('is stored among any number of drafts, and offered as a file beyond a million characters', async () => {
    const { editScenario, openScenario, state, offered } = await reload()
    const write = (text: string) => {
      editScenario(text)
      openScenario('example', 'x')
    }
    for (let i = 0; i < 30; i++) write(`text ${i}`.padEnd(33_000))
    expect(await offered()).toEqual([])
    write('one more'.padEnd(33_000))
    expect(await offered()).toEqual([['scenario.raft', 'text 0'.padEnd(33_000)]])
    expect(state().drafts).toHaveLength(31)
    expect((await reload()).state().drafts).toHaveLength(30)
  })

  it('is offered as a file while the storage is full, also once it is a draft', async () => {
    const { editScenario, openScenario, offered } = await reload()
    editScenario('stored')
    storage.condition = 'full'
    openScenario('example', 'first')
    expect(await offered()).toEqual([])
    editScenario('refused')
    openScenario('example', 'second')
    editScenario('refused too')
    expect(await offered()).toEqual([
      ['first.raft', 'refused'],
      ['second.raft', 'refused too'],
    ])
    storage.condition = 'working'
    dispatchEvent(new Event('pagehide'))
    expect(await offered()).toEqual([])
    expect((await reload()).state()).toMatchObject({
      text: 'refused too',
      drafts: [{ text: 'refused' }, { text: 'stored' }],
    })
  })

  it('is stored again if the site’s data is cleared while the page is open', async () => {
    const { editScenario } = await reload()
    editScenario('mine')
    storage.local.clear()
    dispatchEvent(new Event('pagehide'))
    expect((await reload()).state().text).toBe('mine')
  })

  it('is not mixed up with that of another tab, whose cluster is another', async () => {
    const { editScenario } = await reload()
    editScenario('mine')
    expect((await reload('other')).state().text).not.toBe('mine')
  })

  it.each([null, 'x', { text: 1 }])(
    'is not there where what was kept is damaged: %j',
    async (damaged) => {
      put('main', damaged)
      expect((await reload()).state()).toMatchObject({ name: 'scenario', drafts: [] })
    },
  )

  it('survives a damaged draft, and the drafts survive a damaged text', async () => {
    const drafts = [{}, { name: 'c', text: 'd' }]
    put('main', { name: 'a', text: 'b', isTyped: true, drafts })
    expect((await reload()).state()).toMatchObject({ text: 'b', drafts: [{ text: 'd' }] })
    put('main', { name: 'a', text: 1, isTyped: true, drafts })
    expect((await reload()).state()).toMatchObject({ isTyped: false, drafts: [{ text: 'd' }] })
  })
})

describe('the drafts of other tabs', () => {
  const lesson = { name: 'commit', text: 'published' }

  it('are opened by Edit, the newest first, and the others stay', async () => {
    const now = vi.spyOn(Date, 'now')
    for (const [i, cluster] of ['second', 'third'].entries()) {
      now.mockReturnValue(i + 1)
      const { resumeDraft, editScenario } = await reload(cluster)
      resumeDraft(lesson)
      editScenario(`of the ${cluster} tab`)
    }
    now.mockRestore()
    const { resumeDraft, allDrafts, state } = await reload()
    resumeDraft(lesson)
    expect(state().text).toBe('of the third tab')
    expect(allDrafts(state())).toEqual([{ name: 'commit', text: 'of the second tab' }])
  })

  it('are all listed as the last release stored them, and stay unchanged', async () => {
    for (const cluster of ['main', 'second']) {
      const drafts = Array.from({ length: 20 }, (_, i) => ({ name: 'a', text: `${cluster} ${i}` }))
      put(cluster, { name: 'b', text: cluster, isTyped: true, drafts })
    }
    const before = storage.local.get('raft-scenario/second')
    const { editScenario, allDrafts, state } = await reload()
    editScenario('changed')
    expect(allDrafts(state())).toHaveLength(41)
    expect(storage.local.get('raft-scenario/second')).toEqual(before)
  })

  it('appear in an open tab without a write, which would wake the other tab again', async () => {
    const first = await reload()
    const second = await reload('second')
    second.editScenario('new')
    storage.deliverEvents()
    expect(first.allDrafts(first.state())).toMatchObject([{ text: 'new' }])
    expect([...storage.local.keys()]).toEqual(['raft-scenario/second'])
  })
})

it('finds the title of each lesson of the course without parsing it', async () => {
  const { scenarioTitle } = await reload()
  expect(lessonFiles.map(scenarioTitle)).toEqual(lessonFiles.map((file) => readLesson(file).title))
})
