import type { ServerId } from '../../core/raft/index'
import type { World } from '../../core/world/world'
import { isCampaign, serverView } from './server-view'

/** A candidate's votes, or a voter's vote. Those of an election that is over need `hasTally`. */
export function voteText(world: World | null, id: ServerId, hasTally: boolean): string {
  const view = serverView(world, id)
  if (view === null) return ''
  const { tally, votedFor, role } = view
  if (role === 'leader' && (!hasTally || tally === '')) return ''
  if (tally !== '') return `${tally} votes`
  const own = world?.servers[id]?.server?.raft.role
  const chosen = votedFor === null ? null : serverView(world, votedFor)
  const isDecided =
    (own?.type === 'follower' && own.leaderId === votedFor) ||
    (chosen?.role === 'leader' && chosen.term === view.term)
  const isOver = isDecided && !isCampaign(world)
  if (votedFor === null || (isOver && !hasTally)) return ''
  return `voted for\u00a0${votedFor === id ? 'itself' : votedFor}`
}
