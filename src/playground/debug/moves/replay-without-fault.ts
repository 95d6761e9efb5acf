import { describeStep } from '../../../core/explain/sentences'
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

/** A stretch that the recording has left out is simulated, which takes too long beyond this many microseconds. */
const maxGap = 20_000_000

/** Whether `replayWithoutFault` can leave out this event. A drop has no records for the message that flies on. */
export function isReplayableFault({ left, later }: ReplayOrders, { plot }: Timeline): boolean {
  const hasLongGap = later.some(
    ({ record }, i) =>
      record.type === 'skip' && record.at - (later[i - 1] ?? left).applied.world.at > maxGap,
  )
  const isFault = factsAt(plot, left.event).some(isIntervention)
  return isFault && left.record.type !== 'discard' && !hasLongGap
}

/** Like `replayWithout`, but it is the run by which Why proves a cause. Its report counts only the user's acts. */
export function* replayWithoutFault(
  { left, later, before, isStopped }: ReplayOrders,
  { plot }: Timeline,
): Generator<number, Replayed> {
  // A crash after a failed write is no act of the user.
  const isAct = (event: number) =>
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
  for (const step of runWithout(before, [left, ...later], [left.event], end, onSkip)) {
    if (isStopped()) {
      reached = step.realEvent
      skipped.set(reached, `Stopped by you before event ${reached}.`)
      break
    }
    records.push(step.record)
    world = step.applied.world
    yield Math.max(0, step.realEvent - left.event)
  }
  const done = later.filter(({ event }) => event < reached && isAct(event) && !skipped.has(event))
  const without = describeStep(left) || `Event ${left.event}.`
  const report = { without, instead: null, replayed: done.length, skipped: [...skipped.values()] }
  return { records, world, report }
}
