import { micros } from '../../../core/raft/index'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { afterMs } from '../../../runtime/cluster/task-queue'
import { inSlices } from '../../../runtime/recording/in-slices'
import type { Fact } from '../../story/facts/fact'
import { observe } from '../../story/facts/observe'
import { extendPlot } from '../../story/plot/plot'
import { lastFact, plotAt } from '../../story/timeline/plot-versions'
import { runWithout } from '../moves/counterfactual'
import { changesPace, type Suspect, type Trial } from './suspects'

/** Something that has happened at an event, and how to recognise it in another run. */
export interface Probe {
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

/** The replays of one search. Each leaves out some suspects, and looks for the same probe. */
export interface Replays {
  /** Whether leaving out these suspects changes the outcome, and not just by chance. False beyond the search's limit. */
  differsWithout(suspects: readonly Suspect[]): Promise<boolean>
  isAtLimit(): boolean
}

/** The most events that a search replays, summed over its suspects. */
export const maxReplayedEvents = 20_000
/** This many elections in a row may fail by chance. */
const splitVotes = 4

export function createReplays(trial: Trial, probe: Probe, happensInRealRun: boolean): Replays {
  const differences = new Map<string, boolean>()
  /** Replays without several suspects have a limit of their own, because the others may have used up theirs. */
  const replayed = { alone: 0, together: 0 }
  let isAtLimit = false

  async function hasOutcome(variant: Variant, happens: boolean): Promise<boolean> {
    const outcome = await happensIn(trial, variant, probe)
    isAtLimit ||= outcome === 'tooLong'
    return outcome === happens
  }

  /**
   * Whether the omission has caused a difference. A replay that keeps everything must match the real run. If chance may
   * have caused the difference, it must also appear with other seeds.
   */
  async function isConfirmed(suspects: readonly Suspect[], variant: Variant): Promise<boolean> {
    const control = { ...variant, omitted: [] }
    if (!(await hasOutcome(control, happensInRealRun))) return false
    const chances = suspects.map((each) => changesChance(trial, each, probe.event))
    if (!(await Promise.all(chances)).includes(true) && probe.isRace !== true) return true
    for (const reseed of [1, 2, 3]) {
      if (!(await hasOutcome({ ...control, reseed }, happensInRealRun))) return false
      if (!(await hasOutcome({ ...variant, reseed }, !happensInRealRun))) return false
    }
    return true
  }

  async function differsWithout(suspects: readonly Suspect[]): Promise<boolean> {
    const omitted = suspects.flatMap(({ events }) => events)
    const known = differences.get(omitted.join(' '))
    if (known !== undefined) return known
    const variant = { from: Math.min(...omitted), omitted }
    const kind = suspects.length === 1 ? 'alone' : 'together'
    replayed[kind] += probe.event - variant.from
    if (replayed[kind] > maxReplayedEvents) {
      isAtLimit = true
      return false
    }
    const differs =
      (await hasOutcome(variant, !happensInRealRun)) && (await isConfirmed(suspects, variant))
    differences.set(omitted.join(' '), differs)
    return differs
  }

  return { differsWithout, isAtLimit: () => isAtLimit }
}

/** A change of pace reorders messages. With random loss, leaving out any fault but the loss itself changes which messages are lost. */
async function changesChance(
  { cluster, branch }: Trial,
  { fact, events }: Suspect,
  effect: number,
): Promise<boolean> {
  const lossAt = async (event: number) => {
    const { links } = await cluster.worldAt(event, branch.id)
    const rules = [links.servers, ...Object.values(links.single)]
    return rules.reduce((sum, { lossPercent }) => sum + lossPercent, 0)
  }
  if ((await lossAt(fact.event)) > (await lossAt(Math.min(...events) - 1))) return false
  return changesPace(fact) || (await lossAt(effect)) > 0
}

/**
 * Whether a probe also happens in another run. It may be up to an election timeout early or late, but not earlier
 * than the act before it, because a paused run has all its acts at nearly the same time.
 */
export async function happensIn(
  { cluster, branch: { id, timeline }, onSlice }: Trial,
  { from, omitted, reseed = 0 }: Variant,
  { event, isIn, isUnique = false }: Probe,
): Promise<boolean | 'tooLong'> {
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
  function* replay(): Generator<number, boolean | 'tooLong'> {
    let plot = plotAt(timeline.plot, from - 1)
    for (const step of runWithout(before, steps, omitted, end)) {
      const { world } = step.applied
      if (world.count - step.realEvent > maxReplayedEvents) return 'tooLong'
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
