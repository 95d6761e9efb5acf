import { isServer } from '../../../core/server/links'
import type { Peer } from '../../../core/server/messages'
import { isRoutine, type ServerDecision } from '../../../core/server/server'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { Stretch } from '../../../playground/story/timeline/mark'
import { currentTermOf } from '../../../core/world/queries'
import { processOf } from './causality'
import { messageLines, pageLane, type MessageLine } from './space-time-fates'
import { labelOf, type Label } from './space-time-words'

/**
 * A part of a run as a space-time diagram: a lane for each client and server, a point for each event, a line
 * for each message. The points are evenly spaced in the order of events, so distances don't show time.
 */
export interface SpaceTime<Line extends DrawnLine = MessageLine> {
  /** The clients, the servers, and last the page, if it changed anything. */
  readonly lanes: readonly Lane[]
  /** In the order of events. A point's index is its column. */
  readonly points: readonly Point[]
  readonly lines: readonly Line[]
  /** The last event of this part, even if it has no point. */
  readonly last: number
}

/** What the drawing needs. A foreign trace has this much, but none of our messages. */
export type Diagram = SpaceTime<DrawnLine>

export interface DrawnLine extends Pick<
  MessageLine,
  'id' | 'fate' | 'fromLane' | 'toLane' | 'sent' | 'received'
> {
  /** Given for a trace, where the verdict decides it and not the selection. */
  readonly standing?: Standing
}

export type Standing = 'plain' | 'picked' | 'past' | 'future' | 'far' | 'proof' | 'forbidden'

export interface Lane {
  /** A server's or client's id, or `page`. */
  readonly id: string
  /** By default it is made from the id. */
  readonly name?: string
  readonly kind: 'client' | 'server' | 'page'
  /** The server's states over time. Empty for clients and the page. */
  readonly stretches: readonly Stretch[]
}

export interface Point {
  /** The first of its events, which identifies the point. */
  readonly event: number
  /** Several events, if none of them sent or received a message or was notable. */
  readonly events: readonly number[]
  /** The id of its lane. */
  readonly lane: string
  readonly kind: 'step' | 'crash' | 'boot' | 'page'
  readonly label: Label | null
  /** The accessible name and the standing, for a point of a trace. */
  readonly name?: string
  readonly standing?: Standing
}

export interface SpaceTimeOptions {
  /** `withoutHeartbeats` leaves out heartbeats, their responses, and events that have nothing else. */
  readonly filter: 'all' | 'withoutHeartbeats'
  /** Points whose events are shown one by one, identified by their first event. */
  readonly expanded: ReadonlySet<number>
}

export function spaceTimeOf(steps: readonly RecordedStep[], options: SpaceTimeOptions): SpaceTime {
  const all = messageLines(steps)
  const showsAll = options.filter === 'all'
  const talking = endsOf(all.filter(({ isHeartbeat }) => !isHeartbeat))
  const isShown = (step: RecordedStep) =>
    laneOf(step) !== null && (showsAll || talking.has(step.event) || isWorthAPoint(step))
  const shown = new Set(steps.filter(isShown).map(({ event }) => event))
  // Heartbeats are shown if their receipt mattered.
  const lines = all.filter(
    ({ isHeartbeat, received }) =>
      showsAll || !isHeartbeat || (received !== null && shown.has(received)),
  )
  for (const { sent } of lines) if (sent !== null) shown.add(sent)
  const singles = steps.filter(({ event }) => shown.has(event)).map(pointOf)
  const points = collapse(singles, endsOf(lines), options.expanded)
  return { lanes: lanesOf(steps, points, lines), points, lines, last: steps.at(-1)?.event ?? 0 }
}

/** The lane of an event, or null for an event without a point, such as a lost message, which has a line. */
function laneOf({ record }: RecordedStep): string | null {
  if (record.type === 'discard' || record.type === 'hash') return null
  return processOf(record) ?? pageLane
}

/** The events in which these messages were sent or received. */
function endsOf(lines: readonly MessageLine[]): ReadonlySet<number | null> {
  return new Set(lines.flatMap(({ sent, received }) => [sent, received]))
}

function isWorthAPoint({ record, applied }: RecordedStep): boolean {
  if (record.type === 'clientStep')
    return applied.settled.length > 0 || record.inputs.some(({ type }) => type === 'submit')
  return record.type === 'step' ? !applied.decisions.every(isQuiet) : !passing.has(record.type)
}

/** The decisions of a heartbeat that changes nothing. */
const isQuiet = (each: ServerDecision) => isRoutine(each) || each.type === 'readConfirmed'

/** Records about passing time, which change nothing else. */
const passing: ReadonlySet<string> = new Set(['clientBoot', 'speed', 'advance'])

function pointOf(step: RecordedStep): Point {
  const { record, event } = step
  const lane = laneOf(step) ?? pageLane
  const isFault = record.type === 'crash' || record.type === 'boot'
  const kind = isFault ? record.type : lane === pageLane ? 'page' : 'step'
  return { event, events: [event], lane, kind, label: labelOf(step) }
}

/**
 * Merges consecutive events of a lane into one point if they neither send nor receive messages, nor are
 * notable.
 */
function collapse(
  points: readonly Point[],
  touched: ReadonlySet<number | null>,
  expanded: ReadonlySet<number>,
): readonly Point[] {
  const runs = new Map<string, Point>()
  const kept = new Map<number, Point>()
  for (const point of points) {
    const { lane, event } = point
    const isLocal = point.kind === 'step' && point.label === null && !touched.has(event)
    const run = runs.get(lane)
    if (isLocal && run !== undefined && !expanded.has(run.event)) {
      const longer = { ...run, events: [...run.events, event] }
      runs.set(lane, longer)
      kept.set(run.event, longer)
      continue
    }
    kept.set(event, point)
    if (!isLocal) runs.delete(lane)
    else if (run === undefined) runs.set(lane, point)
  }
  return [...kept.values()]
}

function lanesOf(
  steps: readonly RecordedStep[],
  points: readonly Point[],
  lines: readonly MessageLine[],
): readonly Lane[] {
  const last = steps.at(-1)?.applied.world
  if (last === undefined) return []
  const ends: readonly string[] = lines.flatMap(({ fromLane, toLane }) => [fromLane, toLane])
  const used = new Set([...ends, ...points.map(({ lane }) => lane)])
  const peers: readonly Peer[] = Object.values(last.servers).map(({ id }) => id)
  const clients = [...used].filter((id) => !(id in last.servers) && id !== pageLane)
  return [
    ...clients.toSorted(byName).map((id): Lane => ({ id, kind: 'client', stretches: [] })),
    ...peers
      .toSorted(byName)
      .map((id): Lane => ({ id, kind: 'server', stretches: stretchesOf(steps, id) })),
    ...(used.has(pageLane) ? [{ id: pageLane, kind: 'page', stretches: [] } as const] : []),
  ]
}

const byName = (a: string, b: string) => a.localeCompare(b, 'en', { numeric: true })

/** A server's role and term after each event that changed them. */
function stretchesOf(steps: readonly RecordedStep[], id: Peer): Lane['stretches'] {
  const stretches: Stretch[] = []
  for (const { record, applied, event } of steps) {
    const isFirst = stretches.length === 0
    if (!isFirst && !('server' in record && record.server === id)) continue
    const slot = isServer(id) ? applied.world.servers[id] : undefined
    if (slot === undefined) continue
    const raft = slot.server?.raft
    const role = raft?.role.type ?? 'down'
    const term = currentTermOf(slot)
    const before = stretches.at(-1)
    if (before?.role !== role || before.term !== term) stretches.push({ event, role, term })
  }
  return stretches
}
