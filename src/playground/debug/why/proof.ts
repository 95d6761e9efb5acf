import { digest } from '../../../core/lib/digest'
import { micros } from '../../../core/raft/index'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { inSlices } from '../../../runtime/recording/in-slices'
import type { Fact } from '../../story/facts/fact'
import { observe } from '../../story/facts/observe'
import { extendPlot } from '../../story/plot/plot'
import { between } from '../../story/timeline/event-list'
import { plotAt } from '../../story/timeline/plot-versions'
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
  readonly isIn: (step: RecordedStep, facts: readonly Fact[]) => boolean
}

/** A search tries the latest faults, as long as their replays together have no more events than this. */
const maxFaults = 12
const maxReplayedEvents = 20_000

/** Whether a fact is a fault, its end, or a change of options: what can be left out of a run. */
export function isFault(fact: Fact): boolean {
  if (fact.type === 'crash') return fact.failure === null
  if (fact.type === 'record') return fact.record.type !== 'refused'
  return ['links', 'restart', 'disk', 'diskMode', 'byHand', 'options'].includes(fact.type)
}

/** Whether a fact does not come about in a healthy cluster, so that a fault may explain it although the story knows none. */
export function isTrouble(fact: Fact): boolean {
  if (fact.type === 'vote') return fact.news.type === 'candidacy' && !fact.isAct
  if (fact.type === 'members') return fact.obstacle !== null
  return ['stepDown', 'stuck', 'crash', 'catchUp'].includes(fact.type)
}

/** The fault without which a fact does not happen: the suspect, or else the latest such. Undefined if there is none. */
export function provedCause(
  trial: Trial,
  effect: Fact,
  suspect: number | undefined,
): Promise<number | undefined> {
  const faults = faultsBefore(trial, effect.event).filter((each) => each !== suspect)
  const tried = suspect === undefined || suspect < trial.start ? faults : [suspect, ...faults]
  return firstFault(trial, tried, [probeOf(effect)], ([stays]) => stays === false)
}

/** Whether a fact does not happen without the suspect and the others of its type in a row with it, such as three restarts. */
export async function needsRow(trial: Trial, effect: Fact, suspect: Fact): Promise<boolean> {
  const faults = faultFactsBefore(trial, effect.event)
  const others = faults.filter(({ type }) => type !== suspect.type).map(({ event }) => event)
  const after = others.findLast((event) => event < suspect.event) ?? 0
  const before = others.find((event) => event > suspect.event) ?? Infinity
  const row = faults.map(({ event }) => event).filter((event) => after < event && event < before)
  if (row.length < 2 || !row.includes(suspect.event)) return false
  const [stays] = await happensWithout(trial, row, [probeOf(effect)])
  return stays === false
}

/**
 * The latest fault or repair that has decided an election, but has not started it: without it, the campaign stays, and
 * nobody wins, or the vote that was refused for an old log is given.
 */
export async function decidingCause(
  trial: Trial,
  outcome: Fact,
  campaign: Fact,
  started: number | undefined,
): Promise<number | undefined> {
  if (outcome.type !== 'vote' || campaign.type !== 'vote') return undefined
  const { news, event } = outcome
  const faults = faultsBefore(trial, event).filter((each) => each !== started)
  if (news.type === 'won') {
    const probes = [probeOf(outcome), probeOf(campaign)]
    return firstFault(trial, faults, probes, ([wins, campaigns]) => !wins && campaigns === true)
  }
  if (news.type !== 'ballot' || news.ballot.type !== 'logBehind') return undefined
  const isIn = ({ record, applied }: RecordedStep) =>
    'server' in record &&
    record.server === news.voter &&
    applied.decisions.some((each) => each.type === 'voteGranted' && each.to === news.server)
  return firstFault(trial, faults, [{ event, isIn }], ([isGranted]) => isGranted === true)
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

/** Leaves out one fault after the other, until `isFound` accepts which of the probes still happen. */
async function firstFault(
  trial: Trial,
  faults: readonly number[],
  probes: readonly Probe[],
  isFound: (happens: readonly boolean[]) => boolean,
): Promise<number | undefined> {
  const last = Math.max(...probes.map(({ event }) => event))
  let replayed = 0
  for (const fault of faults) {
    replayed += last - fault
    if (replayed > maxReplayedEvents) return undefined
    if (isFound(await happensWithout(trial, [fault], probes))) return fault
  }
  return undefined
}

/**
 * For each probe, whether it also happens without these faults. It may be up to an election timeout early or late, but not
 * earlier than the act before it, because a paused run has all its acts at nearly the same time.
 */
async function happensWithout(
  { cluster, branch: { id, timeline }, onSlice }: Trial,
  omitted: readonly number[],
  probes: readonly Probe[],
): Promise<readonly boolean[]> {
  const [fault, last] = [Math.min(...omitted), Math.max(...probes.map(({ event }) => event))]
  const before = await cluster.worldAt(fault - 1, id)
  const steps = await cluster.events(fault, last, id)
  const slack = before.options.electionTimeoutMax
  const timeOf = (event: number) => steps[event - fault]?.applied.world.at ?? before.at
  const acts = between(timeline.plot, fault, last).filter(({ plot }) =>
    plot.facts.some(({ isAct }) => isAct),
  )
  const open = new Set(
    probes.map((probe) => {
      const act = acts.findLast(({ event }) => event <= probe.event)?.event ?? fault
      return { probe, act, from: timeOf(probe.event) - slack }
    }),
  )
  function* replay(): Generator<number, void> {
    let plot = plotAt(timeline.plot, fault - 1)
    for (const step of runWithout(before, steps, omitted, micros(timeOf(last) + slack))) {
      const { world } = step.applied
      const next = extendPlot(plot, world, (observer) => observe(observer, step))
      const facts = next === plot ? [] : next.facts
      plot = next
      for (const each of open) {
        const isInTime =
          each.probe.isUnique === true || (step.realEvent >= each.act && world.at >= each.from)
        if (each.probe.event < fault || (isInTime && each.probe.isIn(step, facts)))
          open.delete(each)
      }
      if (open.size === 0) return
      yield 0
    }
  }
  await inSlices(replay(), onSlice)
  return probes.map((probe) => ![...open].some((each) => each.probe === probe))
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
  const isUnique = effect.type === 'command' && effect.command.committedAt === effect.event
  return { event: effect.event, isUnique, isIn }
}

/** What two facts share if they are the same effect. Who campaigns or wins, and in which term, is left to chance. */
function keyOf(fact: Fact): string {
  switch (fact.type) {
    case 'vote':
      return fact.news.type
    case 'command': {
      const { id, obstacle, result, committedAt } = fact.command
      if (committedAt === fact.event) return `${id} committed`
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
