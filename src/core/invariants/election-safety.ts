import { currentConfiguration, votersOf, type ServerId, type Term } from '../raft/index'
import type { World } from '../world/world'
import {
  messagesOf,
  runningServers,
  serverChecker,
  withInitial,
  type Checker,
  type Violation,
} from './checker'

/**
 * At most one leader can be elected in a given term (§5.2). The only voter leads before its vote is durable. If a crash
 * undoes that vote before it has sent anything as leader, the election did not happen.
 */
export function electionSafety(first: World): Checker {
  const leaderOf = new Map<Term, ServerId>()
  /** For each server, the highest term that was ever on its disk, that it led among other voters, or in which it sent a leader's message. */
  const exposedTerms = new Map<ServerId, number>(
    Object.values(first.servers).map(({ id, disk }) => [id, disk.currentTerm]),
  )

  function findViolation(id: ServerId, term: Term): Violation | null {
    const known = leaderOf.get(term) ?? id
    leaderOf.set(term, known)
    if (known === id) return null
    return { invariant: 'Election Safety', detail: `${known} and ${id} both led term ${term}.` }
  }

  const initial = runningServers(first).map(({ id, raft }) =>
    raft.role.type === 'leader' ? findViolation(id, raft.currentTerm) : null,
  )
  const checker = serverChecker(first, (folded, { id, raft }) => {
    let exposed = Math.max(
      exposedTerms.get(id) ?? 0,
      folded.applied.world.servers[id]?.disk.currentTerm ?? 0,
    )
    for (const { message } of messagesOf(folded.applied))
      if (message.type === 'AppendEntries' || message.type === 'InstallSnapshot')
        exposed = Math.max(exposed, message.term)
    if (raft.role.type === 'leader' && votersOf(currentConfiguration(raft)).length > 1)
      exposed = Math.max(exposed, raft.currentTerm)
    exposedTerms.set(id, exposed)
    if (folded.record.type === 'boot')
      for (const [term, leader] of leaderOf)
        if (leader === id && term > exposed) leaderOf.delete(term)
    for (const decision of folded.applied.decisions) {
      const broken = decision.type === 'becameLeader' ? findViolation(id, decision.term) : null
      if (broken !== null) return broken
    }
    return raft.role.type === 'leader' ? findViolation(id, raft.currentTerm) : null
  })
  return withInitial(initial, checker)
}
