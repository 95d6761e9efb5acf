import { shownName } from '../../../core/invariants/shown-name'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import type { Statement } from '../../../runtime/scenario/language/syntax'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { startScenario } from '../../../runtime/scenario/run/run'
import { storyOf } from '../../story/story'
import type { StoryStep } from '../../story/story-step'
import { extendTimeline, newTimeline, withViolation } from '../../story/timeline/timeline'
import type { Timeline } from '../../story/timeline/timeline-data'
import { newWorld } from '../../../core/world/new-world'

/** A scenario that runs in the simulator while it is written, with the story that it tells so far. */
export interface Rehearsal {
  /**
   * Carries out a line. Returns false if that is not possible, or if an expectation fails. Of a stand-in, the story
   * tells only the effects.
   */
  play(statement: Statement, isStandIn?: boolean): Promise<boolean>
  /** The lines that were carried out. */
  lines(): readonly Statement[]
  world(): World
  story(): readonly StoryStep[]
  /** Returns a function that takes back all lines after this moment. */
  save(): Promise<() => Promise<void>>
  close(): Promise<void>
}

type Dropper = 'user' | 'network'

/**
 * `declared` are the lines that decide on the initial world. They still have to be played. If `dropper` is the
 * network, a `drop` line stands for a message that a link lost, and is no step of the story.
 */
export function startRehearsal(
  declared: readonly Statement[],
  dropper: Dropper = 'user',
): Rehearsal {
  const cluster = openSimulatedCluster(scenarioHeader)
  const lineOf = (statement: Statement) => ({ number: 1, statement, columns: [], comment: null })
  const running = startScenario({ lines: declared.map(lineOf) }, cluster)
  const marks = new Map<string, Timeline>()
  const standIns = new Set<Statement>()
  let isInStandIn = false
  let lines: readonly Statement[] = []
  /** The first saved moment, with the number of lines before it. */
  let start: { readonly name: string; readonly length: number } | null = null
  let world = newWorld(scenarioHeader)
  let timeline = newTimeline(world)
  cluster.subscribe((event) => {
    if (event.type === 'world') timeline = newTimeline((world = event.world))
    if (event.type === 'records') {
      world = event.world
      const steps = dropper === 'user' ? event.steps : event.steps.map(asLoss)
      timeline = (isInStandIn ? steps.map(withoutUser) : steps).reduce(extendTimeline, timeline)
    }
    if (event.type === 'audit')
      for (const violation of event.audit.violations)
        timeline = withViolation(timeline, violation.event, shownName(violation), violation.detail)
  })

  async function take(statement: Statement): Promise<boolean> {
    isInStandIn = standIns.has(statement)
    const { failures } = await running.take(lineOf(statement))
    if (statement.type === 'mark') marks.set(statement.name, timeline)
    if (statement.type === 'fork') timeline = marks.get(statement.name) ?? timeline
    return failures.length === 0
  }

  /** A fork stores each log as one write, all of which a torn write would lose. This writes them as the lesson will. */
  async function playAgain(): Promise<void> {
    if (start === null) return
    await take({ type: 'fork', name: start.name })
    for (const line of lines.slice(start.length)) await take(line)
  }

  return {
    async play(statement, isStandIn = false) {
      if (isStandIn) standIns.add(statement)
      if (findsTornWrite(statement, lines)) await playAgain()
      const isDone = await take(statement)
      if (isDone) lines = [...lines, statement]
      return isDone
    },
    lines: () => lines,
    world: () => world,
    story: () => storyOf(timeline),
    async save() {
      const [name, before, saved] = [`saved ${marks.size}`, lines, world]
      await take({ type: 'mark', name })
      start ??= { name, length: lines.length }
      return async () => {
        if (world !== saved) await take({ type: 'fork', name })
        lines = before
      }
    },
    close() {
      running.end()
      return cluster.close()
    },
  }
}

/** Who drops messages in a run: the user, if they have dropped any. */
export function dropperIn(steps: readonly RecordedStep[]): Dropper {
  return steps.some(({ record }) => record.type === 'discard' && record.reason === 'byHand')
    ? 'user'
    : 'network'
}

/** An event with the same effects, whose record has no act of the user. */
function withoutUser(step: RecordedStep): RecordedStep {
  const { record, applied } = step
  switch (record.type) {
    case 'setDisk':
    case 'links':
    case 'hold':
    case 'release':
    case 'duplicate':
      return { ...step, record: { type: 'advance', at: applied.world.at } }
    case 'step': {
      const inputs = record.inputs.filter(
        (input) => input.type !== 'ask' || input.ask.type !== 'snapshot',
      )
      return { ...step, record: { ...record, inputs } }
    }
    default:
      return asLoss(step)
  }
}

function asLoss(step: RecordedStep): RecordedStep {
  const { record } = step
  const isDropped = record.type === 'discard' && record.reason === 'byHand'
  return isDropped ? { ...step, record: { ...record, reason: 'cut' } } : step
}

/** Whether a line restarts a server whose last crash tore a write. */
function findsTornWrite(statement: Statement, before: readonly Statement[]): boolean {
  if (statement.type !== 'restart') return false
  const crash = before.findLast((line) => line.type === 'crash' && line.server === statement.server)
  return crash?.type === 'crash' && crash.faults.some(({ type }) => type === 'tear')
}
