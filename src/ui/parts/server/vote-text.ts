import type { ServerId } from '../../../core/raft/index'
import { flightsOf } from '../../../core/world/flight'
import { isLinked } from '../../../core/world/partition'
import { currentTermOf, leadersOf, serversOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { serverView } from './server-view'

/** A candidate's votes, or a voter's vote. Those of an election that is over need `hasTally`. */
export function voteText(world: World | null, id: ServerId, hasTally: boolean): string {
  const view = serverView(world, id)
  if (world === null || view === null) return ''
  const { tally, votedFor, role } = view
  if (role === 'leader' && (!hasTally || tally === '')) return ''
  if (tally !== '') return `${tally} votes`
  if (role === 'outside' && votedFor === id) return ''
  if (votedFor === null || (!hasTally && isElectionOver(world, id, view.term))) return ''
  // Beside the candidates of a later term, it would be read as a vote in their election.
  const stillMatters = isStillAsked(world, id, view.term) || hasTwoLeaders(world, view.term)
  if (hasLaterCandidate(world, id, view.term) && !stillMatters) return ''
  return `voted for\u00a0${votedFor === id ? 'itself' : votedFor}`
}

/** Whether any server is asking for votes. */
export function isCampaign(world: World | null): boolean {
  return serversOf(world).some((id) => {
    const role = world?.servers[id]?.server?.raft.role.type
    return role === 'candidate' || role === 'preCandidate'
  })
}

function hasTwoLeaders(world: World, term: number): boolean {
  return leadersOf(world).filter((slot) => currentTermOf(slot) === term).length > 1
}

/** Whether a request for a server's vote in this term is on its way, so that the vote still matters. */
function isStillAsked(world: World, id: ServerId, term: number): boolean {
  return flightsOf(world).some(
    ({ message }) => message.type === 'RequestVote' && message.to === id && message.term === term,
  )
}

/** Whether a server can be asked for its vote in a later term. A pre-candidate asks for the term after its own. */
export function hasLaterCandidate(world: World, id: ServerId, term: number): boolean {
  return Object.values(world.servers).some((slot) => {
    if (slot.server === null || !isLinked(world, slot.id, id)) return false
    const { role, currentTerm } = slot.server.raft
    if (role.type === 'preCandidate') return currentTerm >= term
    return role.type === 'candidate' && currentTerm > term
  })
}

/** Whether a server's term or a later one has had its leader, whoever it voted for, and no candidate of that term can still ask it. */
function isElectionOver(world: World, id: ServerId, term: number): boolean {
  let isDecided = false
  for (const slot of Object.values(world.servers)) {
    if (slot.server === null) continue
    const { role, currentTerm } = slot.server.raft
    if (currentTerm > term && role.type === 'leader') isDecided = true
    if (currentTerm !== term) continue
    if (role.type === 'candidate' && slot.status === 'up' && isLinked(world, slot.id, id))
      return false
    const knowsLeader =
      role.type === 'leader' || (role.type === 'follower' && role.leaderId !== null)
    if (knowsLeader) isDecided = true
  }
  return isDecided
}
