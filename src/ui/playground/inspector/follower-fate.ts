import { termAt, type Position, type ServerId } from '../../../core/raft/index'
import { isCut } from '../../../core/server/links'
import { diskOf } from '../../../core/world/disk-of'
import { currentLeaderOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import type { ClusterState } from '../../../playground/store/cluster-store'
import { carries } from '../../picture/layout/detail'

/**
 * Why the leader can't count a follower's copy of an uncommitted entry, as far as the latest events show it. Null if it
 * counts the copy, or if nothing has gone wrong so far.
 */
export function whyNotCounted(
  world: World,
  { lost, recent }: Pick<ClusterState, 'lost' | 'recent'>,
  id: ServerId,
  { index, term }: Position,
): string | null {
  const [leader, slot] = [currentLeaderOf(world), world.servers[id]]
  const raft = leader === null ? undefined : world.servers[leader]?.server?.raft
  if (raft?.role.type !== 'leader' || slot === undefined || id === raft.id) return null
  if (index <= raft.commitIndex || termAt(raft.log, index) !== term) return null
  if ((raft.role.progress[id]?.matchIndex ?? index) >= index) return null
  const isStored = termAt(diskOf(slot).log, index) === term
  if (slot.status === 'frozen') return 'it is frozen'
  if (slot.status !== 'up') return isStored ? `${raft.id} does not know that` : 'it is down'
  if (slot.diskSetting?.isFull === true) return 'its disk is full'
  const losses = lost
    .map(({ flight }) => flight.message)
    .filter((message) => 'term' in message && message.term === raft.currentTerm)
  if (isStored) {
    const isReplyLost = losses.some(
      (each) =>
        each.type === 'AppendEntriesResponse' &&
        each.from === id &&
        each.success &&
        each.matchIndex >= index,
    )
    return isReplyLost ? 'its reply was lost' : `${raft.id} does not know that yet`
  }
  const answer = recent.findLast(
    ({ record, applied }) =>
      record.type === 'step' && record.server === id && applied.decisions.some(isAnswer),
  )
  const decision = answer?.applied.decisions.findLast(isAnswer)
  const isLostSince = lost.some(
    ({ event, flight }) =>
      event > (answer?.event ?? 0) && flight.to === id && flight.from === raft.id,
  )
  if (decision?.type === 'appendRefused' && decision.from === raft.id && !isLostSince)
    return `it has refused entries of ${raft.id}`
  const copy = losses.findLast((each) => each.to === id && carries(each, raft.id, index))
  if (copy === undefined)
    return isCut(world.links, raft.id, id) ? `the link from ${raft.id} is cut` : null
  const isCutOff = lost.some((each) => each.flight.message === copy && each.isCutOff)
  return isCutOff ? 'a copy was lost at a cut link' : 'a copy was sent, and lost'
}

function isAnswer({ type }: { readonly type: string }): boolean {
  return ['appendRefused', 'appended', 'heartbeatAccepted'].includes(type)
}
