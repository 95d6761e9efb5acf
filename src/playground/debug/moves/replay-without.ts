import { describeStep } from '../../../core/explain/sentences'
import { entries } from '../../../core/lib/persistent-map'
import { isServer } from '../../../core/server/links'
import { lossIn } from '../../../core/world/next-events'
import type { Peer } from '../../../core/server/messages'
import { micros, type Micros } from '../../../core/raft/index'
import type { WorldRecord } from '../../../core/world/record'
import { ruleWords } from '../../../core/raft/rule-table'
import { recordedStep, type RecordedStep } from '../../../core/world/recorded-step'
import type { ReplayedStep } from '../../../core/world/replay'
import type { Request } from '../../../core/world/request'
import type { InFlight, World } from '../../../core/world/world'
import { requestsIn } from '../../../runtime/scenario/from-run/requests-in'
import type { Mistake, ReplayReport } from '../debugger'
import {
  clientStepOf,
  crashAfterFailure,
  deliver,
  repeatRecord,
  stepOf,
  type Repetition,
} from './repeat-record'
import { requestWords } from './request-words'

export interface ReplayOrders {
  /** The event that is left out. */
  readonly left: RecordedStep
  /** The events after it, in order. */
  readonly later: readonly RecordedStep[]
  /** The world before `left`. */
  readonly before: World
  /** With it, the event is not left out but mended: its rule is on from there, or its crash leaves the disk whole. */
  readonly mistake?: Mistake | undefined
  readonly isStopped: () => boolean
}

/** The records that follow `before` in the new run, and the world after them. */
export interface Replayed {
  readonly records: readonly WorldRecord[]
  readonly world: World
  readonly report: ReplayReport
}

/**
 * Repeats the events after one, with the same batches, timers and times of writes, so that only the event that is left
 * out can change the outcome. What is no longer possible is skipped, with one sentence for each. Yields how many events
 * are done.
 */
export function* replayWithout(orders: ReplayOrders): Generator<number, Replayed> {
  const { left, later, before, mistake, isStopped } = orders
  const records: WorldRecord[] = []
  const skipped: string[] = []
  /** What has come of the mistake's own event. */
  const mended: RecordedStep[] = []
  let world = before
  let replayed = 0
  const skippedTime = left.record.type === 'advance' ? left.applied.world.at - before.at : 0

  function add(record: WorldRecord): RecordedStep {
    const added = recordedStep(world, record)
    records.push(record)
    world = added.applied.world
    return added
  }

  function repeat(step: ReplayedStep, recordsOf: typeof repeatRecord): void {
    const { record, applied, event } = step
    const at = micros(Math.max(0, ('at' in record ? record.at : applied.world.at) - skippedTime))
    const known = skipped.length
    const skip = (why: string, part?: Request): void => {
      for (const request of part === undefined ? choicesIn(step) : [part])
        skipped.push(`Event ${event}, ${requestWords(request, step.before)}: ${why}`)
    }
    const { perMille } = applied.world
    // A fork pauses time without a record.
    if (record.type !== 'speed' && perMille !== world.perMille) add({ type: 'speed', perMille, at })
    const repeated = recordsOf({ step, world, at, skip }).map(add)
    if (event === mistake?.event) mended.push(...repeated)
    if (step.event > left.event && skipped.length === known && choicesIn(step).length > 0)
      replayed++
    for (;;) {
      const again = { step, world, at, skip }
      const next =
        aftermath(world, step, at) ?? surplusArrival(again, mistake ? [] : left.applied.taken)
      if (next === null) break
      add(next)
    }
  }

  const first = { ...left, before }
  const isChosen =
    choicesIn(first).length > 0 || ['advance', 'newServer'].includes(left.record.type)
  if (mistake === undefined) {
    if (!isChosen) skipped.push('This event can’t be left out: it follows from earlier ones.')
    repeat(first, isChosen ? leaveOut : repeatRecord)
  } else if (mistake.rule !== null) {
    const { options, rules, at } = before
    add({ type: 'options', options, rules: { ...rules, [mistake.rule]: true }, at })
    repeat(first, repeatRecord)
  } else {
    const record = left.record.type === 'crash' ? { ...left.record, fault: null } : left.record
    repeat({ ...first, record }, repeatRecord)
  }
  let previous = left
  for (const [done, step] of later.entries()) {
    if (isStopped()) {
      skipped.push(`Stopped by you before event ${step.event}.`)
      break
    }
    repeat({ ...step, before: previous.applied.world }, repeatRecord)
    previous = step
    yield done + 1
  }
  const told = later.find(({ event }) => event === mistake?.event) ?? left
  const without = describeStep(told) || `Event ${told.event}.`
  const instead = mistake === undefined ? null : insteadText(mistake, without, mended)
  return { records, world, report: { without, instead, replayed, skipped } }
}

/** Some rules change nothing that a sentence tells, such as when an answer leaves. Then the rule is quoted. */
function insteadText({ rule }: Mistake, without: string, mended: readonly RecordedStep[]): string {
  const told = mended.map(describeStep).join(' ') || 'This event does not happen.'
  return told === without && rule !== null
    ? `${told} It follows the rule “${ruleWords[rule].text}”.`
    : told
}

/** The end of a write, or the crash after a failed one, for which the first run has no record. */
function aftermath(world: World, { applied }: RecordedStep, at: Micros): WorldRecord | null {
  for (const slot of Object.values(world.servers)) {
    const { id, status, server, failure } = slot
    const crash = crashAfterFailure(slot, applied.world, at)
    if (crash !== null) return crash
    if (server === null || failure !== null) continue
    const isHeld = status === 'frozen' || world.disk === 'hand'
    if (server.writing !== null && applied.world.servers[id]?.server?.writing == null && !isHeld)
      return stepOf(slot, at, [])
  }
  return null
}

/**
 * While time runs, a message arrives when it is due, also if the first run had no such message or no receiver for it.
 * `leftOut` are the messages of the event that is left out.
 */
function surplusArrival(again: Repetition, leftOut: readonly InFlight[]): WorldRecord | null {
  const { step, world, at } = again
  if (world.perMille === 0) return null
  const kindOf = ({ from, to, message }: InFlight): string => `${from} ${to} ${message.type}`
  const awaited = onTheirWay(step.applied.world).map(kindOf)
  // Messages wait in the inbox of a frozen server.
  const here = onTheirWay(world).filter(
    ({ id, to }) =>
      !leftOut.some((each) => each.id === id) &&
      !(isServer(to) && world.servers[to]?.status === 'frozen'),
  )
  for (const first of here.filter(({ due }) => due <= at).sort((a, b) => a.due - b.due)) {
    const isAlike = (kind: string): boolean => kind === kindOf(first)
    if (here.map(kindOf).filter(isAlike).length <= awaited.filter(isAlike).length) continue
    const reason = lossIn(world, first)
    if (reason !== null) return { type: 'discard', message: first.id, at, reason }
    const [arrival] = deliver(again, first)
    if (arrival !== undefined) return arrival
  }
  return null
}

function onTheirWay({ inFlight, servers }: World): readonly InFlight[] {
  const isRunning = (to: Peer): boolean =>
    !isServer(to) || (servers[to]?.server != null && servers[to].failure === null)
  return Array.from(entries(inFlight), ([, flying]) => flying).filter(
    ({ isHeld, isStray, to }) => !isHeld && !isStray && isRunning(to),
  )
}

/** What the user, the network or a timer did in an event. */
function choicesIn(step: ReplayedStep): readonly Request[] {
  const ofTime: readonly Request['type'][] = ['advance', 'pause', 'play', 'setSpeed']
  return requestsIn(step, step.before).filter(({ type }) => !ofTime.includes(type))
}

/** What is left of an event without its choices: its time passes, and a server completes its write. */
function leaveOut(again: Repetition): readonly WorldRecord[] {
  const { step, world, at } = again
  const { record } = step
  if (record.type === 'clientStep') return [clientStepOf(again, record.client, [])]
  const slot = record.type === 'step' ? world.servers[record.server] : undefined
  if (slot === undefined) return [{ type: 'advance', at }]
  const isCompletion = choicesIn(step).some(({ type }) => type === 'complete')
  return [isCompletion ? { type: 'advance', at } : stepOf(slot, at, [])]
}
