import { digest } from '../../../core/lib/digest'
import { micros } from '../../../core/raft/index'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { afterMs } from '../../../runtime/cluster/task-queue'
import { inSlices } from '../../../runtime/recording/in-slices'
import { commitOf } from '../../story/facts/command-kinds'
import type { Fact } from '../../story/facts/fact'
import { observe } from '../../story/facts/observe'
import { extendPlot } from '../../story/plot/plot'
import { between } from '../../story/timeline/event-list'
import { lastFact, plotAt } from '../../story/timeline/plot-versions'
import type { Branch, Debugger } from '../debugger'
import { runWithout } from './counterfactual'

/** The run in which causes are proved. `onSlice` is called now and then, and may throw to end the search. */
export interface Trial {
  readonly cluster: Pick<Debugger, 'events' | 'worldAt'>
  readonly branch: Pick<Branch, 'id' | 'timeline'>
  /** No earlier event is left out. */
  readonly start: number
  readonly onSlice: (() => void) | undefined
}

/** Something that has happened at an event, and how to recognise it in another run. */
interface Probe {
  readonly event: number
  /** Whether it happens only once, so that it is the same thing however early it comes. */
  readonly isUnique?: boolean
  /** How many election timeouts later it still counts, if more than one. Split votes can delay a win by chance. */
  readonly lateTimeouts?: number
  readonly isIn: (step: RecordedStep, facts: readonly Fact[]) => boolean
}

/** How another run differs from the real one, from an event on. `reseed` changes which messages are lost and delayed. */
interface Variant {
  readonly from: number
  readonly omitted: readonly number[]
  readonly reseed?: number
}

/** A search tries the latest faults, as long as together they lie no more than this many events back. */
const maxFaults = 12
const maxReplayedEvents = 20_000

/** Whether a fact is a fault, its end, or a change of options: what can be left out of a run. */
export function isFault(fact: Fact): boolean {
  if (fact.type === 'crash') return fact.failure === null
  if (fact.type === 'record') return fact.record.type !== 'refused'
  return ['links', 'restart', 'disk', 'diskMode', 'byHand', 'options'].includes(fact.type)
}

export function isWin(fact: Fact): boolean {
  return fact.type === 'vote' && fact.news.type === 'won'
}

/** Whether a fact does not come about in a healthy cluster, so that a fault may explain it although the story knows none. */
export function isTrouble(fact: Fact): boolean {
  if (fact.type === 'vote') return fact.news.type === 'candidacy' && !fact.isAct
  if (fact.type === 'members') return fact.obstacle !== null
  return ['stepDown', 'stuck', 'crash', 'catchUp'].includes(fact.type)
}

export function isTooFarBack({ start }: Trial, fault: number, effect: Fact): boolean {
  return fault < start || effect.event - fault > maxReplayedEvents
}

/** The fault without which a fact does not happen: the suspect, or else the latest such. Undefined if there is none. */
export function provedCause(
  trial: Trial,
  effect: Fact,
  suspect: number | undefined,
): Promise<number | undefined> {
  const faults = faultsBefore(trial, effect.event).filter((each) => each !== suspect)
  const tried = suspect === undefined ? faults : [suspect, ...faults]
  return firstFault(trial, tried, probeOf(effect), false)
}

/** Whether a fact does not happen without the suspect and the others of its type in a row with it, such as three restarts. */
export async function needsRow(trial: Trial, effect: Fact, suspect: Fact): Promise<boolean> {
  const faults = faultFactsBefore(trial, effect.event)
  const others = faults.filter(({ type }) => type !== suspect.type).map(({ event }) => event)
  const after = others.findLast((event) => event < suspect.event) ?? 0
  const before = others.find((event) => event > suspect.event) ?? Infinity
  const row = faults.map(({ event }) => event).filter((event) => after < event && event < before)
  if (row.length < 2 || !row.includes(suspect.event)) return false
  return !(await happensIn(trial, { from: Math.min(...row), omitted: row }, probeOf(effect)))
}

/**
 * The latest fault or repair that has decided an election, but has not started it: without it, nobody wins, or the vote
 * that was refused for an old log is given.
 */
export async function decidingCause(
  trial: Trial,
  outcome: Fact,
  started: number | undefined,
): Promise<number | undefined> {
  if (outcome.type !== 'vote') return undefined
  const { news, event } = outcome
  const faults = faultsBefore(trial, event).filter((each) => each !== started)
  if (news.type === 'won') {
    const lastWin = lastFact(trial.branch.timeline.plot, event - 1, isWin)?.event ?? 0
    const meanwhile = faults.filter((each) => each > Math.max(lastWin, started ?? 0))
    const win = { ...probeOf(outcome), isUnique: true, lateTimeouts: 4 }
    return firstFault(trial, meanwhile, win, false)
  }
  if (news.type !== 'ballot' || news.ballot.type !== 'logBehind') return undefined
  const isIn = ({ record, applied }: RecordedStep) =>
    'server' in record &&
    record.server === news.voter &&
    applied.decisions.some(
      (each) =>
        each.type === 'voteGranted' && each.to === news.server && each.isPreVote === news.isPreVote,
    )
  return firstFault(trial, faults, { event, isIn }, true)
}

function faultFactsBefore({ branch, start }: Trial, event: number): readonly Fact[] {
  return between(branch.timeline.plot, start, event - 1)
    .flatMap(({ plot }) => plot.facts.find(isFault) ?? [])
    .slice(-maxFaults)
}

/** Their events, the latest first. */
function faultsBefore(trial: Trial, event: number): readonly number[] {
  return faultFactsBefore(trial, event)
    .map((fact) => fact.event)
    .toReversed()
}

/** Leaves out one fault after the other, until the probe happens or doesn't, as `happens` asks. */
async function firstFault(
  trial: Trial,
  faults: readonly number[],
  probe: Probe,
  happens: boolean,
): Promise<number | undefined> {
  let replayed = 0
  for (const fault of faults) {
    replayed += probe.event - fault
    if (replayed > maxReplayedEvents) return undefined
    if ((await happensIn(trial, { from: fault, omitted: [fault] }, probe)) !== happens) continue
    if (await isConfirmed(trial, fault, probe, happens)) return fault
  }
  return undefined
}

/**
 * Whether the difference is the fault's: a replay that keeps it must go as the real run did. Where messages are lost at
 * random, any change loses other ones, so there it must also make the same difference with other seeds.
 */
async function isConfirmed(
  trial: Trial,
  fault: number,
  probe: Probe,
  happens: boolean,
): Promise<boolean> {
  const control = { from: fault, omitted: [] }
  if ((await happensIn(trial, control, probe)) === happens) return false
  const lossAt = async (event: number) => {
    const { links } = await trial.cluster.worldAt(event, trial.branch.id)
    const rules = [links.servers, ...Object.values(links.single)]
    return rules.reduce((sum, { lossPercent }) => sum + lossPercent, 0)
  }
  const isTheLoss = (await lossAt(fault)) > (await lossAt(fault - 1))
  if (isTheLoss || (await lossAt(probe.event)) === 0) return true
  for (const reseed of [1, 2, 3]) {
    if ((await happensIn(trial, { ...control, reseed }, probe)) === happens) return false
    if ((await happensIn(trial, { from: fault, omitted: [fault], reseed }, probe)) !== happens)
      return false
  }
  return true
}

/**
 * Whether a probe also happens in another run. It may be up to an election timeout early or late, but not earlier
 * than the act before it, because a paused run has all its acts at nearly the same time.
 */
async function happensIn(
  { cluster, branch: { id, timeline }, onSlice }: Trial,
  { from, omitted, reseed = 0 }: Variant,
  { event, isIn, isUnique = false, lateTimeouts = 1 }: Probe,
): Promise<boolean> {
  // Many short replays in a row must not keep the page from drawing either.
  onSlice?.()
  await afterMs(0)
  const real = await cluster.worldAt(from - 1, id)
  const before = { ...real, header: { ...real.header, seed: real.header.seed ^ reseed } }
  const steps = await cluster.events(from, event, id)
  const { at } = steps.at(-1)?.applied.world ?? before
  const timeout = before.options.electionTimeoutMax
  const lastAct = lastFact(timeline.plot, event, ({ isAct }) => isAct)?.event ?? from
  function* replay(): Generator<number, boolean> {
    let plot = plotAt(timeline.plot, from - 1)
    for (const step of runWithout(before, steps, omitted, micros(at + lateTimeouts * timeout))) {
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
  const key = keyOf(effect)
  const candidate = effect.type === 'vote' && effect.news.type === 'candidacy' && effect.news.server
  function isIn({ record, applied }: RecordedStep, facts: readonly Fact[]): boolean {
    // The story has no facts for the further tries of a server that cannot win.
    const isOfCandidate = 'server' in record && record.server === candidate
    if (isOfCandidate && applied.decisions.some(({ type }) => type === 'timedOut')) return true
    return facts.some((fact) => keyOf(fact) === key)
  }
  const isUnique = effect.type === 'command' && commitOf(effect.command) === effect.event
  return { event: effect.event, isUnique, isIn }
}

/** What two facts share if they are the same effect. Who campaigns or wins, and in which term, is left to chance. */
function keyOf(fact: Fact): string {
  switch (fact.type) {
    case 'vote':
      return fact.news.type
    case 'command': {
      const { id, obstacle, result } = fact.command
      if (commitOf(fact.command) === fact.event) return `${id} committed`
      const reply = result?.type === 'done' ? digest(result.reply) : result?.type
      const isWaiting = obstacle !== null && result === null
      return isWaiting ? `${id} waits` : `${id} ${fact.stage} ${reply}`
    }
    case 'detail':
      return `${fact.subject} ${fact.detail.type}`
    case 'members':
      return `members ${fact.stage} ${fact.obstacle === null}`
    default:
      if ('servers' in fact) return `${fact.type} ${fact.servers.join(' ')}`
      return 'server' in fact ? `${fact.type} ${fact.server}` : fact.type
  }
}
