import { expect, it } from 'vitest'

import { createRaftApi } from '../../src/playground/api/window-raft'
import { openSimulatedCluster } from '../../src/runtime/cluster/simulated/simulated-cluster'
import { openDebugger } from '../../src/playground/debug/open-debugger'
import { pagePorts } from '../../src/runtime/cluster/page-ports'
import { createClusterStore } from '../../src/playground/store/cluster-store'
import { plainHeader } from '../../src/core/world/testing/header'
import type { BranchCopy, Session } from './ledger'
import { findingsOf, linearizabilityOf } from './verdicts'

/** The branches of a scenario, of which the page has reported no findings. */
async function sessionOf(text: string): Promise<Session> {
  const debug = openDebugger(openSimulatedCluster(plainHeader))
  await createRaftApi(debug, createClusterStore(debug), pagePorts).scenario(text)
  const branches = new Map<string, BranchCopy>()
  for (const { id, base } of debug.state().branches)
    branches.set(id, {
      recording: await debug.recording(Infinity, id),
      base,
      findings: [],
      isVerified: false,
    })
  const { own } = debug.state()
  return { first: own, own, name: 'main', previous: null, branches }
}

it('finds a violation in a branch that was left before the page reported it', async () => {
  const session = await sessionOf(
    'cluster S1 S2 S3 S4\nopt oneVotePerTerm=false\nmark m\ntimeout S1 S4\nsettle\nfork m',
  )
  expect(findingsOf([session]).map(({ invariant }) => invariant)).toContain('Election Safety')
})

it('judges each branch by itself, and does not pass a search that gave up', async () => {
  const session = await sessionOf(
    'cluster S1\ntimeout S1\nput A x=1 @S1\nmark m\nput B x=2 @S1\nfork m\nget C x @S1\nexpect op.C=ok:1',
  )
  expect(linearizabilityOf([session]).type).toBe('holds')
  expect(linearizabilityOf([session], 0).type).toBe('unknown')
})
