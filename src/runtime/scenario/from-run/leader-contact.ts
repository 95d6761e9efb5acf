import { micros, serverId } from '../../../core/raft/index'
import { worldTime } from '../../../core/server/own-clock'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { InFlight, World } from '../../../core/world/world'

/** Whether the server of a step turned down this candidate because it had heard from a leader (thesis §4.2.3). */
export function wasVoteWithheld({ from }: InFlight, { applied }: RecordedStep): boolean {
  return applied.decisions.some((decision) =>
    decision.type === 'voteRefused'
      ? decision.to === from && decision.because.type === 'leaderHeard'
      : decision.type === 'voteRequestIgnored' && decision.from === from,
  )
}

/**
 * For how many more microseconds a follower would turn down this request for that reason. Null if the time doesn't
 * matter to the message.
 */
export function voteWithheldFor({ to, message }: InFlight, world: World): number | null {
  const slot = world.servers[serverId(to)]
  if (slot?.server == null) return null
  const { role, options, currentTerm } = slot.server.raft
  if (role.type !== 'follower' || role.heardAt === null) return null
  const isSticky = message.type === 'RequestVote' && options.sticky && !message.isTransfer
  if (!(isSticky || message.type === 'PreVote') || message.term < currentTerm) return null
  const end = worldTime(slot.clock, micros(role.heardAt + options.electionTimeoutMin))
  return Math.max(0, end - world.at)
}
