import { canSend } from '../../../../core/explain/contact'
import { termOf } from '../../../../core/explain/messages'
import { weakMemoize } from '../../../../core/lib/memoize'
import { serverId, type ServerId } from '../../../../core/raft/index'
import { leadersOf } from '../../../../core/world/queries'
import type { World } from '../../../../core/world/world'
import type { PictureSpec } from '../../../parts/picture-context'
import type { RingMessage } from '../../layout/ring-model'
import type { Step } from '../../layout/stage-context'
import { emptyTag, envelopeOf } from '../../links/tag'
import type { Scene } from '../../scene/scene'

/**
 * Returns a function that gives the messages that have decided the shown step: the replies with which a leader has won or
 * has committed the step's entry, or the message that has deposed it. They have arrived, but the sentence is about them.
 */
export function decidingMessages(
  step: Step,
  { parts }: PictureSpec,
): (scene: Scene) => readonly RingMessage[] {
  const majorityReplies = weakMemoize((world: World) =>
    leadersOf(world).flatMap(({ id }) => repliesTo(id, world, step)),
  )
  return (scene) => {
    if (scene.world === null || step.isAtMoment !== true || !parts.has('messages')) return []
    return [...majorityReplies(scene.world), ...deposingMessage(scene, step)]
  }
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

/** The message whose later term has just made a leader step down. */
function deposingMessage({ lately }: Scene, { subject }: Step): RingMessage[] {
  // An election's steps are about its votes.
  if (subject?.type === 'election') return []
  const { decisions = [], taken = [] } = lately.at(-1)?.applied ?? {}
  const stepDown = decisions.find((each) => each.type === 'becameFollower')
  if (stepDown?.wasRole !== 'leader' || stepDown.because !== 'higherTerm') return []
  const { from, term } = stepDown
  // A server takes all messages that wait as one batch.
  const flight = taken.find((each) => each.from === from && termOf(each.message) === term)
  if (flight === undefined) return []
  const { to, message } = flight
  const title = `term ${term}`
  const tags = [{ ...emptyTag, title }]
  const spoken = `${title}, ${from} to ${to}`
  return [{ id: `${title} ${from} ${to}`, from, to, ...envelopeOf(message), tags, spoken }]
}
