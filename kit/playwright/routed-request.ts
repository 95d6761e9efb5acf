import { test, type Page, type Request, type Route } from '@playwright/test'

import { printable } from '../../src/core/lib/printable'
import type { HttpReply } from './connection'
import type { Gate } from './hold'
import { presentIn, type TestStep } from './steps'
import type { RequestFault, Watched } from './watched'

/** Prepares a request for the cluster, and returns the function that sends it. Throws if the request has no path. */
export type Responder = (request: Request) => () => Promise<HttpReply | null>

/** Takes a routed request through the test's faults to the cluster and back. The test's steps tell each stage. */
export function answer(watched: Watched, route: Route, responder: Responder): Promise<void> {
  if (watched.isFinished) return route.abort('connectionreset')
  const routed = new RoutedRequest(watched, route)
  return test.step(routed.title, () => routed.answer(responder), { box: true })
}

class RoutedRequest {
  /** `PUT /api/v1/kv/x` */
  readonly title: string
  private readonly watched: Watched
  private readonly route: Route
  private readonly request: Request
  private readonly source: string
  /** Whether the page got a reply. It settles early if the page gives up, or is closed. */
  private readonly isReceived: Promise<boolean>
  /** Whether the page has neither got an outcome nor given up. */
  private isAwaited = true
  private lastGate: Gate | null = null

  constructor(watched: Watched, route: Route) {
    this.watched = watched
    this.route = route
    this.request = route.request()
    const { pathname, search } = new URL(this.request.url())
    this.title = `${this.request.method()} ${pathname}${search}`
    this.source = `${senderOf(watched, this.request)}, request ${++watched.requestCount}`
    this.isReceived = this.request.response().then(Boolean, () => false)
  }

  async answer(responder: Responder): Promise<void> {
    this.note(`is sent${conditionsOf(this.request)}${bodyText(this.request.postDataBuffer())}`)
    void this.noteGivingUp()
    try {
      await this.exchange(responder)
    } finally {
      this.lastGate?.passed.resolve()
    }
  }

  private async exchange(responder: Responder): Promise<void> {
    let send: ReturnType<Responder>
    try {
      send = responder(this.request)
    } catch (error) {
      this.watched.problems.push(error as Error)
      return this.abort('has no path in the interface')
    }
    const fault = this.takeFault('failNextRequests', 'holdNextRequest')
    if (fault?.type === 'failNextRequests') {
      const outcome = 'fails before it reaches the cluster'
      if (fault.status === undefined) return this.abort(outcome)
      this.note(outcome)
      return this.deliver(errorReply(fault.status, 'The test made this request fail.'))
    }
    await this.waitAt(fault, 'is held before it reaches the cluster')
    // The reply is chosen now, because the cluster may answer a later request first.
    const replyHold = this.takeFault('holdNextReply')
    const reply = await this.watched.connection
      .isRunning()
      .then((isRunning) => (isRunning ? send() : null))
      .catch(() => null)
    await this.waitAt(replyHold, `gets ${reply?.status ?? 'no answer'}, but its reply is held`)
    if (reply === null) return this.abort('gets no answer from the cluster’s page')
    if (reply.status < 300 && this.takeFault('loseNextReply') !== undefined)
      return this.abort(`succeeds with ${reply.status}, but its reply is lost`)
    return this.deliver(reply)
  }

  /** Uses the oldest fault that applies. */
  private takeFault(...types: readonly RequestFault['type'][]): RequestFault | undefined {
    const method = this.request.method()
    const fault = this.watched.requestFaults.find(
      (each) =>
        types.includes(each.type) &&
        each.left > 0 &&
        (each.method ?? method) === method &&
        each.chosen?.has(this.request) !== false,
    )
    if (fault?.gate !== undefined) fault.gate.isTaken = true
    return fault && Object.assign(fault, { left: fault.left - 1, isUsed: true })
  }

  private async waitAt(fault: RequestFault | undefined, words: string): Promise<void> {
    if (fault?.gate === undefined) return
    this.note(words)
    this.lastGate?.passed.resolve()
    this.lastGate = fault.gate
    fault.gate.reached.resolve()
    await fault.gate.opened.promise
    this.note('is released')
  }

  private async deliver(reply: HttpReply): Promise<void> {
    this.isAwaited = false
    await fulfill(this.route, reply)
    const outcome = (await this.isReceived)
      ? `is answered with ${reply.status}`
      : `ends with ${reply.status}, which the page never sees`
    this.note(outcome + bodyText(reply.body))
  }

  private async abort(outcome: string): Promise<void> {
    this.note(this.isAwaited ? `${outcome}: the page gets a network error` : outcome)
    this.isAwaited = false
    await this.route.abort('connectionreset')
  }

  private async noteGivingUp(): Promise<void> {
    if (!(await this.isReceived) && this.isAwaited) this.note('is given up by the page')
    this.isAwaited = false
  }

  /** The line gets its place among the steps at once, and its moment when the cluster's page has told it. */
  private note(words: string): void {
    const { source, watched } = this
    const title = `${this.title} ${words}`
    const step: TestStep = {
      type: 'request',
      title,
      source,
      callers: [],
      before: null,
      after: null,
      isPending: false,
    }
    watched.steps.push(step)
    void presentIn(watched.connection).then((now) =>
      Object.assign(step, { before: now, after: now }),
    )
  }
}

export function errorReply(status: number, error: string): HttpReply {
  const body = Buffer.from(JSON.stringify({ error }))
  return { status, headers: [['content-type', 'application/json']], body }
}

/** Pages are numbered in the order of their first requests. */
function senderOf({ routedPages }: Watched, request: Request): string {
  let page: Page
  try {
    page = request.frame().page()
  } catch {
    // A service worker has no frame, and neither has a popup before its first navigation.
    return 'no page'
  }
  if (!routedPages.includes(page)) routedPages.push(page)
  return `page ${routedPages.indexOf(page) + 1}`
}

const maxShownLength = 200

function conditionsOf(request: Request): string {
  const conditions = ['If-Match', 'If-None-Match', 'Idempotency-Key'].flatMap((name) => {
    const value = request.headers()[name.toLowerCase()]
    return value === undefined ? [] : `${name} ${printable(value, maxShownLength)}`
  })
  return conditions.length === 0 ? '' : ` with ${conditions.join(' and ')}`
}

/** The line breaks of indented JSON are left out. */
function bodyText(body: Uint8Array | null): string {
  const text = new TextDecoder().decode(body ?? undefined).replaceAll(/\n +|\n(?=[}\]])|\n$/g, ' ')
  return text === '' ? '' : `: ${printable(text.trimEnd(), maxShownLength)}`
}

/** Playwright allows the page's origin, but doesn't let the page read headers such as `ETag`. */
function fulfill(route: Route, { status, headers, body }: HttpReply): Promise<void> {
  const exposed = headers.map(([name]) => name).join(', ')
  // Only cookies come in several lines, and Playwright takes them as one text.
  const cookies = headers.flatMap(([name, value]) => (name === 'set-cookie' ? [value] : []))
  return route.fulfill({
    status,
    headers: {
      ...Object.fromEntries(headers),
      ...(cookies.length > 0 && { 'set-cookie': cookies.join('\n') }),
      'access-control-expose-headers': exposed,
    },
    body: Buffer.from(body),
  })
}
