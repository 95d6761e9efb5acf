import { isVoter, lastIndex, logIndex, termAt } from '../../../core/raft/index'
import { isServer } from '../../../core/server/links'
import { nextEvent } from '../../../core/world/next-events'
import { configurationIn } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { commitOf } from '../../story/facts/command-kinds'
import type { Plot } from '../../story/plot/plot'
import { growsUntilLearned } from '../../story/plot/tell-commands'
import { subjectOf } from '../../story/substeps'

/**
 * Whether the latest step is a commit that its client, or a follower with the entry, has yet to learn of. False if the
 * next event may begin another step, which would hide this one.
 */
export function isCommitSpreading(world: World, { episodes, known }: Plot): boolean {
  const last = episodes.at(-1)
  if (last === undefined || (last.type === 'command' && !growsUntilLearned(last))) return false
  const subject = subjectOf(last)
  if (subject?.type !== 'entry' || !isNextRoutine(world)) return false
  const leader = world.servers[subject.leader]?.server?.raft
  if (leader?.role.type !== 'leader' || leader.commitIndex < lastIndex(leader.log)) return false
  const { progress } = leader.role
  const open = known.commands.filter(({ result, obstacle }) => result === null && obstacle === null)
  if (open.some((command) => commitOf(command) === null)) return false
  const hasUnawareFollower = Object.values(world.servers)
    .filter(({ id }) => (progress[id]?.matchIndex ?? 0) >= subject.index)
    .some(({ server }) => server !== null && server.raft.commitIndex < subject.index)
  return hasUnawareFollower || open.length > 0
}

/** Whether the next event is a heartbeat, a reply or a loss, and changes no term and no log. */
function isNextRoutine(world: World): boolean {
  const next = nextEvent(world)
  if (next?.flying == null) return next?.timer === 'heartbeat'
  const { message, to } = next.flying
  if (next.loss !== null || !isServer(to)) return true
  const raft = world.servers[to]?.server?.raft
  if (!('term' in message) || message.term !== raft?.currentTerm) return false
  // A learner's reply may lead to its promotion.
  if ('matchIndex' in message) return isVoter(configurationIn(world), message.from)
  if (message.type !== 'AppendEntries') return false
  return message.entries.every(
    ({ term }, i) => termAt(raft.log, logIndex(message.prevLogIndex + 1 + i)) === term,
  )
}
