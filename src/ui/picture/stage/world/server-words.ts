import { isUpToDate, allRules, type ServerId } from '../../../../core/raft/index'
import { flightsOf } from '../../../../core/world/flight'
import { currentTermOf } from '../../../../core/world/queries'
import type { LostMessage, World } from '../../../../core/world/world'
import type { Ballot, Candidacy } from '../../../../playground/story/facts/fact'
import { activeFaults } from '../../../../core/explain/active-faults'
import { isLesson, type PictureSpec } from '../../../parts/picture-context'
import { roleWords, serverView } from '../../../parts/server/server-view'
import { hasLaterCandidate, isCampaign, voteText } from '../../../parts/server/vote-text'
import type { Step } from '../../layout/stage-context'
import type { Phrase, RowWords } from '../../logs/logs-model'
import { fateOf } from './entry-fate'
import { countsAt, isRetrySkipped, showsVotes } from './server-counts'
import { halvesText, leaseText, otherStandingText, standingWord } from './server-notes'

export interface Told {
  readonly world: World
  readonly spec: PictureSpec
  readonly step: Step
  readonly lost?: readonly LostMessage[]
  readonly inWindows?: readonly ServerId[]
}

/** All that a server's row says after its log, the most important first. What its disc says is not said again. */
export function serverWords(id: ServerId, told: Told): RowWords {
  const { world, spec, step, lost = [], inWindows = [] } = told
  const { parts } = spec
  const [slot, { subject }] = [world.servers[id], step]
  if (slot === undefined) return { counts: [], phrases: [] }
  const counts = countsAt(world, id, spec, step)
  const vote = counts.length === 0 ? (unsavedVote(id, told) ?? voteOf(id, told)) : null
  // A lesson that hides the ring wants only its logs looked at, and an election's votes.
  if (!parts.has('ring') && parts.has('logs'))
    return { counts, phrases: vote === null ? [] : [vote] }
  const change = parts.has('roles') ? serverChanges(step.before, world)[id] : undefined
  const phrases = [
    isRetrySkipped(world, id, step) && {
      text: 'a retry: not executed again',
      short: 'not run again',
    },
    change && ({ text: change, tone: 'strong' } as const),
    standingWord(world, id, parts),
    vote,
    subject?.type === 'entry' && fateOf(subject, id, world, lost),
    parts.has('lease') && leaseText(slot, world.at),
    noteOf(id, told),
    ...hiddenFaults(id, world),
    hasJustTimedOut(id, told) && 'after a timeout',
    otherStandingText(world, id, parts),
    parts.has('members') && halvesText(world, id),
    inWindows.includes(id) && 'own window',
  ]
  return {
    counts,
    phrases: phrases.flatMap(
      (each) => (typeof each === 'string' ? each && { text: each } : each) || [],
    ),
  }
}

/** The one word beside a server, where the ring has no rows. */
export function captionOf(id: ServerId, told: Told): string {
  const { counts, phrases } = serverWords(id, told)
  const [count] = counts
  const texts = [
    count?.text,
    count?.counted,
    ...phrases.flatMap(({ text, short }) => [text, short]),
  ]
  const role = serverView(told.world, id)?.role ?? 'down'
  const roleText = told.spec.parts.has('roles') && role !== 'down' ? roleWords[role] : ''
  return texts.find((text) => text !== undefined && text.length <= maxCaption) ?? roleText
}

const maxCaption = 16

/** What a crashed server has on disk matters in a lesson. Elsewhere only what is unusual is said. */
function noteOf(id: ServerId, { world, spec }: Told): string {
  const view = serverView(world, id)
  if (view === null || view.status !== 'down') return view?.note ?? ''
  const isUsual = world.rules.rememberTerm && world.servers[id]?.fault === null
  return spec.parts.has('terms') && (isLesson(spec) || !isUsual) ? view.note : ''
}

/** The faults of a server that its disc doesn't show, such as a slow disk. */
function hiddenFaults(id: ServerId, world: World): readonly Phrase[] {
  return activeFaults(world).flatMap(({ place, verb }) => {
    const isOwn = place?.type === 'server' && place.server === id
    return isOwn && verb !== 'Restart' && verb !== 'Thaw' ? { text: place.label, tone: 'bad' } : []
  })
}

/** A vote that waits for the disk. Only a written lesson stops there; elsewhere the words would flicker. */
function unsavedVote(id: ServerId, { world, spec }: Told): Phrase | null {
  const slot = world.servers[id]
  const raft = slot?.server?.raft
  if (spec.kind !== 'writtenLesson' || world.disk !== 'hand' || !spec.parts.has('roles'))
    return null
  if (slot === undefined || raft?.votedFor == null || raft.votedFor === id) return null
  const isSaved = slot.disk.currentTerm === raft.currentTerm && slot.disk.votedFor === raft.votedFor
  const text = `saving its vote for\u00a0${raft.votedFor}`
  return isSaved ? null : { text, short: 'saving its vote', tone: 'strong' }
}

/** A voter's vote, or why it has refused. Outside a lesson, or without its ring, votes matter only during an election. */
function voteOf(id: ServerId, { world, spec, step }: Told): Phrase | null {
  const { subject } = step
  const view = serverView(world, id)
  const showsOldVotes = isLesson(spec) && (spec.parts.has('ring') || spec.parts.has('tally'))
  const isElection = showsOldVotes || isCampaign(world) || subject?.type === 'election'
  if (view === null || view.tally !== '' || !spec.parts.has('roles') || !isElection) return null
  const candidacies = subject?.type === 'election' ? subject.candidacies : []
  // Beside the candidate of a later term, an earlier no would be read as the answer to it.
  const isOutdated = (term: number) => hasLaterCandidate(world, id, term)
  const refused = candidacies.findLast(
    (each) => hasRefused(id, each, world) && !isOutdated(each.term),
  )
  const vote = voteText(world, id, showsVotes(spec, step, view.term))
  // Where candidates compete, each vote refuses the others.
  const isForRival = candidacies.some(
    ({ server, term }) => server === view.votedFor && term === view.term,
  )
  if (refused !== undefined && (vote === '' || !isForRival))
    return { ...refusalOf(refused.ballots[id]), tone: 'bad' }
  if (vote !== '') return { text: vote }
  const hasSaidNo = Object.values(world.servers).some(({ server }) => {
    if (server === null || isOutdated(server.raft.currentTerm)) return false
    const { role, currentTerm } = server.raft
    // A lesson that shows a winner's tally also shows who refused it.
    const isTallied = role.type === 'leader' && spec.parts.has('tally') && currentTerm === view.term
    return (role.type === 'candidate' || isTallied) && role.votes[id] === false
  })
  return hasSaidNo ? { text: 'refused', tone: 'bad' } : null
}

/** Whether a voter's no is on its way or has arrived. The story also knows of answers that come later. */
function hasRefused(
  voter: ServerId,
  { server, term, isPreVote, ballots }: Candidacy,
  world: World,
): boolean {
  const raft = world.servers[server]?.server?.raft
  if (raft === undefined || raft.role.type === 'follower') return false
  if (raft.currentTerm + Number(isPreVote) !== term) return false
  if (ballots[voter]?.type === 'granted' || ballots[voter]?.type === 'counted') return false
  const type = isPreVote ? 'PreVoteResponse' : 'RequestVoteResponse'
  const isNo = flightsOf(world).some(({ message, from, to }) => {
    if (from !== voter || to !== server || message.type !== type) return false
    // A no of an earlier round may still be on its way.
    return !message.voteGranted && (isPreVote || message.term >= term)
  })
  return isNo || raft.role.votes[voter] === false
}

function refusalOf(ballot: Ballot | undefined): Phrase {
  if (ballot?.type === 'voted')
    return { text: `no: voted for ${ballot.votedFor}`, short: 'no: has voted' }
  if (ballot?.type === 'olderTerm') return { text: 'no: has a later term', short: 'no: later term' }
  if (ballot?.type === 'leaderHeard') return { text: 'no: has a leader', short: 'refused' }
  // Without a rule, a log that is not newer may refuse too.
  const isNewer = ballot?.type === 'logBehind' && !isUpToDate(ballot.theirs, ballot.mine, allRules)
  return isNewer ? { text: 'no: has a newer log', short: 'no: newer log' } : { text: 'refused' }
}

/** Whether a timeout has made a server a candidate in the current step. Its timer has begun anew, so its disc cannot show that. */
function hasJustTimedOut(id: ServerId, { world, step }: Told): boolean {
  const { subject, before, isAtMoment } = step
  const raft = world.servers[id]?.server?.raft
  if (!isAtMoment || subject?.type !== 'election' || raft?.role.type !== 'candidate') return false
  const was = before?.servers[id]
  if (was === undefined || currentTermOf(was) === raft.currentTerm) return false
  return subject.candidacies.some(
    ({ server, term, isTimeout }) => server === id && term === raft.currentTerm && isTimeout,
  )
}

type Change = 'restarted' | 'stepped down'

/** What has happened to the running servers between two worlds that their discs alone don't show. */
export function serverChanges(before: World | null, world: World | null): Record<string, Change> {
  const changes: Record<string, Change> = {}
  for (const slot of Object.values(world?.servers ?? {})) {
    const was = before?.servers[slot.id]
    if (was === undefined || slot.server === null) continue
    if (was.incarnation > 0 && slot.incarnation > was.incarnation) changes[slot.id] = 'restarted'
    else if (was.server?.raft.role.type === 'leader' && slot.server.raft.role.type === 'follower')
      changes[slot.id] = 'stepped down'
  }
  return changes
}
