import { count, grouped } from '../../../core/explain/words'
import { entries } from '../../../core/lib/persistent-map'
import {
  leaseEnd,
  snapshotFor,
  isJoint,
  votersOf,
  type Leader,
  type Progress,
  type RaftNode,
  type ServerId,
} from '../../../core/raft/index'
import { isCut } from '../../../core/server/links'
import { halvesOf, membersOf, placedOf, standingOf } from '../../../core/world/queries'
import { neededText } from '../../../core/world/quorum-texts'
import type { World } from '../../../core/world/world'
import type { ServerSubject } from '../../actions/server-actions'
import panel from '../../parts/Panel.module.css'
import { Section, Fields } from '../../parts/Section'
import { ms } from './server-words'
import { useRunningServer } from './ServerMemory'

/** How a leader sends to each of the others, its lease, and its pending reads. */
export function LeaderSection({ id }: { readonly id: ServerId }) {
  const running = useRunningServer(id)
  const raft = running?.server.raft
  if (running === null || raft?.role.type !== 'leader') return null
  const { role } = raft
  const flows = Object.entries(role.progress).map(
    ([other, progress]) => [`to ${other}`, stateText(progress, raft)] as const,
  )
  return (
    <Section title="Leadership" note={`round ${role.round}`}>
      <Fields of={[...flows, ...fieldsOf(raft, role, running.own)]} />
    </Section>
  )
}

function stateText(progress: Progress, raft: RaftNode): string {
  const { state, isPaused, inflight, snapshotOffset } = progress
  switch (state) {
    case 'probe':
      return isPaused ? 'probe, waiting for an answer' : 'probe'
    case 'replicate':
      return inflight.length === 0
        ? 'replicate'
        : `replicate, ${inflight.length} of ${raft.options.maxInflight} in flight`
    case 'snapshot': {
      const length = snapshotFor(raft, progress)?.data.length ?? 0
      const part = length === 0 ? 0 : Math.floor((100 * snapshotOffset) / length)
      return `snapshot, ${part} % sent`
    }
  }
}

function fieldsOf(
  raft: RaftNode,
  role: Leader,
  own: number,
): readonly (readonly [string, string])[] {
  const { transfer, promoting, reads } = role
  const unconfirmed = reads.filter(({ readIndex }) => readIndex === null).length
  return [
    ['lease', leaseText(raft, role, own)],
    [
      'pending reads',
      reads.length === 0
        ? 'none'
        : `${count(reads.length, 'waits', 'wait')} for a round${unconfirmed === 0 ? '' : ', no entry of this term is committed'}`,
    ],
    [
      'transfer',
      transfer === null
        ? 'none'
        : `to ${transfer.to}, ${transfer.isSent ? 'TimeoutNow sent' : 'until its log is complete'}, timeout in ${ms(transfer.deadline - own)}`,
    ],
    ...(promoting === null ? [] : [['promoting', `${promoting}, once it has caught up`] as const]),
    ...(raft.uncommittedBytes === 0
      ? []
      : [['uncommitted', `${grouped(raft.uncommittedBytes)} B`] as const]),
    ['quorum check', raft.options.checkQuorum ? `in ${ms(role.quorumCheckDeadline - own)}` : 'off'],
  ]
}

function leaseText(raft: RaftNode, role: Leader, own: number): string {
  const end = leaseEnd(raft, role)
  if (end === null) return 'none'
  if (role.isSuccessorAsked) return 'ended by a leadership transfer'
  return end > own ? `for ${ms(end - own)} more` : 'ended'
}

const standingWords = {
  voter: 'a voter',
  learner: 'a learner, without a vote',
  outside: 'not a member',
}

/** The members according to this server's log. A configuration applies as soon as it is in the log (§6). */
export function ConfigurationSection({ world, slot }: ServerSubject) {
  const { id } = slot
  const { index, configuration, isCommitted } = membersOf(world, id)
  const taught = [...configuration.learners, ...configuration.learnersNext]
  return (
    <Section title="Configuration" note={placeText(index, isCommitted)}>
      <Fields
        of={[
          ...halvesOf(configuration).map(
            ({ name, voters, needed }) =>
              [
                isJoint(configuration) ? `${name} voters` : 'voters',
                voters.length === 0
                  ? 'nobody'
                  : `${voters.join(' ')}, majority ${needed} of ${voters.length}`,
              ] as const,
          ),
          ...(taught.length === 0 ? [] : [['learners', taught.join(' ')] as const]),
          ['this server', standingWords[standingOf(configuration, id)]],
        ]}
      />
    </Section>
  )
}

function placeText(index: number, isCommitted: boolean): string {
  if (index === 0) return 'initial'
  return `index ${index}, ${isCommitted ? 'committed' : 'not committed'}`
}

/** The votes of a candidate: granted, refused, or why there is no answer yet. */
export function VotesSection({ world, slot }: ServerSubject) {
  const raft = slot.server?.raft
  if (raft?.role.type !== 'candidate' && raft?.role.type !== 'preCandidate') return null
  const { type, votes } = raft.role
  const title =
    type === 'candidate'
      ? `Votes in term ${raft.currentTerm}`
      : `Pre-votes for term ${raft.currentTerm + 1}`
  const { configuration } = placedOf(slot)
  const voters = votersOf(configuration)
  const granted = voters.filter((voter) => votes[voter] === true).length
  return (
    <Section
      title={title}
      note={`${granted} of ${voters.length}, needs ${neededText(configuration)}`}
    >
      <table className={panel.table}>
        <tbody>
          {voters.map((voter) => (
            <tr key={voter}>
              <th scope="row">{voter}</th>
              <td>
                <Ballot answer={votes[voter]} />
              </td>
              <td>{answerOf(world, slot.id, voter, votes[voter])}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  )
}

function Ballot({ answer }: { readonly answer: boolean | undefined }) {
  return (
    <svg width="14" height="14" viewBox="-7 -7 14 14" aria-hidden="true">
      {answer === false ? (
        <path className={panel.ballot} data-answer="no" d="M-4-4l8 8m0-8l-8 8" />
      ) : (
        <circle className={panel.ballot} data-answer={answer === true ? 'yes' : 'none'} r="4.5" />
      )}
    </svg>
  )
}

function answerOf(world: World, id: ServerId, voter: ServerId, answer: boolean | undefined) {
  if (voter === id) return 'its own vote'
  if (answer === true) return 'granted'
  if (answer === false) return 'refused'
  if (world.servers[voter]?.status === 'frozen') return 'no answer yet: it is frozen'
  if (world.servers[voter]?.status !== 'up') return 'no answer yet: it has crashed'
  if (isCut(world.links, id, voter) || isCut(world.links, voter, id))
    return 'no answer yet: the link is cut'
  for (const [, { message, from, to }] of entries(world.inFlight)) {
    const isRequest = ['RequestVote', 'PreVote'].includes(message.type)
    if (isRequest && from === id && to === voter) return 'no answer yet: the request is in flight'
    const isAnswer = ['RequestVoteResponse', 'PreVoteResponse'].includes(message.type)
    if (isAnswer && from === voter && to === id) return 'its answer is in flight'
  }
  return 'no answer yet'
}
