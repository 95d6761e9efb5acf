import type { BrowserContext, Page } from '@playwright/test'

import { hasOwnRun, parseRoute } from '../../src/route'

/**
 * Calls `leave` before the page forgets its run. `isForGood`: no later page continues the databases. Playwright has no
 * event before a page goes away, so the methods that make it go are wrapped.
 */
export function beforePageLeaves(page: Page, leave: (isForGood: boolean) => Promise<void>): void {
  runBefore(page, 'reload', () => leave(false))
  runBefore(page, 'close', () => leave(false))
  runBefore(page.context(), 'close', () => leave(true))
  runBefore(page, 'goto', async (address) => {
    const from = new URL(page.url())
    const to = URL.canParse(String(address), from)
      ? new URL(String(address), from)
      : new URL('about:blank')
    const isSameDocument = to.hash !== '' && to.href.split('#')[0] === from.href.split('#')[0]
    if (!isSameDocument)
      await leave(to.origin === from.origin && clusterName(to) !== clusterName(from))
    else if (bringsRun(from) || bringsRun(to)) await leave(true)
  })
}

function runBefore<Owner extends Page | BrowserContext>(
  owner: Owner,
  method: keyof Owner,
  hook: (first: unknown) => Promise<void>,
): void {
  const original = owner[method] as (...values: readonly unknown[]) => Promise<unknown>
  Object.assign(owner, {
    async [method](...values: readonly unknown[]) {
      await hook(values[0])
      return original.apply(owner, [...values])
    },
  })
}

function clusterName({ searchParams }: URL): string {
  return searchParams.get('cluster') ?? 'main'
}

/** Whether an address is that of a demo, a lesson or a link, whose run takes the place of the test's cluster. */
function bringsRun({ hash }: URL): boolean {
  const page = parseRoute(hash)
  // On the first page, the kit's next call returns to the test's cluster.
  return page !== null && page.page !== 'intro' && hasOwnRun(page)
}
