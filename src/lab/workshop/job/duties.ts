import { isMoreUpToDate } from '../../../core/lib/log-order'
import { lastPosition } from '../checks/election-checks'
import type { Clue } from '../checks/finding'
import type { MissedGoal } from '../search/calm'
import type { WorkshopRun } from '../search/run'
import type { State } from '../server/learner-values'
import { isRaftMessage, lastIndexOf, type MessageOf, type RaftMessage } from '../server/messages'
import { matchesLog, saysYes, type Step } from '../server/step'

/** A step at which a server left undone what Figure 2 asks of it. */
export interface Omission {
  readonly step: Step
  /** A sentence without its subject, which is the server's name. */
  readonly text: string
  readonly clue?: Clue
}

/**
 * Explains why a run is stuck. It is called only after the run has failed, so it can't fail a run. A correct server may
 * put off or skip many steps, so a duty counts only if the missed goal needs it, and if it is left undone to the end.
 */
export function findOmission(run: WorkshopRun, missed: MissedGoal): Omission | null {
  // For each connected server, its steps since it last started.
  const histories = missed.connected.map((id) => {
    const steps = run.steps.filter(({ move }) => move.server === id)
    return steps.slice(steps.findLastIndex(({ isBoot }) => isBoot))
  })
  if (missed.goal === 'replicated' && missed.server === missed.leader) {
    const step = run.steps.find(
      ({ move, before }) =>
        move.type === 'command' && move.at >= missed.from && before.role === 'leader',
    )
    return step
      ? {
          step,
          text: 'leads, but does not append { term, command } to its log',
          clue: { variable: 'log' },
        }
      : null
  }
  if (missed.goal === 'read') return findUnansweredRead(run, missed)
  const context = { run, missed, heeded: heededTypes(run) }
  for (const [duty, clue] of duties[missed.goal]) {
    const omissions = histories.flatMap((steps) => lastingOmission(duty, steps, context) ?? [])
    const [first] = omissions.sort((a, b) => a.step.index - b.step.index)
    if (first !== undefined) return { clue, ...first }
  }
  return null
}

/** The step refuses an AppendEntries that Figure 2 accepts. Null if it does not. */
export function needlessRefusalIn(step: Step): Omission | null {
  const request = currentMessage(step, 'AppendEntries')
  if (request === null || !matchesLog(request, step.before) || saysYes(step)) return null
  if (!sends(step, 'AppendEntriesReply')) return null
  const text = `refuses ${step.received?.from}'s AppendEntries, although its term is not older and it fits the log`
  const reply = step.effects.find(({ type }) => type === 'send')
  return { step, text, clue: { effect: reply, isOmission: true } }
}

/** The step at which the leader applies the read of the calm, or else the one at which it gets it. */
function findUnansweredRead(
  { steps, answers }: WorkshopRun,
  { command }: MissedGoal,
): Omission | null {
  const asked = steps.find(({ call }) => call?.type === 'read' && call.id > (command ?? 0))
  if (asked === undefined) return null
  const { id, server } = asked.move
  if (answers.get(id) === 'refused') return { step: asked, text: 'leads, but refuses a read' }
  const applied = steps.find(
    ({ move, effects }) =>
      move.server === server &&
      effects.some((each) => each.type === 'apply' && each.command?.id === id),
  )
  const text = `${applied ? 'applies' : 'leads and gets'} a read, but never sends its result`
  return { step: applied ?? asked, text, clue: { pattern: /\b(read|write)\b|\.client\b/ } }
}

/** The types of the pre-votes and the learner's own messages that have had an effect which can be seen. */
export function heededTypes({ steps }: WorkshopRun): ReadonlySet<string> {
  const heeded = new Set<string>()
  for (const { received, effects, before, after } of steps) {
    if (received === null || isRaftMessage(received.message) || heeded.has(received.name)) continue
    const acts = effects.some(({ type }) => type !== 'print')
    if (acts || JSON.stringify(before) !== JSON.stringify(after)) heeded.add(received.name)
  }
  return heeded
}

interface Context {
  readonly run: WorkshopRun
  readonly missed: MissedGoal
  readonly heeded: ReadonlySet<string>
}

/**
 * Checks one step of a server against one duty. `earlier` gives the same server's steps before it. The result is:
 * - `'done'` if the step does the duty
 * - null if the step has no such duty
 * - an omission otherwise. It may blame an earlier step, or another server's.
 */
type Duty = (
  step: Step,
  earlier: () => readonly Step[],
  context: Context,
) => Omission | 'done' | null

/** A duty sees at most this many earlier steps, so that the search takes linear time. */
const maxEarlierSteps = 2000

/** A follower that starts an election sooner than this after an AppendEntries is to blame. Otherwise its leader is. */
const minElectionTimeoutMs = 100

/**
 * The first omission since the server last did the duty. It counts only if it is before the middle of the calm, and
 * the omissions go on into the second half, or to the server's last step.
 */
function lastingOmission(duty: Duty, steps: readonly Step[], context: Context): Omission | null {
  const middle = (context.missed.from + context.missed.to) / 2
  let first: Omission | null = null
  let lasts = false
  for (const [at, step] of steps.entries()) {
    const earlier = () => steps.slice(Math.max(0, at - maxEarlierSteps), at)
    // A message of the learner's own may do any duty that is about messages.
    const hasOwnWay = step.sent.some(
      ({ name, message }) => !isRaftMessage(message) && context.heeded.has(name),
    )
    const result =
      hasOwnWay && ![keepsTimer, leaderStays].includes(duty) ? 'done' : duty(step, earlier, context)
    if (result === 'done') first = null
    else if (result !== null) {
      first ??= result
      lasts = step.move.at > middle || at === steps.length - 1
    }
  }
  if (first === null || !lasts) return null
  return first.step.move.at <= middle ? first : null
}

/** The message that a step handles, if it is of this type and not stale. A reply is stale if its request is. */
function currentMessage<Type extends RaftMessage['type']>(
  { received, before }: Step,
  type: Type,
): MessageOf<Type> | null {
  if (received?.message.type !== type) return null
  const { message } = received.request ?? received
  return isRaftMessage(message) && message.term >= before.currentTerm
    ? (received.message as MessageOf<Type>)
    : null
}

function sends({ sent }: Step, type: RaftMessage['type'], to?: string): boolean {
  return sent.some((each) => each.message.type === type && (to === undefined || each.to === to))
}

/** The new start after a crash belongs to the same move, and its term rises from 0 to the saved one. */
function isElectionStart({ move, isBoot, before, after }: Step): boolean {
  return move.type === 'timeout' && !isBoot && after.currentTerm > before.currentTerm
}

function hearsFromLeader(step: Step): boolean {
  return currentMessage(step, 'AppendEntries') !== null
}

function stepsInTerm(steps: readonly Step[], term: number): readonly Step[] {
  return steps.filter(({ after }) => after.currentTerm === term)
}

/** Where a log has the command of the calm, or -1. */
function commandIndex({ log }: State, { command }: MissedGoal): number {
  return log.findIndex((entry) => entry.command?.id === command)
}

/** A correct server may ignore candidates while it has a leader (§6). */
function hasLeader({ before }: Step, earlier: readonly Step[]): boolean {
  return before.role === 'leader' || stepsInTerm(earlier, before.currentTerm).some(hearsFromLeader)
}

/** If the step handles a successful reply of the current term, the index up to which that reply acknowledges. */
function acknowledgedIndex(step: Step): number | null {
  const request = step.received?.request?.message
  const reply = currentMessage(step, 'AppendEntriesReply')
  if (reply?.success !== true || request?.type !== 'AppendEntries') return null
  return Math.min(lastIndexOf(request), reply.matchIndex ?? Infinity)
}

/** Without a line that sets the role, the new term shows where that line belongs. */
const ofRole = { variable: 'role', pattern: /\bcurrentTerm *(\+|=[^=])/ }

const adoptsTerm: Duty = (step, earlier) => {
  const { received, before, after } = step
  if (received === null) return null
  const { message, request } = received
  if (!isRaftMessage(message) || message.term <= before.currentTerm) return null
  // A field of the learner's own may mark a pre-vote.
  if (message.type.startsWith('RequestVote') && received.unread.length > 0) return null
  // A server may drop the reply to a request of an earlier term without reading it.
  if (request !== null && currentMessage(step, message.type) === null) return null
  if (after.currentTerm === message.term || sends(step, 'RequestVote')) return 'done'
  if (message.type === 'RequestVote' && hasLeader(step, earlier())) return null
  const text = `${after.currentTerm === before.currentTerm ? 'stays in' : 'moves to'} term ${after.currentTerm}, although the message has term ${message.term}`
  return { step, text }
}

const becomesFollower: Duty = (step) => {
  const { received, before, after } = step
  if (after.role === 'follower') return before.role === 'follower' ? null : 'done'
  if (received === null) return null
  const mustStepDown = after.currentTerm > before.currentTerm || hearsFromLeader(step)
  if (!mustStepDown) return null
  const text = `stays a ${after.role}, although it hears from ${received.from} in term ${after.currentTerm}`
  return { step, text }
}

const keepsTimer: Duty = (step, earlier) => {
  if (step.hasTimer) return 'done'
  if (step.isBoot && step.number > 0) {
    const text = 'sets no timer when it restarts, so it will never start an election'
    return { step, text, clue: { pattern: /\bif\b/ } }
  }
  const usesElectionTimer = ({ move, effects }: Step) =>
    (move.type === 'timeout' && move.timer === 'election') ||
    effects.some(({ type }) => type === 'timer')
  const last = [...earlier(), step].findLast(
    (each) => each.before.role === 'leader' || usesElectionTimer(each),
  )
  if (last?.move.type === 'timeout' && usesElectionTimer(last) && last.after.role !== 'leader') {
    const text = 'starts an election, but does not set its election timer again'
    // A missing election is the first thing to mend, and `startsElection` names it.
    const hasBegun = isElectionStart(last) || last.sent.length > 0
    return hasBegun ? { step: last, text, clue: { variable: 'currentTerm' } } : null
  }
  if (last !== undefined && last.after.role !== 'leader' && !usesElectionTimer(last)) {
    const text = 'steps down without setting its election timer, so it will never start an election'
    return { step: last, text, clue: { variable: 'role' } }
  }
  const text =
    step.after.role === 'leader'
      ? 'leads with no timer set, so it sends no more heartbeats'
      : 'has no timer set, so it will never start an election'
  return { step, text }
}

const startsElection: Duty = (step) => {
  if (isElectionStart(step)) return 'done'
  if (step.after.role === 'leader' || hearsFromLeader(step)) return 'done'
  // Granting a vote restarts the wait. That matters for a Raft that counts ticks, whose timer fires many times.
  if (saysYes(step)) return 'done'
  if (step.move.type !== 'timeout' || step.isBoot) return null
  return {
    step,
    text: `has no leader when its '${step.move.timer}' timer fires, but does not become a candidate in a new term`,
  }
}

/** A candidate may ask later, so an election is checked only when the next one starts. */
const asksForVotes: Duty = (step, earlier, { missed }) => {
  if (!isElectionStart(step)) return null
  if (step.after.role === 'follower')
    return { step, text: 'starts an election, but does not become a candidate', clue: ofRole }
  if (step.before.role !== 'candidate') return null
  const lastElection = stepsInTerm(earlier(), step.before.currentTerm)
  const [start] = lastElection
  if (start === undefined || !isElectionStart(start)) return null
  const wasAsked = (id: string) => lastElection.some((each) => sends(each, 'RequestVote', id))
  const unasked = missed.connected.find((id) => id !== step.move.server && !wasAsked(id))
  if (unasked === undefined) return 'done'
  return { step: start, text: `starts an election, but does not ask ${unasked} for its vote` }
}

const grantsVote: Duty = (step, earlier) => {
  const { before, after, received } = step
  const request = currentMessage(step, 'RequestVote')
  if (request === null || received === null) return null
  if (saysYes(step)) return 'done'
  const isNewTerm = request.term > before.currentTerm
  const isFreeToVote = isNewTerm || before.votedFor === null
  const candidateEnd = { index: request.lastLogIndex, term: request.lastLogTerm }
  if (!isFreeToVote || isMoreUpToDate(lastPosition(before.log), candidateEnd)) return null
  const entersTerm = isNewTerm && after.currentTerm >= request.term
  if (!entersTerm && hasLeader(step, earlier())) return null
  const refusal = sends(step, 'RequestVoteReply') ? 'refuses' : 'does not answer'
  const keepsOldVote = isNewTerm && after.votedFor !== null && after.votedFor === before.votedFor
  const text = keepsOldVote
    ? `${refusal} ${received.from} in term ${request.term}, and still has votedFor ${after.votedFor} from term ${before.currentTerm}`
    : `${refusal} ${received.from}, although it has not voted in term ${request.term} and ${received.from}'s log is up to date`
  return keepsOldVote ? { step, text, clue: { variable: 'currentTerm' } } : { step, text }
}

/** A candidate may count its votes later, so they are checked only when its candidacy ends. */
const becomesLeader: Duty = (step, earlier, { run }) => {
  const { before, after } = step
  if (after.role === 'leader') return 'done'
  const isStillCandidate = after.role === 'candidate' && after.currentTerm === before.currentTerm
  if (before.role !== 'candidate' || isStillCandidate) return null
  const voters = new Set([step.move.server])
  for (const each of stepsInTerm(earlier(), before.currentTerm)) {
    const isVote = currentMessage(each, 'RequestVoteReply')?.voteGranted === true
    if (each.received === null || !isVote) continue
    voters.add(each.received.from)
    if (voters.size > run.ids.length / 2) {
      const text = `has ${voters.size} of ${run.ids.length} votes, counting its own, but does not become the leader`
      return { step: each, text }
    }
  }
  const hasVote = currentMessage(step, 'RequestVoteReply')?.voteGranted === true
  return hasVote ? { step, text: `gets a vote, but becomes a ${after.role}` } : null
}

const leaderStays: Duty = (step, _, { missed }) => {
  const { move, before, after } = step
  const resigns = before.role === 'leader' && after.role === 'follower' && move.at >= missed.from
  if (resigns && move.type === 'timeout')
    return {
      step,
      text: `steps down when its '${move.timer}' timer fires, although it can reach a majority`,
    }
  if (step.before.role !== 'leader' || !isElectionStart(step)) return null
  return { step, text: 'starts an election, although it is the leader' }
}

/** If a follower starts an election although it has a leader, either its timer is wrong or the leader was silent. */
const followerWaits: Duty = (step, earlier, { run, missed }) => {
  const { move, before, timerSetAt } = step
  if (!isElectionStart(step) || before.role === 'leader') return null
  const heard = stepsInTerm(earlier(), before.currentTerm).findLast(hearsFromLeader)
  if (heard !== undefined && timerSetAt !== null && heard.move.at > timerSetAt) {
    const text = `hears from the leader ${heard.received?.from}, but does not restart its election timer`
    return { step: heard, text }
  }
  const leaderSteps = stepsInTerm(run.steps, before.currentTerm).filter(
    (each) => each.after.role === 'leader' && each.index < step.index,
  )
  const lastContact =
    leaderSteps.findLast((each) => sends(each, 'AppendEntries', move.server)) ?? leaderSteps[0]
  if (lastContact === undefined) return null
  // Outside the calm, the leader's messages may have been lost.
  const isInCalm =
    missed.connected.includes(lastContact.move.server) && lastContact.move.at >= missed.from
  if (!isInCalm) return null
  const silence = Math.round(move.at - lastContact.move.at)
  if (silence >= minElectionTimeoutMs) {
    const beat = leaderSteps.find(
      (each) =>
        each.index > lastContact.index &&
        each.move.type === 'timeout' &&
        /beat/i.test(each.move.timer),
    )
    const clue = { pattern: /heartbeat|peers/i }
    if (beat?.move.type === 'timeout') {
      const text = `leads, but sends ${move.server} no AppendEntries when its '${beat.move.timer}' timer fires, so ${move.server} starts an election`
      return { step: beat, text, clue }
    }
    const text = `leads, but sends ${move.server} no AppendEntries in the next ${silence} ms, so ${move.server} starts an election`
    return { step: lastContact, text, clue }
  }
  if (heard === undefined) return null
  return {
    step,
    text: `starts an election only ${silence} ms after the leader's last AppendEntries`,
  }
}

const timeoutsDiffer: Duty = (step, _, { run }) => {
  if (!isElectionStart(step)) return null
  const rival = run.steps.find(
    (each) => each !== step && each.move.at === step.move.at && isElectionStart(each),
  )
  if (rival === undefined) return 'done'
  const text = `starts every election at the same moment as ${rival.move.server}, so the votes split. Is the timeout drawn at random each time?`
  return { step, text }
}

const answersLeader: Duty = (step, _, { missed }) => {
  const { before, after, received } = step
  const request = currentMessage(step, 'AppendEntries')
  if (request === null || step.move.server !== missed.server) return null
  if (!matchesLog(request, before)) {
    const refuses = sends(step, 'AppendEntriesReply') && !saysYes(step)
    if (refuses) return 'done'
    return { step, text: `does not tell ${received?.from} that the request doesn't fit its log` }
  }
  if (request.entries.length === 0) return null
  const firstIndex = request.prevLogIndex + 1
  const offset = request.entries.findIndex(
    ({ term }, at) => after.log[firstIndex + at]?.term !== term,
  )
  // A follower may take only a part.
  if (offset < 0 || after.log !== before.log) return 'done'
  const text = `does not store entry ${firstIndex + offset}, although the request fits its log`
  return { step, text }
}

const acknowledges: Duty = (step, _, { missed }) => {
  const request = currentMessage(step, 'AppendEntries')
  if (request === null || !matchesLog(request, step.before)) return null
  if (missed.goal === 'replicated' && step.move.server !== missed.server) return null
  // A heartbeat needs no answer.
  if (request.entries.length === 0 && !sends(step, 'AppendEntriesReply')) return null
  if (saysYes(step)) return 'done'
  return { step, text: 'does not reply with success: true, although the request fits its log' }
}

const sendsEntries: Duty = (step, earlier, { run, missed }) => {
  const follower = missed.server
  const { log } = run.servers.find(({ id }) => id === follower)?.state ?? step.after
  // The first entry of the leader that the follower still lacks at the end of the run.
  const needed = step.after.log.findIndex(({ term }, index) => log[index]?.term !== term)
  const requests = step.sent.flatMap(({ to, message }) =>
    to === follower && message.type === 'AppendEntries' ? [message] : [],
  )
  if (requests.length === 0 || needed < 0) return null
  const earlyEnough = requests.filter(({ prevLogIndex }) => prevLogIndex < needed)
  if (earlyEnough.some((request) => lastIndexOf(request) >= needed)) return 'done'
  if (earlyEnough.length > 0)
    return {
      step,
      text: `does not send entry ${needed}, which ${follower} needs next. Its request has prevLogIndex ${earlyEnough[0]?.prevLogIndex}, and ends before that entry. Is nextIndex stuck, or are the entries cut short?`,
    }
  const refusal = stepsInTerm(earlier(), step.after.currentTerm).findLast(
    (each) =>
      each.received?.from === follower &&
      currentMessage(each, 'AppendEntriesReply')?.success === false,
  )
  if (refusal === undefined) return null
  const text = `does not go back to entry ${needed}, although ${follower} has refused later ones`
  return { step: refusal, text, clue: { variable: 'nextIndex' } }
}

const raisesMatchIndex: Duty = (step, _, { missed }) => {
  const index = acknowledgedIndex(step)
  const follower = step.received?.from ?? ''
  const { role, matchIndex, commitIndex } = step.after
  if (index === null || role !== 'leader') return null
  if (commitIndex >= commandIndex(step.after, missed)) return null
  // The learner may keep matchIndex under another name.
  const matched = matchIndex[follower]
  if (matched === undefined || matched >= index) return 'done'
  const text = `leaves matchIndex for ${follower} at ${matched}, although ${follower} has accepted up to index ${index}`
  return { step, text }
}

const commits: Duty = (step, earlier, { run, missed }) => {
  const index = commandIndex(step.after, missed)
  if (step.after.role !== 'leader' || index < 0) return null
  if (step.after.commitIndex >= index) return 'done'
  const steps = [...stepsInTerm(earlier(), step.after.currentTerm), step]
  const acks = steps.filter((each) => (acknowledgedIndex(each) ?? 0) >= index)
  const followers = new Set(acks.map(({ received }) => received?.from))
  const copies = followers.size + 1
  if (copies <= run.ids.length / 2) return null
  const text = `does not commit entry ${index}, although ${copies} of ${run.ids.length} servers have it`
  return { step, text }
}

const announcesCommit: Duty = (step, _, { missed }) => {
  const { commitIndex } = step.before
  const request = step.sent.findLast(({ to }) => to === missed.server)?.message
  if (request?.type !== 'AppendEntries') return null
  if (request.leaderCommit >= commitIndex) return 'done'
  const text = `sends leaderCommit ${request.leaderCommit}, although its commitIndex is ${commitIndex}`
  return { step, text }
}

const followsCommit: Duty = (step) => {
  const request = currentMessage(step, 'AppendEntries')
  if (request === null || !matchesLog(request, step.before)) return null
  const index = Math.min(request.leaderCommit, lastIndexOf(request))
  const { commitIndex } = step.after
  if (commitIndex >= index) return 'done'
  const text = `leaves commitIndex at ${commitIndex}, although the leader has committed entry ${index}`
  return { step, text }
}

/** The missed goal already says that the server has not applied or answered, so this duty is never done. */
const applies: Duty = (step, _, { missed }) => {
  const { move, after } = step
  const index = commandIndex(after, missed)
  if (move.server !== missed.server || index < 0 || after.commitIndex < index) return null
  const text =
    missed.goal === 'applied'
      ? `has committed entry ${index}, but does not call apply with its command`
      : `has committed entry ${index}, but does not send { id, result } with that command's id, ${missed.command}, to its client`
  return { step, text }
}

const settingTimer = { pattern: /\bsetTimer\b/ }
const acknowledging = { pattern: /\bfalse\b|\bsuccess\b/ }
const applying = { pattern: /\bapply\(|\.client\b|lastApplied.*commitIndex/ }

type DutyList = readonly (readonly [Duty, whereToLook: Clue])[]

/** The duties that each goal needs. A cause is listed before its effects, because the first omission is reported. */
const duties: Readonly<Record<Exclude<MissedGoal['goal'], 'read'>, DutyList>> = {
  leader: [
    [adoptsTerm, { variable: 'currentTerm', pattern: /term\b.*\bcurrentTerm\b/ }],
    [becomesFollower, ofRole],
    [asksForVotes, { variable: 'currentTerm' }],
    [grantsVote, { pattern: /\b(votedFor ?[!=]=|lastLogTerm|voteGranted =)|RequestVote\b/ }],
    [becomesLeader, { variable: 'role', pattern: /votes|majority|quorum|candidate|VoteReply/i }],
    [leaderStays, { variable: 'role' }],
    [followerWaits, settingTimer],
    [keepsTimer, {}],
    [startsElection, { variable: 'currentTerm', pattern: /election['"]\s*[)&]/ }],
    [timeoutsDiffer, settingTimer],
  ],
  replicated: [
    [answersLeader, { variable: 'log', pattern: /\bif\b.*\b(return|prevLog)/ }],
    [acknowledges, acknowledging],
    [sendsEntries, { pattern: /\b(entries|prevLogIndex) ?[:=]/ }],
  ],
  applied: [
    [applies, applying],
    [acknowledges, acknowledging],
    [raisesMatchIndex, { variable: 'matchIndex' }],
    [commits, { variable: 'commitIndex', pattern: /majority|quorum|matchIndex.*>|commitIndex/i }],
    [announcesCommit, { variable: 'leaderCommit' }],
    [followsCommit, { variable: 'commitIndex', pattern: /\bleaderCommit\b/ }],
  ],
  answered: [[applies, applying]],
}
