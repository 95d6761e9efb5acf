import type { Location } from '@playwright/test'

import { stepBefore } from './steps'
import { findingsOf, firstViolation } from './verdicts'
import type { Watched } from './watched'

/** Broken invariants that the test didn't expect. */
export class BrokenRule extends Error {
  /** The test's step during which the first one broke, if there is one. */
  readonly callers: readonly Location[] | undefined

  constructor(message: string, callers: readonly Location[] | undefined) {
    super(message)
    this.callers = callers
  }
}

/**
 * Checks a cluster at the end of a test. In every branch and page, the recording must reproduce the servers' states, and
 * no invariant may be broken that the test didn't expect. Unless the test has failed already, acknowledged commands of
 * loads must have taken effect exactly once, no matcher may be pending, and each fault of requests must have met one. Returns the problem, or null.
 */
export async function finalCheck(watched: Watched, isFailed = false): Promise<Error | null> {
  const { ledger, mayBreak, problems, steps, requestFaults } = watched
  const pending = steps.find(({ isMatcher, isPending }) => isMatcher === true && isPending)
  if (!isFailed && pending !== undefined)
    problems.push(
      new Error(`The test ended before “${pending.title}” did: an \`await\` is missing.`),
    )
  const unexpected = () =>
    findingsOf(ledger.sessions).filter(({ invariant }) => invariant === null || !mayBreak)
  if (!isFailed && unexpected().length === 0) await watched.checkLoads()
  await ledger.update('findings').catch((error: Error) => problems.push(error))
  const findings = unexpected().toSorted(
    (a, b) => Number(a.invariant === null) - Number(b.invariant === null),
  )
  const message = [...new Set(findings.map(({ sentence }) => sentence))].join('\n')
  const violation = mayBreak ? null : firstViolation(ledger.sessions)
  if (violation !== null) return new BrokenRule(message, stepBefore(steps, violation)?.callers)
  if (findings.length > 0) return new Error(message)
  const unused = requestFaults.find(({ isUsed }) => !isUsed)
  if (!isFailed && unused !== undefined)
    problems.push(new Error(`${unused.type} met no request, so it shows nothing.`))
  return problems[0] ?? null
}
