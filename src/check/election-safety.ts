import type { ServerId, Term } from '../raft/index'
import type { World } from '../world/world'
import { movedServer, runningServers, withInitial } from './checker'
import type { Checker, Violation } from './checker'

/** At most one leader can be elected in a given term (§5.2). */
export function electionSafety(first: World): Checker {
  const leaderOf = new Map<Term, ServerId>()

  function judge(id: ServerId, term: Term): Violation | null {
    const known = leaderOf.get(term) ?? id
    leaderOf.set(term, known)
    if (known === id) return null
    return { invariant: 'Election Safety', detail: `${known} and ${id} both led term ${term}.` }
  }

  const initial = runningServers(first).map(({ id, raft }) =>
    raft.role.type === 'leader' ? judge(id, raft.currentTerm) : null,
  )
  return withInitial(initial, (judged) => {
    const server = movedServer(judged)
    if (server === null) return null
    const { id, raft } = server
    for (const decision of judged.applied.decisions) {
      const broken = decision.type === 'becameLeader' ? judge(id, decision.term) : null
      if (broken !== null) return broken
    }
    return raft.role.type === 'leader' ? judge(id, raft.currentTerm) : null
  })
}
