import type { Page } from '@playwright/test'

import { watchedOf } from '../../kit/playwright/cluster'
import { expect, test, type Cluster } from '../../kit/playwright/index'
import { finalCheck } from '../../kit/playwright/final-check'

/** For the last line of a test: the kit's final check must fail it, for this reason. */
export async function expectFinalFailure(cluster: Cluster, reason: string | RegExp): Promise<void> {
  expect((await finalCheck(watchedOf(cluster)))?.message).toMatch(reason)
  // Only now, so that an earlier error is no expected failure.
  test.fail()
}

/** Reloads the page behind the kit's back. */
export async function reloadFromInside(page: Page): Promise<void> {
  await Promise.all([page.waitForEvent('load'), page.evaluate(() => location.reload())])
  await page.waitForFunction(() => 'raft' in window)
}

/** Makes the threads report wrong hashes of their states. */
export async function falsifyHashes(page: Page): Promise<void> {
  const patch = () => {
    const { stringify } = JSON
    JSON.stringify = (value: unknown) => stringify(value)?.replace(/"hash":-?\d+/, '"hash":1')
  }
  // A thread may have ended.
  await Promise.allSettled(page.workers().map((worker) => worker.evaluate(patch)))
}
