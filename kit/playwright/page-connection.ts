import { setTimeout as sleep } from 'node:timers/promises'

import { test, type Page } from '@playwright/test'

import type { Connection, HttpReply, HttpRequest, InScope, Predicate } from './connection'

/** `site` is the address at which the playground is served. */
export function connectToPage(page: Page, site: string): Connection {
  function evaluate<Argument, Result>(
    act: InScope<Argument, Result>,
    argument: Argument,
    predicate?: Predicate,
  ): Promise<Result> {
    const body = `return (${String(act)})(window, argument, ${String(predicate)})`
    // oxlint-disable-next-line no-implied-eval, no-new-func -- It is never called here: Playwright sends its text to the page.
    const inPage = new Function('argument', body) as (given: unknown) => Promise<Result>
    return page.evaluate(inPage, argument as unknown)
  }

  return {
    page,
    seed: null,
    evaluate,
    waitFor: evaluate,
    now: () => performance.now(),
    sleep,
    fetch: (request) => page.evaluate(fetchInPage, request),
    step: (title, body, location) => test.step(title, body, location && { location }),
    async isRunning() {
      if (page.isClosed()) return false
      const { origin, pathname, search } = new URL(page.url())
      const isPlayground =
        `${origin}${pathname}` === site && !/[?&](embed|server|bench)\b/.test(search)
      if (!isPlayground) return page.evaluate(() => 'raft' in window)
      await page.waitForFunction(() => 'raft' in window)
      return true
    },
    async follow(watch, onReport) {
      await page.exposeFunction('raftKitReport', onReport)
      page.on('domcontentloaded', () => {
        page
          .waitForFunction(() => 'raft' in window, null, { timeout: 0 })
          .then(() => evaluate(watch, null))
          // The page was closed, or runs no cluster.
          .catch(() => undefined)
      })
    },
    abandonWaits: () => {},
  }
}

/** Hands the page a request as its service worker does (`serve-api.ts`), since tests may block service workers. */
function fetchInPage(data: HttpRequest): Promise<HttpReply> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = ({ data: reply }) => resolve({ ...reply, body: new Uint8Array(reply.body) })
    navigator.serviceWorker.dispatchEvent(new MessageEvent('message', { data, ports: [port2] }))
  })
}
