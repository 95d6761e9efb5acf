import type { MessageId } from '../../../core/server/messages'
import type { Selection } from '../../../runtime/recording/shared-run'
import { causesOf, effectsOf, type Causality } from './causality'
import type { Point, SpaceTime, Standing } from './space-time'

/** The selection in the diagram, with the events that happened before and after it. All others are concurrent. */
export interface Lit {
  /** The selected event, or the events in which the selected message was sent and received. */
  readonly anchors: ReadonlySet<number>
  readonly message: MessageId | null
  /**
   * The past is that of the first anchor, the future that of the last. Null if the visible part doesn't include
   * it.
   */
  readonly first: number | null
  readonly last: number | null
  readonly past: ReadonlySet<number>
  readonly future: ReadonlySet<number>
}

export type Picked = Extract<Selection, { readonly type: 'event' | 'message' }>

/** Null if the selection is not in the visible part. */
export function litBy(model: SpaceTime, causality: Causality, picked: Picked): Lit | null {
  const line = model.lines.find(({ id, fate }) =>
    picked.type === 'message'
      ? id === picked.id
      : fate.type === 'dropped' && fate.because !== 'lost' && fate.event === picked.event,
  )
  if (line === undefined) {
    if (picked.type === 'message' || !causality.has(picked.event)) return null
    const { event } = picked
    const [past, future] = [causesOf(causality, event), effectsOf(causality, event)]
    return { anchors: new Set([event]), message: null, first: event, last: event, past, future }
  }
  const { sent, received, id } = line
  const past = sent === null ? new Set<number>() : causesOf(causality, sent)
  const future = received === null ? new Set<number>() : effectsOf(causality, received)
  const anchors = new Set([sent, received].filter((event) => event !== null))
  return { anchors, message: id, first: sent, last: received, past, future }
}

/** The number of events before, after and concurrent with the selection. */
export function countLit(
  points: readonly Point[],
  { anchors, past, future }: Lit,
): { readonly before: number; readonly after: number; readonly concurrent: number } {
  const events = points.flatMap((point) => point.events).filter((event) => !anchors.has(event))
  const before = events.filter((event) => past.has(event)).length
  const after = events.filter((event) => future.has(event)).length
  return { before, after, concurrent: events.length - before - after }
}

/** Whether a point's events are before, after or concurrent with the selection. */
export function standing(events: readonly number[], lit: Lit | null): Standing {
  if (lit === null) return 'plain'
  if (events.some((event) => lit.anchors.has(event))) return 'picked'
  if (events.some((event) => lit.past.has(event))) return 'past'
  return events.some((event) => lit.future.has(event)) ? 'future' : 'far'
}
