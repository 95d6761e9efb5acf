import type { ServerId } from '../../../core/raft/index'
import {
  idleHeartbeats,
  noHeartbeats,
  type IdleHeartbeats,
} from '../../../runtime/scenario/from-run/idle-heartbeats'
import { repeatRun } from '../../../runtime/scenario/from-run/run-from'
import { lateRetries } from './client-replies'
import { print, type Draft } from './draft'
import { openingLine, sayLine } from './lesson-lines'
import type { ToldRun } from './told-run'

/**
 * Writes a run with a line for each message, and each sentence of its story at the event of that step. It leaves out idle
 * heartbeats and late retries, unless the servers then differ from those of the run.
 */
export async function exactFormOf(
  run: ToldRun,
  breathe: (part: number) => Promise<void>,
): Promise<Draft> {
  const moments = run.scenes.map((_, i) => momentOf(run, i))
  const idle = idleHeartbeats(run.first, run.steps, new Set(moments))
  const messages = new Set([...idle.messages, ...lateRetries(run.steps)])
  const brief = await write(run, moments, { ...idle, messages }, breathe)
  if (brief.differing.length === 0) return brief
  const full = await write(run, moments, noHeartbeats, breathe)
  return full.steps.length > brief.steps.length ? full : brief
}

async function write(
  run: ToldRun,
  moments: readonly number[],
  omitted: IdleHeartbeats,
  breathe: (part: number) => Promise<void>,
): Promise<Draft> {
  const { first, steps: events, scenes } = run
  /** How many lines come before each sentence. */
  const ends: number[] = []
  let differing: readonly ServerId[] = []
  const { paper } = await repeatRun(
    first,
    events,
    (done) => breathe(done / events.length),
    ({ paper: written, world, recorded }) => {
      const scene = scenes[ends.length]
      if (scene === undefined) return false
      if (recorded.count < (moments[ends.length] ?? 0)) return true
      differing = scene.differing(world)
      if (differing.length === 0) ends.push(written.statements().length)
      return differing.length === 0
    },
    { omitted, slowWrites: slowWritesOf(run) },
  )
  const statements = paper.statements()
  const start = statements.findIndex(({ type }) => type === 'ready') + 1
  const head = statements.slice(0, start)
  const steps = scenes
    .slice(0, ends.length)
    .map(({ step }, i) => [
      ...statements.slice(ends[i - 1] ?? start, ends[i]).map(print),
      sayLine(step.sentence),
    ])
  return {
    form: 'exact',
    head: [...head.map(print), openingLine(head)],
    steps,
    notes: paper.caveats(),
    differing,
  }
}

/**
 * The event whose picture a step gets. The story tells of a command once it is sent, but its line, and so its card, only
 * comes when it arrives. So the picture waits for that, unless it is a retry or the next step begins first.
 */
function momentOf({ first, steps, scenes }: ToldRun, i: number): number {
  const { step, retriedAt = Infinity } = scenes[i] ?? {}
  if (step?.kind !== 'command') return step?.event ?? 0
  const end = Math.min(retriedAt, scenes[i + 1]?.step.from ?? Infinity)
  const placeOf = (event: number) => event - first.count - 1
  const [told, ...later] = steps.slice(placeOf(step.event), placeOf(end))
  const sent = told?.applied.sent.find(
    ({ message }) =>
      (message.type === 'ClientRequest' || message.type === 'ClientRead') && message.serial > 0,
  )
  const arrival = later.find(({ applied }) => applied.taken.some(({ id }) => id === sent?.id))
  return arrival?.event ?? step.event
}

/**
 * The events that begin a leader's write which only commits an entry in a later step of the story. A lesson's writes take
 * no time, so it would show that commit too early.
 */
function slowWritesOf({ steps, scenes }: ToldRun): ReadonlySet<number> {
  const slow = new Set<number>()
  const latest = new Map<ServerId, number>()
  for (const { event, record, applied } of steps) {
    if (record.type !== 'step') continue
    const begun = latest.get(record.server) ?? event
    latest.set(record.server, event)
    const [first, second] = applied.decisions
    if (first?.type !== 'stored' || second?.type !== 'committed') continue
    const spansStep = scenes.some(
      ({ step }, i) => begun <= step.event && (scenes[i + 1]?.step.from ?? Infinity) <= event,
    )
    if (spansStep) slow.add(begun)
  }
  return slow
}
