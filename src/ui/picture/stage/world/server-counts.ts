import {
  currentConfiguration,
  hasQuorum,
  lastIndex,
  logIndex,
  termAt,
  votersOf,
  type ServerId,
} from '../../../../core/raft/index'
import { pendingReads, pendingTries } from '../../../../core/world/pending-reads'
import { leaderOf, logOf } from '../../../../core/world/queries'
import type { ServerSlot, World } from '../../../../core/world/world'
import { isLesson, type PictureSpec } from '../../../parts/picture-context'
import { countOf, type Count } from '../../../parts/server/Seats'
import { tallyOf, votersFor } from '../../../parts/server/server-view'
import type { Step } from '../../layout/stage-context'
import { copiesOf } from '../../logs/copies'

/** What a server counts towards a majority, as far as the step is about it. */
export function countsAt(
  world: World,
  id: ServerId,
  spec: PictureSpec,
  step: Step,
): readonly Count[] {
  const slot = world.servers[id]
  if (slot === undefined) return []
  const { parts, look, isAsking } = spec
  const { subject } = step
  const shown = parts.has('copies') ? copiesOf(world, look) : null
  const isAboutRead = subject?.type === 'read' ? subject.leader === id : isLesson(spec) && !isAsking
  return [
    parts.has('roles') && votesAt(world, slot, spec, step),
    parts.has('roles') && isAboutRead && confirmationsAt(world, slot, step),
    subject?.type === 'entry' &&
      subject.leader === id &&
      !isRetrySkipped(world, id, step) &&
      copiesKnownTo(slot, subject.index, world),
    shown?.server === id &&
      (parts.has('logs') ? shown : { ...shown, text: `entry ${shown.index}: ${shown.text}` }),
  ].filter((count) => count !== false && count !== null)
}

/** Whether the step is about a retry that this server has not executed again. */
export function isRetrySkipped({ count }: World, id: ServerId, { subject }: Step): boolean {
  return (
    subject?.type === 'entry' && subject.leader === id && count >= (subject.retryAt ?? Infinity)
  )
}

/** Whether the votes of a term are still shown when its election is over. */
export function showsVotes({ parts }: PictureSpec, { subject }: Step, term: number): boolean {
  return subject?.type === 'election' ? subject.term === term : parts.has('tally')
}

function votesAt(world: World, slot: ServerSlot, spec: PictureSpec, step: Step): Count | null {
  const raft = slot.server?.raft
  if (raft === undefined) return null
  const isLeader = raft.role.type === 'leader'
  const { subject } = step
  if (isLeader && (!showsVotes(spec, step, raft.currentTerm) || spec.parts.has('lease')))
    return null
  // A later vote may still be lost, and a step's sentence names the votes at the moment of the win.
  const isWin = isLeader && (spec.isPuzzle === true || subject !== undefined)
  const countsLateVotes = subject?.type === 'election' && subject.countsLateVotes === true
  const voters = isWin && !countsLateVotes ? {} : world.servers
  const tally = tallyOf(slot, voters)
  if (tally === '') return null
  const text = isWin ? `won with ${tally} votes` : `${tally} votes`
  return countOf(currentConfiguration(raft), votersFor(slot, voters), 'votes', () => text)
}

/** The voters that have confirmed the leader for the step's read, or in a lesson for the oldest read. */
function confirmationsAt(world: World, { id, server }: ServerSlot, step: Step): Count | null {
  const role = server?.raft.role
  if (server === null || role?.type !== 'leader') return null
  const { command, name, confirmed } = step.subject?.type === 'read' ? step.subject : {}
  const worlds = [step.before ?? world, world]
  const all = worlds.flatMap((each) => pendingReads(each, id))
  const own = command ? worlds.flatMap((each) => pendingTries(each, id, command)) : all
  const waiting = own.find(({ readIndex }) => readIndex !== null)
  const isAnswered = confirmed != null && world.count >= confirmed.at
  const round = isAnswered && leaderOf(world) === id ? confirmed.round : waiting?.round
  if (round === undefined) return null
  const what = own.length < all.length ? `${id} for ${name}` : `that ${id} leads`
  return countOf(
    currentConfiguration(server.raft),
    (voter) => voter === id || (role.progress[voter]?.ackedRound ?? 0) >= round,
    'confirm',
    (counted) => `${counted} confirm ${what}`,
  )
}

/**
 * A leader counts a follower's copy once that has confirmed it. Its own counts towards a commit once it is on disk, but is
 * shown from the start if no other has been confirmed.
 */
export function copiesKnownTo(
  { id, server }: ServerSlot,
  index: number,
  world: World,
): Count | null {
  const raft = server?.raft
  if (raft?.role.type !== 'leader' || index > lastIndex(raft.log)) return null
  // Other voters have committed the entry, and the leader forgets the answers of those who have left.
  if (index <= raft.commitIndex && raft.configurations.some((each) => each.index > index))
    return null
  const { progress } = raft.role
  const term = termAt(raft.log, logIndex(index)) ?? raft.currentTerm
  const isInherited = term < raft.currentTerm && raft.rules.commitOnlyOwnTerm
  const mustWait = isInherited && index > raft.commitIndex
  // Such an entry is committed by the copies of a later one (§5.4.2).
  const decisive = isInherited && !mustWait ? raft.commitIndex : index
  const isOnlyOpenEntry = index === lastIndex(raft.log) && index <= raft.commitIndex + 1
  const configuration = currentConfiguration(raft)
  const isConfirmed = (voter: ServerId) =>
    voter !== id && (progress[voter]?.matchIndex ?? 0) >= decisive
  const isAlone =
    !votersOf(configuration).some(isConfirmed) && !hasQuorum(configuration, (voter) => voter === id)
  const isCounted = (voter: ServerId) =>
    isConfirmed(voter) || (voter === id && (isAlone || raft.storedIndex >= decisive))
  // The rows may show more copies than the leader knows of.
  const knowsAll = Object.values(world.servers).every(
    (each) => isCounted(each.id) || termAt(logOf(each), logIndex(index)) !== term,
  )
  const copies = knowsAll ? 'copies' : 'confirmed'
  const what = isOnlyOpenEntry ? copies : `confirm index ${decisive}`
  if (!mustWait) return countOf(configuration, isCounted, copies, (counted) => `${counted} ${what}`)
  const count = countOf(
    configuration,
    isCounted,
    'but old',
    (counted) => `${counted} ${copies}, but of an old term`,
  )
  // The numbers alone would say that a majority is enough.
  return { ...count, counted: `${count.counted}, old` }
}
