import type { Page } from '@playwright/test'

import { expect, test as base } from '../kit/playwright/index'
import { expectFinalFailure } from './pages/kit'

/* A tester's own page, whose requests the kit answers from the cluster. Playwright answers for both hosts. */

const test = base.extend<{ app: Page }>({
  async app({ context }, provide) {
    const app = await context.newPage()
    await app.route('https://app.test/', (route) => route.fulfill({ contentType: 'text/html' }))
    await app.goto('https://app.test/')
    await provide(app)
  },
})

test.use({ raft: { patient: true, speed: 0.2, servers: 3 } })

const api = 'https://store.test/api/v1/'
const put = (body: string, headers = {}) => ({ method: 'PUT', body, headers })

/** What can be passed into a page. */
type Sent = Pick<RequestInit, 'method' | 'credentials' | 'redirect'> & {
  readonly body?: string
  readonly headers?: Readonly<Record<string, string>>
}

/** The status, ETag and text of the answer, or `failed`. */
function send(app: Page, address: string, init: Sent = {}): Promise<string> {
  return app.evaluate(
    ([url, given]) =>
      fetch(url, given).then(
        async (got) => `${got.status} ${got.headers.get('ETag') ?? ''} ${await got.text()}`.trim(),
        () => 'failed',
      ),
    [address, init] as const,
  )
}

test('the requests of a page are answered by the cluster', async ({ cluster, app }) => {
  await test.step('wrong arguments are errors', async () => {
    const fails = (call: Promise<unknown>, reason: string) => expect(call).rejects.toThrow(reason)
    await fails(cluster.loseNextReply(), 'Call cluster.route first')
    await fails(cluster.route(cluster.page, '**'), 'context.newPage()')
    await fails(cluster.route('**' as never, '**'), 'a page and a pattern')
    await fails(cluster.route(app, undefined as never), 'a page and a pattern')
    await fails(cluster.route(app, '**', { path: 'kv' as never }), '“path” must be a function')
    await cluster.route(app, `${api}**`)
    for (const count of [0, 1.5, '2' as never])
      await fails(cluster.failNextRequests(count), 'a whole number from 1')
    await fails(cluster.failNextRequests(1, { status: 200 }), 'from 400 to 599')
    await fails(cluster.loseNextReply({ method: 'POST' as never }), 'There is no method POST')
    await fails(cluster.loseNextReply({ metod: 'PUT' } as object), 'did you mean method?')
  })

  await test.step('a lost reply has taken effect, and a failed request has not', async () => {
    await cluster.route(app, /\/store\//, { path: (url) => url.pathname.replace('/store', 'kv') })
    await cluster.loseNextReply({ method: 'PUT' })
    expect(await send(app, '/store/x', put('0', { 'If-Match': '"9"' }))).toMatch(/^409/)
    await cluster.put('x', '0')
    expect(await send(app, '/store/x')).toBe('200 "0" 0')
    expect(await send(app, '/store/x', put('1'))).toBe('failed')
    await cluster.failNextRequests(2)
    await cluster.failNextRequests(1, { status: 503 })
    expect(await send(app, '/store/x', put('2'))).toBe('failed')
    expect(await send(app, '/store/x', put('3'))).toBe('failed')
    expect(await send(app, '/store/x', put('4'))).toMatch(/^503/)
    {
      await using _ = await cluster.failNextRequests(Infinity)
      expect(await send(app, '/store/x')).toBe('failed')
    }
    expect(await send(app, '/store/x')).toBe('200 "1" 1')
    const history = await cluster.page.evaluate(() => window.raft.history())
    expect(history.map(({ operation }) => operation.type).join(' ')).toBe('cas put get put get')
  })

  await test.step('a page on another origin reaches the cluster', async () => {
    expect(await send(app, `${api}kv/a/b`, put('é'))).toBe('201 "%C3%A9"')
    expect(await send(app, `${api}kv/a/b`, put('2', { 'If-Match': '"1"' }))).toMatch(/^409/)
    await cluster.reload()
    expect(await send(app, `${api}kv/a/b`)).toBe('200 "%C3%A9" é')
    // The follower redirects to the leader.
    await expect(cluster).toConverge()
    const [follower] = await cluster.servers('follower')
    expect(await send(app, `${api}kv/y?server=${follower}`, put('1'))).toBe('201 "1"')
    await cluster.page.close()
    await expect(cluster).toBeLinearizable()
    expect(await send(app, `${api}kv/x`)).toBe('failed')
  })
})

test.describe('in virtual time', () => {
  test.use({ raft: { simulated: true, seed: 1, servers: 3 } })

  test('a fault that met no request fails the test', async ({ cluster, app }) => {
    await cluster.route(app, `${api}**`)
    await cluster.loseNextReply()
    await expectFinalFailure(cluster, 'loseNextReply met no request')
  })

  test('an address without a path in the interface fails the test', async ({ cluster, app }) => {
    await cluster.route(app, '**/store/*')
    expect(await send(app, '/store/x')).toBe('failed')
    await expectFinalFailure(cluster, 'https://app.test/store/x has no /api/v1/')
  })
})

test.describe('with the cluster in a context of its own', () => {
  test.beforeEach(async ({ context, page }) => {
    await context.route('https://app.test/', (route) => route.fulfill({ contentType: 'text/html' }))
    await page.goto('https://app.test/')
  })

  test('requests and replies wait until they are released', async ({ backend, page }) => {
    await page.clock.install({ time: 0 })
    await page.clock.pauseAt(3_600_000)
    await backend.route(page, `${api}**`)
    const x = `${api}kv/x`

    await test.step('a held request lands after a later one', async () => {
      await expect(backend.holdNextRequest({ path: 'x' } as object)).rejects.toThrow('option path')
      const held = await backend.holdNextRequest({ method: 'PUT' })
      expect(await send(page, x)).toMatch(/^404/)
      const first = send(page, x, put('1'))
      await held.untilHeld()
      expect(await send(page, x, put('2'))).toBe('201 "2"')
      await held.release()
      expect(await backend.get('x')).toBe('1')
      expect(await first).toBe('204 "1"')
      await held.release()
    })

    await test.step('a held reply has taken effect, and comes at the end of its block', async () => {
      let first: Promise<string>
      {
        await using held = await backend.holdNextReply()
        first = send(page, x, put('3'))
        await held.untilHeld()
        expect(await send(page, x)).toBe('200 "3" 3')
        expect(await Promise.race([first, Promise.resolve('waits')])).toBe('waits')
      }
      expect(await first).toBe('204 "3"')
    })

    await test.step('one request can be held in both directions', async () => {
      const [request, reply] = [await backend.holdNextRequest(), await backend.holdNextReply()]
      const read = send(page, x)
      await request.release()
      await backend.put('x', '4')
      await reply.release()
      expect(await read).toBe('200 "3" 3')
    })

    for (const leave of ['reload', 'close'] as const)
      await test.step(`a held request outlives its page’s ${leave}`, async () => {
        const held = await backend.holdNextRequest()
        send(page, x, put(leave)).catch(() => {})
        await held.untilHeld()
        await page[leave]()
        await held.release()
        expect(await backend.get('x')).toBe(leave)
      })
  })

  test('a handler answers all pages of a context', async ({ backend, context, page }) => {
    await backend.route(context, '**/likes*', async (request) => {
      if (request.method() === 'PATCH') await backend.cas('likes', 'none', '0')
      if (request.method() !== 'POST') return undefined as never
      return Response.json(await backend.append('likes', request.postData() ?? ''), { status: 201 })
    })
    const post = (body: string) => ({ method: 'POST', body })
    const other = await context.newPage()
    await other.goto('https://app.test/')
    expect(await send(page, '/likes?_=1', post('a'))).toBe('201  "a"')
    await backend.loseNextReply({ method: 'POST' })
    expect(await send(other, '/likes', post('b'))).toBe('failed')
    expect(await send(other, 'https://store.test/likes', post('c'))).toBe('201  "abc"')
    expect(await send(page, '/likes', { method: 'PATCH' })).toMatch(/^500 .*is not confirmed/)
    expect(await send(page, '/likes')).toMatch(/^500/)
    await expectFinalFailure(backend, /handler of GET \S+likes failed: It must return a Response/)
  })
})

test('a routed context still lets the cluster load', async ({ cluster, context, app }) => {
  await cluster.route(context, '**', () => new Response('mine'))
  await cluster.reload()
  expect(await send(app, '/any')).toBe('200  mine')
  await (await cluster.holdNextReply()).undo()
  expect(await send(app, '/any')).toBe('200  mine')
  await expectFinalFailure(cluster, 'holdNextReply met no request')
})
