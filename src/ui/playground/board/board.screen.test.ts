import { describe, expect, it } from 'vitest'

import { linkOf } from '../../../route'
import { boardActions } from '../../actions/board-actions'
import { controls, openApp, sees, type OpenedApp } from '../../app/testing/open-app'
import { attributesOf, becomes, find, one, seesTexts, textsOf } from '../../app/testing/read-page'

const ledByS1 = 'cluster S1 S2 S3\ntimeout S1\nsettle\nput A x=1 @S1\nsettle\nhb S1\nsettle'

const field = (name: string) => one(`[aria-label="${name}"]`)
const text = () => document.querySelector('textarea')?.value
const says = (sentence: string) => seesTexts('[data-testid=sentence]', [sentence])
const withFate = (fate: string) =>
  attributesOf(`td:has([data-fate=${fate}])`, 'data-entry').join(' ')

async function paste({ user }: OpenedApp, rows: string): Promise<void> {
  await user.clear(await one('#board-text'))
  await user.paste(rows)
}

async function openEditor(rows?: string): Promise<OpenedApp> {
  const app = await openApp('#/sandbox', { scenario: ledByS1 })
  await app.press('Edit logs')
  await becomes(text, 'S1: 1 vote=S1\nS2: 1 vote=S1\nS3: 1 vote=S1')
  if (rows !== undefined) await paste(app, rows)
  return app
}

describe('the table of a board', () => {
  it('is typed row by row, and the answers follow each key', async () => {
    const { user } = await openEditor('S1:\nS2:\nS3:')
    ;(await field('Add to S1, index 1')).focus()
    await user.keyboard('5 6 7{Enter}5,8')
    await says('S1 and S2 can win. Entries up to index 1 are safe.')
    await user.keyboard('{Enter}5 8{Enter}')
    expect(document.activeElement).toBe(await field('Term at S3, index 2'))
    await says('S2 and S3 can win. S2’s entries up to index 2 are safe.')
    expect(text()).toBe('S1: 5 6 7\nS2: 5 8\nS3: 5 8')
    expect(textsOf('[data-notes]')).toEqual(['no, 1 of 3', 'yes, 3 of 3', 'yes, 3 of 3'])
    expect(withFate('safe')).toBe('S1:1 S2:1 S2:2 S3:1 S3:2')
    expect(withFate('canBeLost')).toBe('S1:2 S1:3')
  })

  it('keeps a row while one of its terms is typed anew, and cuts it by keys', async () => {
    const { user } = await openEditor('S1: 1 1 12 12')
    await user.click(await field('Term at S1, index 2'))
    await user.keyboard('{Backspace}10')
    await becomes(text, 'S1: 1 10 12 12')
    await user.keyboard('{End}{Backspace}')
    await becomes(text, 'S1: 1 10 12')
    await user.keyboard('{Home}{ArrowRight}{Delete}')
    await becomes(text, 'S1: 1')
  })

  it('is changed by mouse alone, and each change can be undone', async () => {
    const { user, press } = await openEditor('1 2\n1')
    await user.click(await field('Add to S1, index 3'))
    await press('Higher term')
    await press('Add a server')
    await press('Crash S1')
    await user.selectOptions(await field('Vote of S2'), 'S3')
    await becomes(text, 'S1: 1 2 3 crashed\nS2: 1 vote=S3\nS3:')
    await press('Remove S3')
    await user.click(await field('Term at S1, index 3'))
    await press('Cut from here')
    await becomes(text, 'S1: 1 2 crashed\nS2: 1')
    for (let i = 0; i < 7; i++) await press('Undo')
    await becomes(text, '1 2\n1')
  })

  it('moves the servers on to the term of a newer entry', async () => {
    const { user } = await openEditor('S1: 1 term=1\nS2: 1 term=3 vote=S2\nS3: 1 term=2')
    await user.click(await field('Term at S1, index 1'))
    await user.keyboard('2')
    await becomes(text, 'S1: 2\nS2: 1 term=3 vote=S2\nS3: 1 term=2')
    await user.keyboard(' 4')
    await becomes(text, 'S1: 2 4\nS2: 1\nS3: 1')
  })

  it('takes pasted rows in any cell', async () => {
    const { user } = await openEditor()
    await user.click(await field('Add to S2, index 2'))
    await user.paste('S2\t1\t1')
    await becomes(text, 'S1: 1 vote=S1\nS2: 1 1 1 vote=S1\nS3: 1 vote=S1')
    await user.paste('1\t4\r\n1\r\n')
    await says('S1 can win. All entries are safe.')
  })
})

describe('a refused board', () => {
  it('keeps its text, marks its cells, and has no answers', async () => {
    await openEditor('a) 1 3 2\nb) 1')
    await becomes(
      () => attributesOf('td [aria-invalid=true]', 'aria-label'),
      ['Term at S1, index 2', 'Term at S1, index 3'],
    )
    expect(text()).toBe('a) 1 3 2\nb) 1')
    expect(document.querySelectorAll('td [data-fate]')).toHaveLength(0)
    expect(controls('Run from here')[0]?.matches(':disabled')).toBe(true)
  })

  it('can’t lose an unreadable text to a change in the table', async () => {
    await openEditor('S1: 1 x')
    await one('[aria-label=Logs][inert]')
    expect(controls('Add a server')[0]?.matches(':disabled')).toBe(true)
  })
})

it('explains each vote for the chosen server', async () => {
  const { press } = await openEditor('1 2\n1 2 2\n1 3\n1\n1 2\n1 2 crashed')
  await press('S1', await field('Votes for'))
  await seesTexts('[aria-label="Votes for S1"] li', [
    'Yes from S1 : its own vote',
    'Yes from S4 : an older last term',
    'Yes from S5 : the same last term, and a log that is not longer',
    'No from S3 : a newer last term',
    'No from S2 : a longer log',
    'No from S6 : not running',
  ])
  await sees('3 of 6 votes: S1 can’t win.')
})

it('runs from the board in a new branch, and keeps the old run', async () => {
  const app = await openEditor('1 1\n1\n1')
  const before = app.cluster.state().live
  await app.press('Run from here')
  await one('#command-line')
  await becomes(() => attributesOf('[data-entry]', 'data-entry').join(' '), 'S1:1 S1:2 S2:1 S3:1')
  expect(find('[data-entry="S1:1"]').title).toContain('x=1')
  const { live, branches } = app.cluster.state()
  expect(live).not.toBe(before)
  expect(branches.map(({ id }) => id)).toContain(before)
})

it('keeps a draft through a reload, until it is cancelled', async () => {
  const first = await openEditor('S1: 4 4\nS2: 4 ?')
  first.close()
  const second = await openApp(null)
  await becomes(text, 'S1: 4 4\nS2: 4 ?')
  await second.press('Cancel')
  second.close()
  await openApp(null)
  await one('#command-line')
  expect(text()).toBeUndefined()
})

it('keeps a draft through a reload at an address that opens the editor itself', async () => {
  const first = await openApp('#/board')
  await paste(first, 'S1: 7')
  first.close()
  await openApp(null)
  await becomes(text, 'S1: 7')
})

it('gets a cancelled draft back with Undo', async () => {
  const { press } = await openEditor('S1: 7')
  await press('Cancel')
  await press('Edit logs')
  await press('Undo')
  await becomes(text, 'S1: 7')
})

it('keeps an open draft when the search asks for the editor again', async () => {
  const app = await openEditor('S1: 7')
  await boardActions.editLogs.run(app)
  expect(app.viewStore.getState().boardText).toBe('S1: 7')
})

it('says what is safe only of the entries after a snapshot', async () => {
  await openEditor('index: 10\nS1: 3\nS2: 4\nS3: 5')
  await says('S2 and S3 can win. No entry after index 9 is safe.')
})

it('is opened from a demo’s “what if”, whose first act it can be', async () => {
  const { press, viewStore } = await openApp('#/demo/write')
  await press('What if…')
  await press('More', await field('Actions'))
  await press('Edit logs')
  await press('Add a server')
  const linksAtClose: unknown[] = []
  viewStore.subscribe(({ boardText, route }) => boardText ?? linksAtClose.push(linkOf(route)))
  await press('Run from here')
  await one('[data-talk]')
  // Without that address, the page would go back to the demo's frame.
  expect(linksAtClose[0]).toMatch('#/demo/write?try=')
  await becomes(() => attributesOf('[data-head]', 'data-head').length, 6)
})
