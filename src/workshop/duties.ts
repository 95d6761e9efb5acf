import type { RaftMessage, State } from './learner-values'
import { crashes, type Run, type Step } from './run'
import type { Lack } from './schedule'

/** A step at which a server left undone what Figure 2 asks of it. */
export interface Omission {
  readonly step: Step
  /** It follows the server's name. */
  readonly text: string
}

/**
 * Explains why a run is stuck. It is asked only after the run has failed, so it can't fail one. A correct server may
 * put off or skip many steps, so a duty counts only if it bears on what is lacking, and is left undone to the end.
 */
export function findOmission(run: Run, lack: Lack): Omission | null {
  const histories = lack.connected.map((id) => {
    const steps = run.steps.filter(({ move }) => move.server === id)
    return steps.slice(steps.findLastIndex(({ move }) => crashes(move)))
  })
  if (lack.what === 'replicated' && lack.server === lack.leader) {
    const step = run.steps.find(
      ({ move, before }) =>
        move.type === 'command' && move.at >= lack.from && before.role === 'leader',
    )
    return step ? { step, text: 'leads, but does not append { term, command } to its log' } : null
  }
  const context = { run, lack }
  for (const duty of duties[lack.what]) {
    const omissions = histories.flatMap((steps) => lastingOmission(duty, steps, context) ?? [])
    const [first] = omissions.sort((a, b) => a.step.lines - b.step.lines)
    if (first !== undefined) return first
  }
  return null
}

interface Context {
  readonly run: Run
  readonly lack: Lack
}

/**
 * Looks at one step of a server, with its `earlier` ones. Returns true if it does the duty, a text or another step's
 * omission if it doesn't, and null if the duty is not due.
 */
type Duty = (
  step: Step,
  earlier: () => readonly Step[],
  context: Context,
) => Omission | string | true | null

/** The first omission of an unbroken series from the first half of the calm into the second, or to the server's last step. */
function lastingOmission(duty: Duty, steps: readonly Step[], context: Context): Omission | null {
  const middle = (context.lack.from + context.lack.to) / 2
  let first: Omission | null = null
  let lasts = false
  for (const [at, step] of steps.entries()) {
    const result = duty(step, () => steps.slice(Math.max(0, at - 2000), at), context)
    if (result === true) first = null
    if (result === true || result === null) continue
    first ??= typeof result === 'string' ? { step, text: result } : result
    lasts = step.move.at > middle || at === steps.length - 1
  }
  return first !== null && lasts && first.step.move.at <= middle ? first : null
}

type MessageOf<Type> = Extract<RaftMessage, { type: Type }>

/** The message that a step handles, if it is of this type and not of an older term. */
function current<Type extends RaftMessage['type']>(
  { got, before }: Step,
  type: Type,
): MessageOf<Type> | null {
  const isCurrent =
    got?.message.type === type && (got.request ?? got).message.term >= before.currentTerm
  return isCurrent ? (got.message as MessageOf<Type>) : null
}

const sends = ({ sent }: Step, type: RaftMessage['type'], to?: string): boolean =>
  sent.some((each) => each.message.type === type && (to ?? each.to) === each.to)
const saysYes = ({ sent }: Step): boolean =>
  sent.some(
    ({ message }) =>
      ('success' in message && message.success) ||
      ('voteGranted' in message && message.voteGranted),
  )
const stands = ({ move, before, after }: Step): boolean =>
  move.type === 'timeout' && after.currentTerm > before.currentTerm
const fits = ({ log }: State, { prevLogIndex, prevLogTerm }: MessageOf<'AppendEntries'>): boolean =>
  log[prevLogIndex]?.term === prevLogTerm
const endOf = ({ prevLogIndex, entries }: MessageOf<'AppendEntries'>): number =>
  prevLogIndex + entries.length
const inTerm = (steps: readonly Step[], term: number): readonly Step[] =>
  steps.filter(({ after }) => after.currentTerm === term)
const indexOf = ({ log }: State, { command }: Lack): number =>
  log.findIndex((entry) => entry.command?.id === command)

/** Some servers ignore candidates while they have a leader (§6). */
const hasLeader = ({ before }: Step, earlier: readonly Step[]): boolean =>
  before.role === 'leader' ||
  inTerm(earlier, before.currentTerm).some((each) => current(each, 'AppendEntries'))

/** The index up to which a reply of the leader's term acknowledges. */
function acknowledged(step: Step): number | null {
  const request = step.got?.request?.message
  return current(step, 'AppendEntriesReply')?.success && request?.type === 'AppendEntries'
    ? endOf(request)
    : null
}

const adoptsTerm: Duty = (step, earlier) => {
  const { got, before, after } = step
  if (got === null || got.message.term <= before.currentTerm) return null
  if (got.request !== null && got.request.message.term < before.currentTerm) return null
  if (after.currentTerm >= got.message.term) return true
  if (got.message.type === 'RequestVote' && hasLeader(step, earlier())) return null
  return `stays in term ${after.currentTerm}, although the message has term ${got.message.term}`
}

const becomesFollower: Duty = (step) => {
  const { got, before, after } = step
  if (after.role === 'follower') return before.role === 'follower' ? null : true
  const isOutranked =
    got !== null &&
    (after.currentTerm > before.currentTerm || current(step, 'AppendEntries') !== null)
  return isOutranked
    ? `stays a ${after.role}, although it hears from ${got.from} in term ${got.message.term}`
    : null
}

const keepsTimer: Duty = ({ hasTimer, after }) =>
  hasTimer ||
  (after.role === 'leader'
    ? 'leads with no timer set, so it sends no more heartbeats'
    : 'has no timer set, so it will never start an election')

const startsElection: Duty = (step) => {
  if (stands(step) || step.after.role === 'leader' || current(step, 'AppendEntries') !== null)
    return true
  // A vote restarts the wait, also where ticks count it down.
  if (saysYes(step)) return true
  return step.move.type === 'timeout'
    ? 'has no leader, but does not start an election in a new term'
    : null
}

const asksForVotes: Duty = (step, earlier, { lack }) => {
  if (!stands(step)) return null
  if (step.after.role === 'follower') return 'starts an election, but does not become a candidate'
  const election = inTerm(earlier(), step.before.currentTerm)
  const [first] = election
  if (first === undefined || !stands(first) || step.before.role !== 'candidate') return null
  const unasked = lack.connected.find(
    (id) => id !== step.move.server && !election.some((each) => sends(each, 'RequestVote', id)),
  )
  return (
    unasked === undefined || {
      step: first,
      text: `starts an election, but does not ask ${unasked} for its vote`,
    }
  )
}

const grantsVote: Duty = (step, earlier) => {
  const [request, { before, after, got }] = [current(step, 'RequestVote'), step]
  if (request === null || got === null) return null
  if (saysYes(step)) return true
  const isNewTerm = request.term > before.currentTerm
  const lastTerm = before.log.at(-1)?.term ?? 0
  const isUpToDate =
    (request.lastLogTerm - lastTerm || request.lastLogIndex - (before.log.length - 1)) >= 0
  if (!isUpToDate || !(isNewTerm || before.votedFor === null)) return null
  if ((!isNewTerm || after.currentTerm < request.term) && hasLeader(step, earlier())) return null
  const refusal = sends(step, 'RequestVoteReply') ? 'refuses' : 'does not answer'
  const isVoteKept = isNewTerm && after.votedFor !== null && after.votedFor === before.votedFor
  return isVoteKept
    ? `${refusal} ${got.from} in term ${request.term}, and still has votedFor ${after.votedFor} from term ${before.currentTerm}`
    : `${refusal} ${got.from}, although it has not voted in term ${request.term} and ${got.from}'s log is up to date`
}

const takesOffice: Duty = (step, earlier, { run }) => {
  const { before, after } = step
  if (after.role === 'leader') return true
  if (
    before.role !== 'candidate' ||
    (after.role === 'candidate' && after.currentTerm === before.currentTerm)
  )
    return null
  const voters = new Set([step.move.server])
  for (const each of inTerm(earlier(), before.currentTerm)) {
    if (each.got === null || !current(each, 'RequestVoteReply')?.voteGranted) continue
    if (voters.add(each.got.from).size > run.ids.length / 2)
      return {
        step: each,
        text: `has ${voters.size} of ${run.ids.length} votes, counting its own, but does not become the leader`,
      }
  }
  return null
}

const leaderStays: Duty = (step) =>
  step.before.role === 'leader' && stands(step)
    ? 'starts an election, although it is the leader'
    : null

/** A follower that has a leader starts an election: either it has heard from it, or the leader was silent. */
const followerWaits: Duty = (step, earlier, { run, lack }) => {
  const { move, before, timerSetAt } = step
  if (!stands(step) || before.role === 'leader') return null
  const heard = inTerm(earlier(), before.currentTerm).findLast((each) =>
    current(each, 'AppendEntries'),
  )
  if (heard !== undefined && heard.move.at > (timerSetAt ?? Infinity))
    return {
      step: heard,
      text: `hears from the leader ${heard.got?.from}, but does not restart its election timer`,
    }
  const reign = run.steps.filter(
    (each) =>
      each.after.role === 'leader' &&
      each.after.currentTerm === before.currentTerm &&
      each.lines < step.lines,
  )
  const last = reign.findLast((each) => sends(each, 'AppendEntries', move.server)) ?? reign[0]
  if (last === undefined || !lack.connected.includes(last.move.server) || last.move.at < lack.from)
    return null
  const silence = Math.round(move.at - last.move.at)
  if (silence < 100)
    return heard === undefined
      ? null
      : `starts an election only ${silence} ms after the leader's last AppendEntries`
  const text = `leads, but sends ${move.server} no AppendEntries in the next ${silence} ms, so ${move.server} starts an election`
  return { step: last, text }
}

const timeoutsDiffer: Duty = (step, _, { run }) => {
  if (!stands(step)) return null
  const rival = run.steps.find(
    (each) => each !== step && each.move.at === step.move.at && stands(each),
  )
  return (
    rival === undefined ||
    `starts every election at the same moment as ${rival.move.server}, so the votes split: their timeouts don't differ`
  )
}

const answersLeader: Duty = (step, _, { lack }) => {
  const [request, { before, after, got }] = [current(step, 'AppendEntries'), step]
  if (request === null || step.move.server !== lack.server) return null
  const { prevLogIndex, entries } = request
  if (!fits(before, request))
    return (
      (sends(step, 'AppendEntriesReply') && !saysYes(step)) ||
      `does not tell ${got?.from} that the request doesn't fit its log`
    )
  const lacking = entries.findIndex(
    ({ term }, at) => after.log[prevLogIndex + 1 + at]?.term !== term,
  )
  if (lacking >= 0)
    return `does not store entry ${prevLogIndex + 1 + lacking}, although the request fits its log`
  return entries.length === 0 ? null : true
}

const acknowledges: Duty = (step, _, { lack }) => {
  const request = current(step, 'AppendEntries')
  if (request === null || !fits(step.before, request)) return null
  if (lack.what === 'replicated' && step.move.server !== lack.server) return null
  // A heartbeat needs no answer.
  if (request.entries.length === 0 && !sends(step, 'AppendEntriesReply')) return null
  return saysYes(step) || 'does not reply with success: true, although the request fits its log'
}

const sendsEntries: Duty = (step, earlier, { run, lack }) => {
  const { log } = run.servers.find(({ id }) => id === lack.server)?.state ?? step.after
  const lacking = step.after.log.findIndex(({ term }, index) => log[index]?.term !== term)
  const requests = step.sent.flatMap(({ to, message }) =>
    to === lack.server && message.type === 'AppendEntries' ? [message] : [],
  )
  if (requests.length === 0 || lacking < 0) return null
  if (requests.some((each) => each.prevLogIndex < lacking && endOf(each) >= lacking)) return true
  if (requests.some((each) => each.prevLogIndex < lacking))
    return `does not send entry ${lacking}, which ${lack.server} needs next`
  const isRefused = inTerm(earlier(), step.after.currentTerm).some(
    (each) =>
      each.got?.from === lack.server && current(each, 'AppendEntriesReply')?.success === false,
  )
  return isRefused
    ? `does not go back to entry ${lacking}, although ${lack.server} has refused later ones`
    : null
}

const raisesMatchIndex: Duty = (step, _, { lack }) => {
  const [index, from] = [acknowledged(step), step.got?.from ?? '']
  const { role, matchIndex, commitIndex } = step.after
  if (index === null || role !== 'leader' || commitIndex >= indexOf(step.after, lack)) return null
  return (
    (matchIndex[from] ?? index) >= index ||
    `leaves matchIndex for ${from} at ${matchIndex[from]}, although ${from} has accepted up to index ${index}`
  )
}

const commits: Duty = (step, earlier, { run, lack }) => {
  const index = indexOf(step.after, lack)
  if (step.after.role !== 'leader' || index < 0) return null
  if (step.after.commitIndex >= index) return true
  const acks = [...inTerm(earlier(), step.after.currentTerm), step].filter(
    (each) => (acknowledged(each) ?? 0) >= index,
  )
  const copies = 1 + new Set(acks.map(({ got }) => got?.from)).size
  return copies > run.ids.length / 2
    ? `does not commit entry ${index}, although ${copies} of ${run.ids.length} servers have it`
    : null
}

const announcesCommit: Duty = ({ sent, before }, _, { lack }) => {
  const request = sent.findLast(({ to }) => to === lack.server)?.message
  if (request?.type !== 'AppendEntries') return null
  return (
    request.leaderCommit >= before.commitIndex ||
    `sends leaderCommit ${request.leaderCommit}, although its commitIndex is ${before.commitIndex}`
  )
}

const followsCommit: Duty = (step) => {
  const request = current(step, 'AppendEntries')
  if (request === null || !fits(step.before, request)) return null
  const [index, { commitIndex }] = [Math.min(request.leaderCommit, endOf(request)), step.after]
  return (
    commitIndex >= index ||
    `leaves commitIndex at ${commitIndex}, although the leader has committed entry ${index}`
  )
}

const applies: Duty = ({ move, after }, _, { lack }) => {
  const index = indexOf(after, lack)
  if (move.server !== lack.server || index < 0 || after.commitIndex < index) return null
  return lack.what === 'applied'
    ? `has committed entry ${index}, but does not call apply with its command`
    : `has committed entry ${index}, but does not send { id, result } to the command's client`
}

/** By what is lacking. Causes come before their effects. */
const duties: Readonly<Record<Lack['what'], readonly Duty[]>> = {
  leader: [
    adoptsTerm,
    becomesFollower,
    asksForVotes,
    grantsVote,
    takesOffice,
    leaderStays,
    followerWaits,
    keepsTimer,
    startsElection,
    timeoutsDiffer,
  ],
  replicated: [answersLeader, acknowledges, sendsEntries],
  applied: [applies, acknowledges, raisesMatchIndex, commits, announcesCommit, followsCommit],
  answered: [applies],
}
