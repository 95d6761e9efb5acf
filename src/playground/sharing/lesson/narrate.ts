import { newWorld } from '../../../core/world/new-world'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { inSlices } from '../../../runtime/recording/in-slices'
import { traitsOf } from '../../../runtime/scenario/language/keywords'
import { printLine } from '../../../runtime/scenario/language/print'
import { firstServers, type Scenario } from '../../../runtime/scenario/language/syntax'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import { recordingWith } from '../../../runtime/scenario/run/recording'
import { startScenario } from '../../../runtime/scenario/run/start-scenario'
import { storyOf } from '../../story/story'
import { extendTimeline, newTimeline, withViolation } from '../../story/timeline/timeline'
import type { Timeline } from '../../story/timeline/timeline-data'
import { headLines, openingLine, sayLine, stepLines } from './lesson-lines'
import { storyOfRun } from './run-lesson'

/**
 * Makes a lesson of a scenario: runs it, and writes each sentence of its story after the line that brings the step
 * about. Of several steps in one line, the picture shows the last one, so only that is told. The steps between two
 * `event` lines each get such a line.
 */
export async function narrate(scenario: Scenario): Promise<readonly string[]> {
  const { lines } = scenario
  const statements = lines.flatMap(({ statement }) => statement ?? [])
  const sentences = await sentencesOf(scenario)
  const texts: (readonly string[])[] = []
  let shown: EventLine | null = null
  for (const [i, line] of lines.entries()) {
    const sentence = sentences.get(i)
    const { number, statement } = line
    const event = statement?.type === 'event' ? { number, event: statement.event } : null
    const between =
      shown === null || event === null ? [] : await linesBetween(scenario, shown, event)
    texts.push([
      ...between,
      printLine(line),
      ...(sentence === undefined ? [] : [sayLine(sentence)]),
    ])
    shown = event ?? shown
  }
  const servers = firstServers(scenario, 'cluster', 'spare')
  const start = lines.findIndex(({ statement }) => statement && !traitsOf(statement.type).isSetup)
  texts.splice(start < 0 ? texts.length : start, 0, [openingLine(servers.length)])
  const head = Object.entries(headLines).flatMap(([type, line]) =>
    statements.some((each) => each.type === type) ? [] : [line],
  )
  return [...head, ...texts.flat()]
}

interface EventLine {
  readonly number: number
  readonly event: number
}

/** The lines for the steps of a recording after one event, up to another. None if the two are of different recordings. */
async function linesBetween(scenario: Scenario, from: EventLine, to: EventLine): Promise<string[]> {
  const earlier = await recordingWith(scenario, from.number, from.event)
  const recording = await recordingWith(scenario, to.number, to.event)
  if (earlier.header.run !== recording.header.run) return []
  const { story } = await inSlices(storyOfRun(recording))
  return story.filter(({ event }) => event > from.event && event <= to.event).flatMap(stepLines)
}

/** Runs a scenario in the simulator. Returns the sentences of its story, by the index of the line that they follow. */
async function sentencesOf(scenario: Scenario): Promise<ReadonlyMap<number, string>> {
  const cluster = openSimulatedCluster(scenarioHeader)
  const running = startScenario(scenario, cluster)
  const marks = new Map<string, Timeline>()
  let timeline = newTimeline(newWorld(scenarioHeader))
  cluster.subscribe((event) => {
    if (event.type === 'world') timeline = newTimeline(event.world)
    if (event.type === 'records') timeline = event.steps.reduce(extendTimeline, timeline)
    if (event.type === 'audit')
      for (const violation of event.audit.violations)
        timeline = withViolation(timeline, violation.event, violation.invariant, violation)
  })
  const sentences = new Map<number, string>()
  /** The last event after each line since the latest jump. */
  let reached: { readonly line: number; readonly event: number }[] = []
  let begin = 0
  const tell = () => {
    for (const { event, sentence } of storyOf(timeline).filter((step) => step.event > begin))
      sentences.set(reached.find((each) => each.event >= event)?.line ?? -1, sentence)
    reached = []
  }
  try {
    for (const [i, line] of scenario.lines.entries()) {
      const { statement } = line
      if (statement === null) continue
      const isJump = statement.type === 'fork' || statement.type === 'event'
      if (isJump) tell()
      await running.take(line)
      if (statement.type === 'mark') marks.set(statement.name, timeline)
      if (statement.type === 'fork') timeline = marks.get(statement.name) ?? timeline
      if (isJump) begin = timeline.last.event
      if (reached.length > 0 || !traitsOf(statement.type).isSetup)
        reached.push({ line: i, event: timeline.last.event })
    }
    tell()
    return sentences
  } finally {
    running.end()
    await cluster.close()
  }
}
