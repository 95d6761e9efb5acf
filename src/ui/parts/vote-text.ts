import type { ServerId } from '../../core/raft/index'
import { isLinked } from '../../core/world/partition'
import type { World } from '../../core/world/world'
import { serverView } from './server-view'

/** A candidate's votes, or a voter's vote. Those of an election that is over need `hasTally`. */
export function voteText(world: World | null, id: ServerId, hasTally: boolean): string {
  const view = serverView(world, id)
  if (world === null || view === null) return ''
  const { tally, votedFor, role } = view
  if (role === 'leader' && (!hasTally || tally === '')) return ''
  if (tally !== '') return `${tally} votes`
  if (votedFor === null || (!hasTally && isElectionOver(world, id, view.term))) return ''
  return `voted for\u00a0${votedFor === id ? 'itself' : votedFor}`
}

/** Whether a server's term has had its leader, whoever it voted for, and no candidate can ask it for a vote now. */
function isElectionOver(world: World, id: ServerId, term: number): boolean {
  let isDecided = false
  for (const slot of Object.values(world.servers)) {
    if (slot.server === null) continue
    const { role, currentTerm } = slot.server.raft
    if (role.type === 'candidate' && slot.status === 'up' && isLinked(world, slot.id, id))
      return false
    const knowsLeader =
      role.type === 'leader' || (role.type === 'follower' && role.leaderId !== null)
    if (currentTerm === term && knowsLeader) isDecided = true
  }
  return isDecided
}
