import type { Page, Route } from '@playwright/test'

import { faultOf, type Fault } from './faults'
import { checkName, checkOptions } from './names'
import { isPage, presentIn } from './steps'
import type { RequestFault, Watched } from './watched'

type Method = (typeof methods)[number]
const methods = ['GET', 'HEAD', 'PUT', 'DELETE'] as const

export interface Routes {
  /**
   * Answers the page's requests that match, on any origin, from the cluster's [HTTP interface](http.md). The pattern is as in
   * `page.route`. What follows `/api/v1/` in the address is the path, such as `kv/x`, unless `{ path: (url) => … }` returns another.
   */
  route(
    page: Page,
    pattern: Parameters<Page['route']>[0],
    options?: { readonly path?: (url: URL) => string },
  ): Promise<void>
  /** The next routed request that succeeds takes effect, but the page gets a network error. `{ method }` passes over other requests. */
  loseNextReply(options?: { readonly method?: Method }): Promise<Fault>
  /**
   * The next routed requests don't reach the cluster. The page gets a network error, or with `{ status }` that status.
   * `{ method }` passes over other requests. `Infinity` lasts until the fault is undone.
   */
  failNextRequests(
    count: number,
    options?: { readonly method?: Method; readonly status?: number },
  ): Promise<Fault>
}

export function routesOf(watched: Watched): Routes {
  const add = (wanted: Omit<RequestFault, 'isUsed'>): Fault => {
    if (!watched.isRouted) throw new Error('No page is routed. Call cluster.route first.')
    if (wanted.method !== undefined) checkName('method', wanted.method, methods)
    const fault = { ...wanted, isUsed: false }
    watched.requestFaults.push(fault)
    return faultOf([], async () => void (fault.left = 0))
  }
  return {
    async route(page, pattern, options = {}) {
      if (!isPage(page) || !pattern) throw new Error('route takes a page and a pattern.')
      if (page === watched.page)
        throw new Error('This page runs the cluster. Open your own with context.newPage().')
      checkOptions(options, ['path'])
      const { path = pathInApi } = options
      if (typeof path !== 'function') throw new Error('“path” must be a function of the URL.')
      watched.isRouted = true
      await page.route(pattern, (route) => answer(watched, route, path))
    },
    async loseNextReply(options = {}) {
      checkOptions(options, ['method'])
      return add({ ...options, type: 'loseNextReply', left: 1 })
    },
    async failNextRequests(count, options = {}) {
      if (count !== Infinity && !(Number.isInteger(count) && count >= 1))
        throw new Error('The number of requests must be a whole number from 1, or Infinity.')
      checkOptions(options, ['method', 'status'])
      const { status } = options
      if (status !== undefined && !(Number.isInteger(status) && status >= 400 && status <= 599))
        throw new Error('“status” must be a whole number from 400 to 599.')
      return add({ ...options, type: 'failNextRequests', left: count })
    },
  }
}

function pathInApi({ href, pathname }: URL): string {
  const [, path] = /\/api\/v1\/(.*)/.exec(pathname) ?? []
  if (path === undefined) throw new Error(`${href} has no /api/v1/, so route needs a “path”.`)
  return path
}

/** Answers one request, and adds it to the test's steps. */
async function answer(watched: Watched, route: Route, path: (url: URL) => string): Promise<void> {
  const request = route.request()
  const [method, url] = [request.method(), new URL(request.url())]
  const end = async (outcome: string, reply: Reply | null) => {
    const now = await presentIn(watched.page)
    const title = `${method} ${url.pathname}${url.search} ${outcome}`
    watched.steps.push({ type: 'request', title, callers: [], before: now, after: now })
    await (reply === null ? route.abort('connectionreset') : fulfill(route, reply))
  }
  const target = new URL(watched.ledger.site)
  try {
    target.pathname += `api/v1/${path(url).replace(/^\//, '')}`
    target.search = url.search
  } catch (error) {
    watched.problems.push(error as Error)
    return end('has no path in the interface', null)
  }
  const failure = takeFault(watched, 'failNextRequests', method)
  if (failure !== undefined)
    return end('fails before it reaches the cluster', failureReply(failure))
  const body = new Uint8Array(request.postDataBuffer() ?? [])
  const sent = { url: target.href, method, headers: Object.entries(request.headers()), body }
  const reply = await send(watched, sent).catch(() => null)
  if (reply === null) return end('gets no answer from the cluster’s page', null)
  if (reply.status < 300 && takeFault(watched, 'loseNextReply', method) !== undefined)
    return end(`succeeds with ${reply.status}, but its reply is lost`, null)
  return end(`is answered with ${reply.status}`, reply)
}

/** Uses the oldest fault that applies. */
function takeFault({ requestFaults }: Watched, type: RequestFault['type'], method: string) {
  const fault = requestFaults.find(
    (each) => each.type === type && each.left > 0 && (each.method ?? method) === method,
  )
  return fault && Object.assign(fault, { left: fault.left - 1, isUsed: true })
}

interface Sent {
  readonly url: string
  readonly method: string
  readonly headers: [string, string][]
  readonly body: Uint8Array
}

interface Reply {
  readonly status: number
  readonly headers: [string, string][]
  readonly body: Uint8Array
}

function failureReply({ status }: RequestFault): Reply | null {
  if (status === undefined) return null
  const body = Buffer.from('{"error":"The test made this request fail."}')
  return { status, headers: [['content-type', 'application/json']], body }
}

const maxRedirects = 20

/** Follows redirects itself, because Playwright would let the browser send a redirected request to the network. */
async function send(watched: Watched, sent: Sent, redirects = 0): Promise<Reply | null> {
  if (!(await watched.ledger.isRunning())) return null
  const reply = await watched.page.evaluate(askInPage, sent)
  const url = new Headers(reply.headers).get('Location')
  if (url === null) return reply
  return redirects < maxRedirects ? send(watched, { ...sent, url }, redirects + 1) : null
}

/** Hands the page a request as its service worker does (`serve-api.ts`), since tests may block service workers. */
function askInPage(data: Sent): Promise<Reply> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = ({ data: reply }) => resolve({ ...reply, body: new Uint8Array(reply.body) })
    navigator.serviceWorker.dispatchEvent(new MessageEvent('message', { data, ports: [port2] }))
  })
}

/** Playwright allows the page's origin, but doesn't let the page read headers such as `ETag`. */
function fulfill(route: Route, { status, headers, body }: Reply): Promise<void> {
  const exposed = headers.map(([name]) => name).join(', ')
  return route.fulfill({
    status,
    headers: { ...Object.fromEntries(headers), 'access-control-expose-headers': exposed },
    body: Buffer.from(body),
  })
}
