import { countThrough } from '../../../playground/story/timeline/event-list'
import {
  stepIndexAt,
  type TraceMessage,
  type TraceRun,
  type TraceStep,
} from '../../judge/trace-run/trace-run'
import { clip, describeStep, labelOf, shortNames } from '../../judge/trace-run/trace-words'
import { emptyList, slice } from '../../../core/lib/persistent-list'
import type { MessageId } from '../../../core/server/messages'
import type { Diagram, DrawnLine, Lane, Point } from '../../../ui/picture/space-time/space-time'
import { placeName, type Cursor } from './use-cursor'

export type TraceFilter = 'proof' | 'withoutHeartbeats' | 'all'

/** How many steps to each side of the centre get a point. */
const reach = 200

type TraceMoment = Pick<Cursor, 'run' | 'timeline' | 'current' | 'scale'>

/** The part of a trace around an event, for the space-time diagram. The current steps are shown with every filter. */
export function traceDiagram(place: TraceMoment, filter: TraceFilter, centre: number): Diagram {
  const { run, timeline, current } = place
  const picked = current.map(({ message }) => message)
  const servers = new Set<string | null>(run.servers)
  const isWanted = filterOf(run, filter)
  const restarts = restartInProof(run)
  const all = run.steps.filter((each) => {
    const { message, node, mark } = each
    if (!servers.has(node)) return false
    if (mark !== null || each === current[0]) return true
    // The lanes show the state, and the messages the moves.
    if (each.type === 'state' || each.type === 'move') return false
    if (current.includes(each)) return true
    return message === null
      ? filter !== 'proof' || restarts.includes(each)
      : picked.includes(message) || isWanted(message)
  })
  const middle = stepIndexAt(all, centre)
  const steps = all.slice(Math.max(0, middle - reach), middle + reach)
  const [first, last] = [steps[0]?.event ?? 0, steps.at(-1)?.event ?? 0]
  const names = shortNames(run.servers, 6)
  const lanes = run.servers.map((id, i): Lane => {
    const lane = timeline.lanes[id] ?? emptyList()
    const stretches = slice(
      lane,
      Math.max(0, countThrough(lane, first) - 1),
      countThrough(lane, last),
    )
    return { id, name: names[i] ?? id, kind: 'server', stretches }
  })
  const lines = [...new Set(steps.flatMap(({ message }) => message ?? []))]
    .filter(({ from, to }) => servers.has(from) && servers.has(to))
    .flatMap((message) => linesOf(message, picked.includes(message)))
  return { lanes, points: steps.map((each) => pointOf(each, place, servers)), lines, last }
}

function filterOf({ messages }: TraceRun, filter: TraceFilter): (message: TraceMessage) => boolean {
  const marked = messages.filter(({ mark }) => mark !== null)
  // A reply can't be understood without its request.
  const evidence = new Set(marked.flatMap((message) => [message, message.request]))
  return (message) =>
    filter === 'all' || evidence.has(message) || (filter !== 'proof' && !isHeartbeat(message))
}

/** The accused server's last crash and start within the proof. They prove nothing, but often explain it. */
function restartInProof({ steps, verdict: { finding } }: TraceRun): readonly TraceStep[] {
  if (finding === null) return []
  const from = finding.proof[0]?.line ?? finding.line
  return steps
    .filter(
      ({ type, node, event }) =>
        (type === 'crash' || type === 'boot') &&
        node === finding.node &&
        event > from &&
        event < finding.line,
    )
    .slice(-2)
}

function isHeartbeat({ content, request }: TraceMessage): boolean {
  if (content.type === 'AppendEntries') return content.entryCount === 0
  const isRefusal = content.type === 'AppendEntriesResponse' && !content.success
  return !isRefusal && request?.content.type === 'AppendEntries' && isHeartbeat(request)
}

function pointOf(
  step: TraceStep,
  { current, scale }: TraceMoment,
  servers: ReadonlySet<string | null>,
): Point {
  const { event, type, message, mark, note } = step
  const isPlainArrival = type === 'recv' && servers.has(message?.from ?? null)
  // The line of a message without a delivery doesn't reach its receiver.
  const to = message?.received.length === 0 ? ` to ${clip(message.to, 8)}` : ''
  const text =
    message === null ? clip(note, 18) : isPlainArrival ? 'arrives' : labelOf(message) + to
  const isLabelled = !isPlainArrival || mark !== null || current.includes(step)
  return {
    event,
    events: [event],
    lane: step.node ?? '',
    kind: type === 'crash' || type === 'boot' ? type : 'step',
    label: isLabelled
      ? {
          text:
            mark === null
              ? text
              : `${mark === 'forbidden' ? '✕ ' : ''}${scale.numberOf(event)}: ${text}`,
          weight: mark === 'forbidden' ? 3 : message === null || message.mark !== null ? 2 : 1,
        }
      : null,
    name: `${placeName(scale, event)}${mark === null ? '' : `, ${mark}`}: ${describeStep(step)}`,
    standing: mark ?? (current.includes(step) ? 'picked' : 'plain'),
  }
}

/** One for each delivery. Without one, the trace doesn't say whether the message was lost or is still on its way. */
function linesOf(message: TraceMessage, isPicked: boolean): readonly DrawnLine[] {
  const { from, to, sent, received, mark } = message
  const standing = mark ?? (isPicked ? 'picked' : 'far')
  const line = {
    id: String(sent) as MessageId,
    fromLane: from,
    toLane: to,
    sent,
    standing,
  } as const
  if (received.length === 0) return [{ ...line, received: null, fate: { type: 'onItsWay' } }]
  return received
    .slice(0, reach)
    .map((event) => ({ ...line, received: event, fate: { type: 'delivered', event } }))
}
