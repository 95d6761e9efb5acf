import type { BrowserContext, Page, Request, Route } from '@playwright/test'

import { reasonOf } from '../../src/core/lib/reason-of'
import { faultOf, type Fault } from './faults'
import { Gate, holdOf, type Hold } from './hold'
import { NotCommitted } from './calls'
import type { HttpReply, HttpRequest } from './connection'
import { checkName, checkOptions } from './names'
import { answer, errorReply, type Responder } from './routed-request'
import { isContext, isPage } from './steps'
import type { RequestFault, Routed, Watched } from './watched'

type Method = (typeof handlerMethods)[number]
const interfaceMethods = ['GET', 'HEAD', 'PUT', 'DELETE'] as const
const handlerMethods = [...interfaceMethods, 'POST', 'PATCH', 'OPTIONS'] as const

type Pattern = Parameters<Page['route']>[0]
type PathOptions = { readonly path?: (url: URL) => string }

/** The requests that a fault is for. It passes over all others. */
export interface RequestChoice {
  /** A method, such as `PUT`. */
  readonly method?: Method
  /** A glob, a regular expression, or a function of the `URL`, as in `page.route`. */
  readonly url?: Pattern
}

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
   * Any other error fails the test, and so does a redirect, which the browser would follow to a real server.
   */
  route(target: Page | BrowserContext, pattern: Pattern, handler: RouteHandler): Promise<void>
  /** The next routed request that succeeds takes effect, but the page gets a network error. */
  loseNextReply(options?: RequestChoice): Promise<Fault>
  /**
   * The next routed requests don't reach the cluster. The page gets a network error, or with `{ status }` that status.
   * `Infinity` lasts until the fault is undone.
   */
  failNextRequests(
    count: number,
    options?: RequestChoice & { readonly status?: number },
  ): Promise<Fault>
  /** The next routed request reaches the cluster only when it is released, even if the page has given up by then. */
  holdNextRequest(options?: RequestChoice): Promise<Hold>
  /** The next routed request takes effect, but its reply waits until it is released. */
  holdNextReply(options?: RequestChoice): Promise<Hold>
}

export function routesOf(watched: Watched): Routes {
  const add = async ({
    url,
    ...wanted
  }: Omit<RequestFault, 'isUsed'> & RequestChoice): Promise<Fault> => {
    const methods = [...watched.routedMethods]
    if (methods.length === 0) throw new Error('No page is routed. Call cluster.route first.')
    if (wanted.method !== undefined) checkName('method', wanted.method, methods)
    const choice = url === undefined ? {} : { chosen: await markRequests(watched.routed, url) }
    const fault = { ...wanted, ...choice, isUsed: false }
    watched.requestFaults.push(fault)
    return faultOf([], async () => void (fault.left = 0))
  }
  const hold = async (type: RequestFault['type'], options: RequestChoice = {}) => {
    checkOptions(options, ['method', 'url'])
    const gate = new Gate()
    return holdOf(await add({ ...options, type, left: 1, gate }), gate, watched.timeoutMs)
  }
  return {
    route: (target, pattern, how: PathOptions | RouteHandler = {}) =>
      addRoute(watched, target, pattern, how),
    async loseNextReply(options = {}) {
      checkOptions(options, ['method', 'url'])
      return add({ ...options, type: 'loseNextReply', left: 1 })
    },
    async failNextRequests(count, options = {}) {
      if (count !== Infinity && !(Number.isInteger(count) && count >= 1))
        throw new Error('The number of requests must be a whole number from 1, or Infinity.')
      checkOptions(options, ['method', 'url', 'status'])
      const { status } = options
      if (status !== undefined && !(Number.isInteger(status) && status >= 400 && status <= 599))
        throw new Error('“status” must be a whole number from 400 to 599.')
      return add({ ...options, type: 'failNextRequests', left: count })
    },
    holdNextRequest: (options) => hold('holdNextRequest', options),
    holdNextReply: (options) => hold('holdNextReply', options),
  }
}

async function markRequests({ targets, markers }: Routed, url: Pattern): Promise<WeakSet<Request>> {
  if (url === '' || url === null || !['string', 'object', 'function'].includes(typeof url))
    throw new Error('“url” must be a glob, a regular expression or a function of the URL.')
  const chosen = new WeakSet<Request>()
  const mark = (route: Route) => {
    chosen.add(route.request())
    return route.fallback()
  }
  for (const target of targets) await target.route(url, mark)
  markers.push({ url, mark })
  return chosen
}

async function addRoute(
  watched: Watched,
  target: Page | BrowserContext,
  pattern: Pattern,
  how: PathOptions | RouteHandler,
): Promise<void> {
  if (!(isPage(target) || isContext(target)) || !pattern)
    throw new Error('route takes a page and a pattern, or a context and a pattern.')
  if (target === watched.connection.page)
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
  watched.routed.targets.add(target)
  const forget = () => void watched.routed.targets.delete(target)
  if (isPage(target)) target.once('close', forget)
  else target.once('close', forget)
  for (const { url, mark } of watched.routed.markers) await target.route(url, mark)
}

function viaHandler(watched: Watched, handler: RouteHandler): Responder {
  return (request) => async () => {
    try {
      const response: unknown = await handler(request)
      if (!(response instanceof Response)) throw new Error('It must return a Response.')
      checkNoRedirect(response)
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

/** Playwright routes only the first request of a chain of redirects. */
function checkNoRedirect({ status, headers }: Response): void {
  const target = headers.get('Location')
  if (target === null || status < 300 || status > 399) return
  throw new Error(
    `It redirects to ${target}, and Playwright would send that request to the real server. Return the answer of that address instead.`,
  )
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

const maxRedirects = 20

/** Follows redirects itself, because Playwright would let the browser send a redirected request to the network. */
async function send(watched: Watched, sent: HttpRequest, redirects = 0): Promise<HttpReply | null> {
  const reply = await watched.connection.fetch(sent)
  const url = new Headers(reply.headers).get('Location')
  if (url === null) return reply
  return redirects < maxRedirects ? send(watched, { ...sent, url }, redirects + 1) : null
}
