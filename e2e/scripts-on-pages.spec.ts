import { readFileSync } from 'node:fs'

import { Http } from './pages/http'
import { productionOptions, type RaftPage } from './pages/raft-page'
import type { Screen } from './pages/screen'
import { expect, test } from './pages/test'

const link = readFileSync('src/playground/testing/three-drops.link.txt', 'utf8').trim()
const writeOfSeven = 'cluster S1 S2 S3\ntimeout S1\nsettle\nput A x=7 @S1\nsettle\nhb S1\nsettle\n'
/** A command gives up after some seconds of world time, which would be too short in real time on a busy machine. */
const speed = 0.3

test.use({ serviceWorkers: 'allow' })

for (const [name, fragment, servers, x, sign] of [
  ['a shared run', link.slice(link.indexOf('#')), 5, '1', (view: Screen) => view.playback],
  [
    'a lesson',
    '#/learn/one-server/3',
    1,
    '2',
    (view: Screen) => view.text('S1 keeps a list of all'),
  ],
  [
    'a scenario’s link',
    `#/scenario?text=${encodeURIComponent(writeOfSeven)}`,
    3,
    '7',
    (view: Screen) => view.text('Done: it has no expectations.'),
  ],
] as const)
  test(`window.raft and HTTP act on ${name} while it is shown`, async ({ raft }) => {
    const http = await startInSandbox(raft)
    // The script takes `window.raft` once, and keeps that reference while the page changes.
    const api = await raft.page.evaluateHandle(() => window.raft)
    const sandbox = await api.evaluate(({ where }) => where().branch)

    const opened = await api.evaluate(
      ({ until }, [hash, value]) => {
        const found = until((state) => state.servers[0]?.values['x'] === value)
        location.hash = hash
        return found
      },
      [fragment, x] as const,
    )
    expect(opened.servers).toHaveLength(servers)
    await expect(sign(raft.screen).first()).toBeVisible()
    const { branches } = await api.evaluate(({ where }) => where())
    expect(branches.map(({ id }) => id)).not.toContain(sandbox)

    await api.evaluate(async ({ fork, play, put }) => {
      await fork()
      await play()
      await put('forked', '2')
    })
    expect(await http.fetch('GET kv/forked')).toBe('200 2')
    expect(await http.fetch('GET kv/mine')).toMatch(/^404 /u)

    await api.evaluate(({ backToOwn }) => backToOwn())
    expect(await api.evaluate(({ where }) => where().branch)).toBe(sandbox)
    expect(await http.fetch('GET kv/mine')).toBe('200 1')
    expect(await http.fetch('GET kv/forked')).toMatch(/^404 /u)
  })

test('backToOwn() waits for a sandbox that starts for the first time', async ({ page }) => {
  await page.goto('./#/demo/write')
  await page.waitForFunction(() => 'raft' in window)
  const { servers } = await page.evaluate(async () => {
    await window.raft.ready()
    await window.raft.backToOwn()
    return window.raft.state()
  })
  expect(servers.map(({ isUp }) => isUp)).toContain(true)
})

test('on a page without a run, a script has the sandbox, which its first call starts', async ({
  raft,
  view,
}) => {
  const http = await startInSandbox(raft)
  await raft.page.evaluate(() => void (location.hash = '#/demos'))
  await expect(view.text('A split vote').first()).toBeVisible()
  expect(await raft.get('mine')).toMatchObject({ reply: { value: '1' } })
  expect(await http.fetch('GET kv/mine')).toBe('200 1')

  await raft.page.reload()
  await raft.untilApi()
  expect(await raft.serverThreads()).toBe(0)
  await expect.poll(() => http.fetch('GET kv/mine')).toBe('200 1')
  await expect(raft.page).toHaveURL(/#\/demos$/u)
})

test('a learner who returns to the bare address has the sandbox as they left it, from a script’s first call on', async ({
  page,
  raft,
  learn,
}) => {
  await raft.open({ speed })
  await raft.untilLeader()
  await page.evaluate(() => window.raft.crash('S3'))
  await raft.put('mine', '1')
  await page.goto(`./?speed=${speed}#/learn/one-server`)
  await expect(learn.restingSentence).toBeVisible()

  await page.goto(`./?speed=${speed}`)
  await expect(raft.screen.heading).toHaveText('Learn how Raft works')
  await raft.untilApi()
  const { before, read } = await page.evaluate(async () => ({
    before: window.raft.state().servers.filter(({ isUp }) => isUp),
    read: await window.raft.get('mine'),
  }))
  expect(before).toEqual([])
  expect(read).toMatchObject({ reply: { value: '1' } })
  expect(await raft.server('S3')).toMatchObject({ status: 'down' })
})

test('a script’s branch gets the disks, and a scenario leaves them alone', async ({ raft }) => {
  await startInSandbox(raft)
  await raft.page.evaluate(async () => {
    const { raft: api } = window
    const { event } = api.where()
    await api.put('undone', '1')
    await api.goTo(event)
    await api.fork()
    await api.play()
    await api.put('forked', '2')
    await api.scenario('cluster S1\ntimeout S1\nput A z=9 @S1\nsettle')
  })
  await raft.reload()
  await raft.untilLeader()
  const { servers } = await raft.until((state) => state.servers[0]?.values['forked'] === '2')
  expect(servers[0]?.values).toEqual({ mine: '1', forked: '2' })
})

test('the example of http.md runs', async ({ raft }) => {
  const [, example] = /```js\n(.+?)```/su.exec(readFileSync('docs/reference/http.md', 'utf8')) ?? []
  await startInSandbox(raft)
  const script = `(async () => {${example}\nreturn (await fetch('api/v1/kv/x')).text()})()`
  expect(await raft.page.evaluate(script)).toBe('2')
})

test.describe('on the first page', () => {
  test.use({ visitor: 'new' })

  test('a script of the manual opens the sandbox, where its write outlasts the first page and a reload', async ({
    raft,
    view,
  }) => {
    const { page } = raft
    const [, example] =
      /```js\n(.+?)```/su.exec(readFileSync('docs/reference/window-raft.md', 'utf8')) ?? []
    await page.goto('./')
    await raft.untilApi()
    await expect(view.crashLeader).toBeVisible()
    const started = await page.evaluate(async () => {
      await window.raft.ready()
      return window.raft.state().servers.filter(({ isUp }) => isUp).length
    })
    expect(started).toBe(5)
    await expect(page).toHaveURL(/#\/sandbox$/u)
    await page.evaluate(`(async () => {${example}})()`)

    await page.goBack()
    await view.crashLeader.click()
    await expect(view.heading).toContainText('the new leader')
    await page.reload()
    await raft.untilApi()
    await expect(view.crashLeader).toBeVisible()
    expect(await raft.get('x')).toMatchObject({ reply: { value: '1' } })
    expect((await raft.state()).servers.filter(({ isUp }) => isUp)).toHaveLength(4)
  })

  test('a request by HTTP opens the sandbox, and acts on it', async ({ raft }) => {
    const { page } = raft
    await raft.visit(`./?speed=${speed}`)
    await raft.untilApi()
    const http = new Http(page)
    await expect.poll(() => http.fetch('PUT kv/x', '1')).toBe('201')
    await expect(page).toHaveURL(/#\/sandbox$/u)
    expect(await raft.get('x')).toMatchObject({ reply: { value: '1' } })
  })
})

/** Opens the sandbox, and leaves it running with one write. */
async function startInSandbox(raft: RaftPage): Promise<Http> {
  await raft.visit(`./?speed=${speed}&greeting=off#/sandbox`)
  await raft.ready()
  await raft.setOptions(productionOptions)
  await raft.untilLeader()
  await raft.put('mine', '1')
  const http = new Http(raft.page)
  await http.untilServed()
  return http
}
