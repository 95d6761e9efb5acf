import { canSend } from '../../../../core/explain/contact'
import { weakMemoize } from '../../../../core/lib/memoize'
import { serverId, type ServerId } from '../../../../core/raft/index'
import { leadersOf } from '../../../../core/world/queries'
import type { World } from '../../../../core/world/world'
import type { PictureSpec } from '../../../parts/picture-context'
import type { RingMessage } from '../../layout/ring-model'
import type { Step } from '../../layout/stage-context'
import { emptyTag } from '../../links/tag'

/**
 * Returns a function that gives the replies with which a leader has just won, or has just committed the step's entry.
 * They have arrived, but the step's sentence is about them.
 */
export function majorityReplies(
  step: Step,
  { parts }: PictureSpec,
): (world: World) => readonly RingMessage[] {
  return weakMemoize((world: World) => {
    if (step.isAtMoment !== true || !parts.has('messages')) return []
    return leadersOf(world).flatMap(({ id }) => repliesTo(id, world, step))
  })
}

function repliesTo(leader: ServerId, world: World, { subject, before }: Step): RingMessage[] {
  const [raft, was] = [world, before].map((each) => each?.servers[leader]?.server?.raft)
  if (raft?.role.type !== 'leader' || before === null) return []
  const { currentTerm: term, commitIndex, role } = raft
  // An arrow through a partition, or out of a crashed server, would show what cannot happen now.
  const isInContact = (voter: ServerId) =>
    world.servers[voter]?.status === 'up' && canSend(world, voter, leader)
  const replies = (voters: readonly ServerId[], title: string) =>
    voters
      .filter((voter) => voter !== leader && isInContact(voter))
      .map((voter) => ({
        id: `${title} ${voter} ${leader}`,
        from: voter,
        to: leader,
        term,
        isReply: true,
        tags: [{ ...emptyTag, title, isYes: true }],
        spoken: `${title}, ${voter} to ${leader}`,
      }))
  if (subject?.type === 'election') {
    const hasJustWon =
      subject.term === term && (was?.role.type !== 'leader' || was.currentTerm < term)
    const voters = Object.keys(role.votes)
      .map(serverId)
      .filter((voter) => role.votes[voter] === true)
    return hasJustWon ? replies(voters, 'vote') : []
  }
  if (subject?.type !== 'entry' || subject.leader !== leader) return []
  const { index } = subject
  const hasJustCommitted = (was?.commitIndex ?? 0) < index && index <= commitIndex
  const holders = Object.keys(role.progress)
    .map(serverId)
    .filter((follower) => (role.progress[follower]?.matchIndex ?? 0) >= index)
  return hasJustCommitted ? replies(holders, 'stored') : []
}
