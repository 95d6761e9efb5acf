import { findingsOf } from './verdicts'
import type { Watched } from './watched'

/**
 * Checks a cluster at the end of a test. In every branch and page, the recording must reproduce the servers' states, and
 * no invariant may be broken that the test didn't expect. Acknowledged commands of loads must have taken effect exactly
 * once. Returns the problem, or null.
 */
export async function finalCheck(watched: Watched): Promise<Error | null> {
  const { ledger, mayBreak, problems } = watched
  const unexpected = () =>
    findingsOf(ledger.sessions).find(({ invariant }) => invariant === null || !mayBreak)
  if (unexpected() === undefined) await watched.checkLoads()
  await ledger.update('findings').catch((error: Error) => problems.push(error))
  const finding = unexpected()
  return finding === undefined ? (problems[0] ?? null) : new Error(finding.sentence)
}
