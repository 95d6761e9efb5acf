import { digest } from '../../../core/lib/digest'
import { lastIndex, micros, type Position, type ServerId } from '../../../core/raft/index'
import { logOf } from '../../../core/world/queries'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { afterMs } from '../../../runtime/cluster/task-queue'
import { inSlices } from '../../../runtime/recording/in-slices'
import { commitOf } from '../../story/facts/command-kinds'
import type { Campaign, ElectionNews, Fact } from '../../story/facts/fact'
import { observe } from '../../story/facts/observe'
import { extendPlot } from '../../story/plot/plot'
import { factsAt, lastFact, plotAt } from '../../story/timeline/plot-versions'
import { runWithout } from '../moves/counterfactual'
import {
  changesPace,
  recentInterventions,
  repairsLast,
  suspectsAmong,
  type Suspect,
  type Trial,
} from './suspects'

/** Something that has happened at an event, and how to recognise it in another run. */
interface Probe {
  readonly event: number
  /** Whether it happens only once, so that it is the same thing however early it comes, and if split votes delay it. */
  readonly isUnique?: boolean
  /** Whether any change to the timing of messages may decide it. */
  readonly isRace?: boolean
  readonly isIn: (step: RecordedStep, facts: readonly Fact[]) => boolean
}

/** How another run differs from the real one, from an event on. `reseed` changes which messages are lost and delayed. */
interface Variant {
  readonly from: number
  readonly omitted: readonly number[]
  readonly reseed?: number
}

/** The proved suspect, or why there is none: the effect stays without each, or the search has reached its limit. */
type Finding = Suspect | 'unexplained' | 'tooLong'

/** A search tries suspects as long as together they lie no more than this many events back. */
const maxReplayedEvents = 20_000
/** This many elections in a row may fail by chance. */
const splitVotes = 4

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

/** The fault or act without which a fact does not happen: the story's `likely` one, or else the latest such. */
export async function provedCause(trial: Trial, effect: Fact, likely?: Fact): Promise<Finding> {
  const facts = repairsLast(await recentInterventions(trial, effect.event))
  // The story ties its cause to the effect. Only for a catch-up does it take the last repair, however old that is.
  const isTied = likely !== undefined && effect.type !== 'catchUp'
  const isMissing = isTied && !facts.some(({ event }) => event === likely.event)
  const suspects = suspectsAmong(isMissing ? [...facts, likely] : facts, likely?.event)
  return firstProved(trial, suspects, probeOf(effect), false)
}

/** Whether the like of a timeout by hand happens without it too, because a timer runs out soon. */
export function happensAnyway(trial: Trial, timeout: Fact): Promise<boolean> {
  return happensIn(trial, { from: timeout.event, omitted: [timeout.event] }, probeOf(timeout))
}

/**
 * The fault or repair that has decided an outcome, if that is not the one that has `started` it. Without it, nobody wins,
 * the vote that was refused for an old log is given, a handover is not given up, or an old leader and its entries stay.
 */
export async function decidingCause(
  trial: Trial,
  outcome: Fact,
  started = 0,
): Promise<Suspect | undefined> {
  const { event } = outcome
  const lastEvent = (test: (fact: Fact) => boolean) =>
    lastFact(trial.branch.timeline.plot, event - 1, test)?.event ?? trial.start - 1
  async function search(since: number, probe: Probe, happens: boolean, after = 0) {
    const facts = (await recentInterventions(trial, event, since)).filter(
      (fact) => fact.event > after,
    )
    const cause = await firstProved(trial, suspectsAmong(facts), probe, happens)
    return typeof cause === 'object' && !cause.omitted.includes(started) ? cause : undefined
  }
  if (outcome.type === 'handOverGivenUp') return search(event, probeOf(outcome), false)
  if (outcome.type === 'stepDown' || outcome.type === 'replacement')
    return search(event, probeOf(outcome), false, started)
  if (outcome.type !== 'vote') return undefined
  const { news } = outcome
  if (news.type === 'won') {
    const after = Math.max(lastEvent(isWin), started)
    return search(after, { ...probeOf(outcome), isUnique: true }, false, after)
  }
  if (news.type !== 'ballot' || news.ballot.type !== 'logBehind') return undefined
  return search(lastEvent(mayAddEntry), voteProbe(event, news, news.ballot.mine), true)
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

/** Leaves out one suspect after the other, until the probe happens or doesn't, as `happens` asks. */
async function firstProved(
  trial: Trial,
  suspects: readonly Suspect[],
  probe: Probe,
  happens: boolean,
): Promise<Finding> {
  let replayed = 0
  for (const suspect of suspects) {
    const variant = { from: Math.min(...suspect.omitted), omitted: suspect.omitted }
    replayed += probe.event - variant.from
    if (replayed > maxReplayedEvents) return 'tooLong'
    if ((await happensIn(trial, variant, probe)) !== happens) continue
    if (await isConfirmed(trial, variant, probe, happens)) return suspect
  }
  return 'unexplained'
}

/**
 * Whether the difference is the omission's: a replay that keeps everything must go as the real run did. If chance may
 * have made the difference, other seeds must make it too.
 */
async function isConfirmed(
  trial: Trial,
  variant: Variant,
  probe: Probe,
  happens: boolean,
): Promise<boolean> {
  const control = { ...variant, omitted: [] }
  if ((await happensIn(trial, control, probe)) === happens) return false
  if (probe.isRace !== true && !(await changesChance(trial, variant.from, probe.event))) return true
  for (const reseed of [1, 2, 3]) {
    if ((await happensIn(trial, { ...control, reseed }, probe)) === happens) return false
    if ((await happensIn(trial, { ...variant, reseed }, probe)) !== happens) return false
  }
  return true
}

/** Another pace reorders messages. Where messages are lost at random, any fault but the loss itself loses other ones. */
async function changesChance(
  { cluster, branch }: Trial,
  fault: number,
  effect: number,
): Promise<boolean> {
  const lossAt = async (event: number) => {
    const { links } = await cluster.worldAt(event, branch.id)
    const rules = [links.servers, ...Object.values(links.single)]
    return rules.reduce((sum, { lossPercent }) => sum + lossPercent, 0)
  }
  if ((await lossAt(fault)) > (await lossAt(fault - 1))) return false
  return factsAt(branch.timeline.plot, fault).some(changesPace) || (await lossAt(effect)) > 0
}

/**
 * Whether a probe also happens in another run. It may be up to an election timeout early or late, but not earlier
 * than the act before it, because a paused run has all its acts at nearly the same time.
 */
async function happensIn(
  { cluster, branch: { id, timeline }, onSlice }: Trial,
  { from, omitted, reseed = 0 }: Variant,
  { event, isIn, isUnique = false }: Probe,
): Promise<boolean> {
  // Many short replays in a row must not keep the page from drawing either.
  onSlice?.()
  await afterMs(0)
  const real = await cluster.worldAt(from - 1, id)
  const before = { ...real, header: { ...real.header, seed: real.header.seed ^ reseed } }
  const steps = await cluster.events(from, event, id)
  const { at } = steps.at(-1)?.applied.world ?? before
  const timeout = before.options.electionTimeoutMax
  const end = micros(at + (isUnique ? splitVotes : 1) * timeout)
  const lastAct = lastFact(timeline.plot, event, ({ isAct }) => isAct)?.event ?? from
  function* replay(): Generator<number, boolean> {
    let plot = plotAt(timeline.plot, from - 1)
    for (const step of runWithout(before, steps, omitted, end)) {
      const { world } = step.applied
      const next = extendPlot(plot, world, (observer) => observe(observer, step))
      const isInTime = isUnique || (step.realEvent >= lastAct && world.at >= at - timeout)
      if (isInTime && isIn(step, next === plot ? [] : next.facts)) return true
      plot = next
      yield 0
    }
    return false
  }
  return inSlices(replay(), onSlice)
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
