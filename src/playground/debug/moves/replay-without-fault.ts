import { describeStep } from '../../../core/explain/sentences'
import { grouped } from '../../../core/explain/words'
import type { WorldRecord } from '../../../core/world/record'
import type { ReplayedStep } from '../../../core/world/replay'
import type { Request } from '../../../core/world/request'
import { requestsIn } from '../../../runtime/scenario/from-run/requests-in'
import { isIntervention } from '../../story/facts/faults'
import { factsAt } from '../../story/timeline/plot-versions'
import type { Timeline } from '../../story/timeline/timeline-data'
import { runWithout } from './counterfactual'
import type { Replayed, ReplayOrders } from './replay-without'
import { requestWords } from './request-words'
import { isTimeoutByHand, type WholeAct } from './whole-act'

/** A replay ends once it has this many more events than the recording, which may have left out hours. */
const maxAddedEvents = 50_000

/** Whether an event is one that Why may leave out: a fault, a timeout by hand, or any other act that is not a command. */
export function isReplayedByWhy(event: number, { plot }: Timeline): boolean {
  return factsAt(plot, event).some((fact) => isIntervention(fact) || isTimeoutByHand(fact))
}

/**
 * Like `replayWithout`, but it makes the same run that Why uses to prove a cause. `left` is the act's first event. The report counts
 * only the user's acts.
 */
export function* replayWithoutFault(
  { left, later, before, isStopped }: ReplayOrders,
  { events: omitted, title }: WholeAct,
  { plot }: Timeline,
): Generator<number, Replayed> {
  // A crash after a failed write is no act of the user.
  const isAct = (event: number) =>
    !omitted.includes(event) &&
    factsAt(plot, event).some((fact) => (fact.type === 'crash' ? isIntervention(fact) : fact.isAct))
  const skipped = new Map<number, string>()
  function onSkip(step: ReplayedStep, why: string, part?: Request): void {
    const request = part ?? requestsIn(step, step.before).at(-1)
    if (request !== undefined && isAct(step.event))
      skipped.set(step.event, `Event ${step.event}, ${requestWords(request, step.before)}: ${why}`)
  }
  const end = (later.at(-1) ?? left).applied.world.at
  const records: WorldRecord[] = []
  let [world, reached] = [before, Infinity]
  for (const step of runWithout(before, [left, ...later], omitted, end, onSkip)) {
    const isTooLong = step.event - step.realEvent > maxAddedEvents
    if (isTooLong || isStopped()) {
      reached = isTooLong ? step.realEvent + 1 : step.realEvent
      const why = isTooLong
        ? `Stopped after ${grouped(maxAddedEvents)} new events,`
        : 'Stopped by you'
      skipped.set(reached, `${why} before event ${reached}.`)
      break
    }
    records.push(step.record)
    world = step.applied.world
    yield Math.max(0, step.realEvent - left.event)
  }
  const done = later.filter(({ event }) => event < reached && isAct(event) && !skipped.has(event))
  const without = title ?? (describeStep(left) || `Event ${left.event}.`)
  const report = {
    without,
    instead: null,
    replayed: done.length,
    skipped: [...skipped.values()],
    hasOwnTimers: true,
  }
  return { records, world, report }
}
