import type { TestInfo } from '@playwright/test'

import { busyAdvice } from './calls'
import { BrokenRule, finalCheck } from './final-check'
import { keepRun } from './keep-run'
import type { ClusterOptions } from './options'
import { repeatCommand } from './seeds'
import { withCallers } from './steps'
import type { Watched } from './watched'

/** Checks the clusters, and attaches the runs of those that failed. `drawnSeed` is null if no cluster has used it. */
export async function finish(
  opened: readonly Watched[],
  when: NonNullable<ClusterOptions['keepRun']>,
  testInfo: TestInfo,
  drawnSeed: number | null,
): Promise<void> {
  for (const watched of opened) watched.connection.abandonWaits()
  if (testInfo.status === 'timedOut') explainTimeout(opened, testInfo)
  const isFailed = testInfo.errors.length > 0
  const problems: Error[] = []
  for (const [i, watched] of opened.entries()) {
    const problem = await finalCheck(watched, isFailed)
    if (problem !== null) problems.push(problem)
    const isKept = when === 'on-failure' ? isFailed || problem !== null : when === 'always'
    if (isKept) await keepRun(watched, testInfo, i === 0 ? '' : `cluster-${i + 1}`)
  }
  if (isFailed || problems.length > 0) await tellHowToRepeat(opened, testInfo, drawnSeed)
  const broken = problems.find((problem) => problem instanceof BrokenRule)
  const first = broken ?? problems[0]
  if (first === undefined) return
  const { stack = '' } = withCallers(first, broken?.callers ?? [testInfo])
  // A broken rule is the cause of the test's own error, but Playwright lists a thrown error last.
  if (isFailed && first === broken) testInfo.errors.unshift({ message: String(first), stack })
  else throw first
}

/** Playwright only says that the time is over. */
function explainTimeout(opened: readonly Watched[], testInfo: TestInfo): void {
  for (const { steps, connection } of opened) {
    const step = steps.findLast(({ isPending }) => isPending)
    if (step === undefined) continue
    const longer = '`test.setTimeout` gives the test more time.'
    const advice = connection.page === null ? longer : `${longer} ${busyAdvice}`
    const error = new Error(`The test was waiting for “${step.title}”. ${advice}`)
    const { stack = '' } = withCallers(error, step.callers)
    testInfo.errors.push({ message: String(error), stack })
  }
}

async function tellHowToRepeat(
  opened: readonly Watched[],
  testInfo: TestInfo,
  drawnSeed: number | null,
): Promise<void> {
  const lines: string[] = []
  for (const { connection } of opened) {
    if (connection.seed === null) continue
    const { hash, event } = await connection.evaluate(({ raft }) => raft.where(), null)
    lines.push(`Seed ${connection.seed} ends at event ${event}, with the hash ${hash}.`)
  }
  if (lines.length === 0) return
  const text = [`To repeat it: ${repeatCommand(testInfo, drawnSeed)}`, ...lines].join('\n')
  // Reporters print the first 300 characters of an attachment beside the error.
  testInfo.attachments.push({ name: 'seed', contentType: 'text/plain', body: Buffer.from(text) })
}
