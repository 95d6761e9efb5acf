import { digest } from '../../../core/lib/digest'
import { lastIndex, type Position, type ServerId } from '../../../core/raft/index'
import { logOf } from '../../../core/world/queries'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { commitOf } from '../../story/facts/command-kinds'
import type { Campaign, ElectionNews, Fact } from '../../story/facts/fact'
import { lastFact } from '../../story/timeline/plot-versions'
import { createReplays, happensIn, maxReplayedEvents, type Probe, type Replays } from './replays'
import {
  isRepair,
  recentSuspects,
  repairsLast,
  suspectOf,
  type Suspect,
  type Trial,
} from './suspects'

/** What a replay must leave out so that an effect does not happen. */
export interface Cause {
  readonly suspect: Suspect
  /** Each of these has the effect too, so the replay has left them out as well. Usually there are none. */
  readonly others: readonly Suspect[]
}

/** The proved cause, or why there is none: the effect stays in every replay, or the search has reached its limit. */
type Finding = Cause | 'unexplained' | 'tooLong'

export function isWin(fact: Fact): boolean {
  return fact.type === 'vote' && fact.news.type === 'won'
}

/** Whether a fact is that a command or a change of members cannot go on. */
export function isWait(fact: Fact): boolean {
  if (fact.type === 'members') return fact.obstacle !== null
  return fact.type === 'command' && fact.command.obstacle !== null && fact.command.result === null
}

/** Whether a fact does not come about in a healthy cluster, so that a fault may explain it although the story knows none. */
export function isTrouble(fact: Fact): boolean {
  if (fact.type === 'vote')
    return fact.news.type === 'candidacy' && fact.news.lastLeader !== null && !fact.isAct
  if (fact.type === 'members') return fact.obstacle !== null
  if (fact.type === 'crash') return fact.failure !== null
  return ['stepDown', 'stuck', 'catchUp'].includes(fact.type)
}

export function isTooFarBack({ start }: Trial, fault: number, effect: Fact): boolean {
  return fault < start || effect.event - fault > maxReplayedEvents
}

/** Whether the effect is a candidacy, and the fault is the crash of that candidate's last leader. */
export function isLeadersCrash(fault: Fact | undefined, effect: Fact): boolean {
  if (effect.type !== 'vote' || effect.news.type !== 'candidacy') return false
  return fault?.type === 'crash' && fault.leader === effect.news.lastLeader
}

/** The fault or act without which a fact does not happen: the story's `likely` one, or else the latest such. */
export async function provedCause(trial: Trial, effect: Fact, likely?: Fact): Promise<Finding> {
  const recent = repairsLast(await recentSuspects(trial, effect.event))
  const replays = createReplays(trial, probeOf(effect), true)
  if (likely === undefined) return firstProved(replays, recent)
  const others = recent.filter(({ events }) => !events.includes(likely.event))
  // The story ties its cause to the effect. Only for a catch-up does it take the last repair, however old that is.
  if (effect.type === 'catchUp' && others.length === recent.length)
    return firstProved(replays, recent)
  const first = await suspectOf(trial, likely, effect.event)
  const all = [first, ...others]
  if (!isLeadersCrash(likely, effect)) return firstProved(replays, all)
  // Without an older fault, another server might have led. So the crash is tried with others before they are tried alone.
  const finding = await firstProved(replays, all, [first])
  return typeof finding === 'object' ? finding : firstProved(replays, all)
}

/** Whether the like of a timeout by hand happens without it too, because a timer runs out soon. */
export async function happensAnyway(trial: Trial, timeout: Fact): Promise<boolean> {
  const variant = { from: timeout.event, omitted: [timeout.event] }
  return (await happensIn(trial, variant, probeOf(timeout))) === true
}

/**
 * The fault or repair that has decided an outcome, if that is not the one that has `started` it. Without it, nobody wins,
 * the vote that was refused for an old log is given, a handover is not given up, or an old leader and its entries stay.
 */
export async function decidingCause(
  trial: Trial,
  outcome: Fact,
  started = 0,
): Promise<Cause | undefined> {
  const { event } = outcome
  const lastEvent = (test: (fact: Fact) => boolean) =>
    lastFact(trial.branch.timeline.plot, event - 1, test)?.event ?? trial.start - 1
  async function search(since: number, probe: Probe, happensInRealRun: boolean, after = 0) {
    const recent = await recentSuspects(trial, event, since)
    const suspects = recent.filter(({ fact }) => fact.event > after)
    const cause = await firstProved(createReplays(trial, probe, happensInRealRun), suspects)
    if (typeof cause !== 'object') return undefined
    const isStart = [cause.suspect, ...cause.others].some(({ fact }) => fact.event === started)
    return isStart ? undefined : cause
  }
  if (outcome.type === 'handOverGivenUp') return search(event, probeOf(outcome), true)
  if (outcome.type === 'stepDown' || outcome.type === 'replacement')
    return search(event, probeOf(outcome), true, started)
  if (outcome.type !== 'vote') return undefined
  const { news } = outcome
  if (news.type === 'won') {
    const after = Math.max(lastEvent(isWin), started)
    return search(after, { ...probeOf(outcome), isUnique: true }, true, after)
  }
  if (news.type !== 'ballot' || news.ballot.type !== 'logBehind') return undefined
  return search(lastEvent(mayAddEntry), voteProbe(event, news, news.ballot.mine), false)
}

/** The candidate has the entry that it lacked, and gets the vote. Under load, its timeout races with that entry. */
function voteProbe(
  event: number,
  { voter, server, isPreVote }: Campaign & { readonly voter: ServerId },
  lacked: Position,
): Probe {
  function isIn({ record, applied }: RecordedStep): boolean {
    if (record.type !== 'step' || record.server !== voter) return false
    const candidate = applied.world.servers[server]
    if (candidate === undefined || lastIndex(logOf(candidate)) < lacked.index) return false
    return applied.decisions.some(
      (each) => each.type === 'voteGranted' && each.to === server && each.isPreVote === isPreVote,
    )
  }
  return { event, isIn, isRace: true }
}

function mayAddEntry(fact: Fact): boolean {
  return isWin(fact) || fact.type === 'sum' || ('stage' in fact && fact.stage === 'appended')
}

/** Leaves out each suspect of `alone` in turn. If none of them changes the run, it tries several suspects at once. */
async function firstProved(
  replays: Replays,
  suspects: readonly Suspect[],
  alone = suspects,
): Promise<Finding> {
  for (const suspect of alone)
    if (await replays.differsWithout([suspect])) return { suspect, others: [] }
  // Leaving out a fault would undo the omission of its repair, so each kind is tried by itself.
  for (const areRepairs of new Set(suspects.map(({ fact }) => isRepair(fact)))) {
    const alike = suspects.filter(({ fact }) => isRepair(fact) === areRepairs)
    const [suspect, ...others] = await provedTogether(replays, alike)
    if (suspect !== undefined) return { suspect, others }
  }
  return replays.isAtLimit() ? 'tooLong' : 'unexplained'
}

/**
 * Two faults that each cause the effect hide each other, because the effect stays if only one is left out. So this leaves out
 * more and more suspects until the run changes, and then puts back those that play no part. Empty if it never changes.
 */
async function provedTogether(
  replays: Replays,
  suspects: readonly Suspect[],
): Promise<readonly Suspect[]> {
  const omitted: Suspect[] = []
  for (const suspect of suspects) {
    // A suspect that changes the run by itself would make the others look needless.
    if (omitted.length > 0 && (await replays.differsWithout([suspect]))) continue
    omitted.push(suspect)
    if (omitted.length === 1 || !(await replays.differsWithout(omitted))) continue
    const needed = await fewestOf(replays, omitted)
    // At the limit, a suspect may have stayed only because no replay has tried it.
    return replays.isAtLimit() ? [] : needed
  }
  return []
}

/** The first suspect is the most likely one, so it is the last to be put back. */
async function fewestOf(
  replays: Replays,
  suspects: readonly Suspect[],
): Promise<readonly Suspect[]> {
  let needed = suspects
  for (const suspect of suspects.toReversed()) {
    const rest = needed.filter((each) => each !== suspect)
    if (rest.length > 1 && (await replays.differsWithout(rest))) needed = rest
  }
  return needed
}

function probeOf(effect: Fact): Probe {
  const { event } = effect
  if (effect.type === 'command' && commitOf(effect.command) === event) {
    // Under load, the story has no facts for single commands.
    const isIn = ({ applied }: RecordedStep) =>
      applied.decisions.some(
        (each) => each.type === 'applied' && `${each.client} ${each.serial}` === effect.command.id,
      )
    return { event, isIn, isUnique: true }
  }
  const key = keyOf(effect)
  const news = effect.type === 'vote' ? effect.news : null
  const candidate = news?.type === 'candidacy' && !isAsked(news) && news.server
  function isIn({ record, applied }: RecordedStep, facts: readonly Fact[]): boolean {
    // The story has no facts for the further tries of a server that cannot win.
    const isOfCandidate = 'server' in record && record.server === candidate
    if (isOfCandidate && applied.decisions.some(({ type }) => type === 'timedOut')) return true
    return facts.some((fact) => keyOf(fact) === key)
  }
  return { event, isIn }
}

/** What two facts share if they are the same effect. Who campaigns or wins, and in which term, is left to chance. */
function keyOf(fact: Fact): string {
  switch (fact.type) {
    case 'vote':
      return isAsked(fact.news) ? 'asked' : fact.news.type
    case 'command': {
      const { id, obstacle, result } = fact.command
      const reply = result?.type === 'done' ? digest(result.reply) : result?.type
      return isWait(fact) ? `${id} waits ${obstacle}` : `${id} ${fact.stage} ${reply}`
    }
    case 'detail':
      return `${fact.subject} ${fact.detail.type}`
    case 'members':
      return `members ${digest(fact.after)} ${fact.stage} ${fact.obstacle === null}`
    default:
      if ('servers' in fact) return `${fact.type} ${fact.servers.join(' ')}`
      return 'server' in fact ? `${fact.type} ${fact.server}` : fact.type
  }
}

/** A candidacy that a handover asks for is another effect than a timeout. */
function isAsked(news: ElectionNews): boolean {
  return news.type === 'candidacy' && news.askedBy !== null
}
