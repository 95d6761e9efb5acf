import type { BrowserContext, Page, Request } from '@playwright/test'

import { reasonOf } from '../../src/core/lib/reason-of'
import { faultOf, type Fault } from './faults'
import { Gate, holdOf, type Hold } from './hold'
import { NotCommitted } from './in-page'
import { checkName, checkOptions } from './names'
import { answer, errorReply, type Reply, type Responder } from './routed-request'
import { isContext, isPage } from './steps'
import type { RequestFault, Watched } from './watched'

type Method = (typeof handlerMethods)[number]
const interfaceMethods = ['GET', 'HEAD', 'PUT', 'DELETE'] as const
const handlerMethods = [...interfaceMethods, 'POST', 'PATCH', 'OPTIONS'] as const

type Pattern = Parameters<Page['route']>[0]
type PathOptions = { readonly path?: (url: URL) => string }

/** Stands for the back end of a routed page. */
export type RouteHandler = (request: Request) => Response | Promise<Response>

export interface Routes {
  /**
   * Answers the matching requests of a page or a context, on any origin, from the cluster's [HTTP interface](http.md). The pattern is as in
   * `page.route`. What follows `/api/v1/` in the address is the path, such as `kv/x`, unless `{ path: (url) => … }` returns another.
   */
  route(target: Page | BrowserContext, pattern: Pattern, options?: PathOptions): Promise<void>
  /**
   * The handler gets Playwright's `Request`, sends commands, and returns a `Response`. If it throws `NotCommitted`, the page gets 500.
   * Any other error fails the test.
   */
  route(target: Page | BrowserContext, pattern: Pattern, handler: RouteHandler): Promise<void>
  /** The next routed request that succeeds takes effect, but the page gets a network error. */
  loseNextReply(options?: { readonly method?: Method }): Promise<Fault>
  /**
   * The next routed requests don't reach the cluster. The page gets a network error, or with `{ status }` that status.
   * `Infinity` lasts until the fault is undone.
   */
  failNextRequests(
    count: number,
    options?: { readonly method?: Method; readonly status?: number },
  ): Promise<Fault>
  /** The next routed request reaches the cluster only when it is released, even if the page has given up by then. */
  holdNextRequest(options?: { readonly method?: Method }): Promise<Hold>
  /** The next routed request takes effect, but its reply waits until it is released. */
  holdNextReply(options?: { readonly method?: Method }): Promise<Hold>
}

export function routesOf(watched: Watched): Routes {
  const add = (wanted: Omit<RequestFault, 'isUsed'>): Fault => {
    const methods = [...watched.routedMethods]
    if (methods.length === 0) throw new Error('No page is routed. Call cluster.route first.')
    if (wanted.method !== undefined) checkName('method', wanted.method, methods)
    const fault = { ...wanted, isUsed: false }
    watched.requestFaults.push(fault)
    return faultOf([], async () => void (fault.left = 0))
  }
  const hold = async (type: RequestFault['type'], options: { readonly method?: Method } = {}) => {
    checkOptions(options, ['method'])
    const gate = new Gate()
    return holdOf(add({ ...options, type, left: 1, gate }), gate, watched.timeoutMs)
  }
  return {
    route: (target, pattern, how: PathOptions | RouteHandler = {}) =>
      addRoute(watched, target, pattern, how),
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
    holdNextRequest: (options) => hold('holdNextRequest', options),
    holdNextReply: (options) => hold('holdNextReply', options),
  }
}

async function addRoute(
  watched: Watched,
  target: Page | BrowserContext,
  pattern: Pattern,
  how: PathOptions | RouteHandler,
): Promise<void> {
  if (!(isPage(target) || isContext(target)) || !pattern)
    throw new Error('route takes a page and a pattern, or a context and a pattern.')
  if (target === watched.page)
    throw new Error(
      'This page runs the cluster. Use the fixture “backend”, or open your own with context.newPage().',
    )
  const isHandler = typeof how === 'function'
  const responder = isHandler ? viaHandler(watched, how) : viaInterface(watched, how)
  for (const method of isHandler ? handlerMethods : interfaceMethods)
    watched.routedMethods.add(method)
  await target.route(pattern, (route) => {
    // A context may also have the cluster's page, which must still get its files.
    const isOwn = isContext(target) && route.request().url().startsWith(watched.ledger.site)
    return isOwn ? route.fallback() : answer(watched, route, responder)
  })
}

function viaHandler(watched: Watched, handler: RouteHandler): Responder {
  return (request) => async () => {
    try {
      const response: unknown = await handler(request)
      if (!(response instanceof Response)) throw new Error('It must return a Response.')
      const body = new Uint8Array(await response.arrayBuffer())
      return { status: response.status, headers: [...response.headers], body }
    } catch (error) {
      if (error instanceof NotCommitted) return errorReply(500, error.why)
      const problem = `The handler of ${request.method()} ${request.url()} failed: ${reasonOf(error)}`
      watched.problems.push(new Error(problem, { cause: error }))
      return errorReply(500, problem)
    }
  }
}

function viaInterface(watched: Watched, options: PathOptions): Responder {
  checkOptions(options, ['path'])
  const { path = pathInApi } = options
  if (typeof path !== 'function') throw new Error('“path” must be a function of the URL.')
  return (request) => {
    const [url, target] = [new URL(request.url()), new URL(watched.ledger.site)]
    target.pathname += `api/v1/${path(url).replace(/^\//, '')}`
    target.search = url.search
    const body = new Uint8Array(request.postDataBuffer() ?? [])
    const headers = Object.entries(request.headers())
    return () => send(watched, { url: target.href, method: request.method(), headers, body })
  }
}

function pathInApi({ href, pathname }: URL): string {
  const [, path] = /\/api\/v1\/(.*)/.exec(pathname) ?? []
  if (path === undefined)
    throw new Error(`${href} has no /api/v1/, so route needs a “path” or a handler.`)
  return path
}

interface Sent {
  readonly url: string
  readonly method: string
  readonly headers: [string, string][]
  readonly body: Uint8Array
}

const maxRedirects = 20

/** Follows redirects itself, because Playwright would let the browser send a redirected request to the network. */
async function send(watched: Watched, sent: Sent, redirects = 0): Promise<Reply | null> {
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
