import type { Server } from '../server/server'
import type { World } from '../world/world'
import { serverChecker, type Checker, type Violation } from './checker'

/**
 * A running server never reverts what it has committed or applied: Figure 2 says that commitIndex and lastApplied
 * only grow. A fall doesn't show that two servers apply different entries, so it is no break of State Machine Safety.
 */
export function monotonicIndexes(first: World): Checker {
  return serverChecker(first, (_, server, before) =>
    before?.incarnation === server.incarnation ? findFall(before, server) : null,
  )
}

function findFall(before: Server, after: Server): Violation | null {
  const { id } = after
  if (after.lastApplied < before.lastApplied) {
    return violation(`${id} went back from entry ${before.lastApplied} to ${after.lastApplied}.`)
  }
  const [was, is] = [before.raft.commitIndex, after.raft.commitIndex]
  return is < was ? violation(`${id} went back from commit index ${was} to ${is}.`) : null
}

function violation(detail: string): Violation {
  return { invariant: 'Monotonic Indexes', detail }
}
