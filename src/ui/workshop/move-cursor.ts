import type { Timeline } from '../../playground/debug/timeline/timeline-data'
import { stepIndexAt, type TraceRun } from '../../judge/trace-run/trace-run'
import { targetOf, type Cursor, type Scale } from '../judge/use-cursor'

export interface Failure {
  readonly run: TraceRun
  readonly timeline: Timeline
  /** The event at which the run fails. */
  readonly event: number
}

/** A cursor that covers one move, and shows the servers after it. If `move` is null, it covers the move that fails. */
export function moveCursor(
  { run, timeline, event }: Failure,
  move: number | null,
  onMove: (move: number) => void,
): Cursor | null {
  const { steps, moves } = run
  const scale: Scale = {
    unit: 'move',
    last: moves.length - 1,
    numberOf: (at) => steps[stepIndexAt(steps, at)]?.move ?? 0,
    eventOf(number) {
      const nearest = Math.min(moves.length - 1, Math.max(0, Math.round(number)))
      return moves[nearest]?.first ?? 0
    },
  }
  const number = move ?? scale.numberOf(event)
  const current = steps.filter((step) => (step.move ?? 0) === number)
  const last = current.at(-1)
  if (last === undefined) return null
  const index = steps.indexOf(last)
  const firstIndex = index - current.length + 1
  const goTo = (at: number) => onMove(scale.numberOf(at))
  // The step that stands for the whole move in the pictures.
  const main =
    current.find(({ mark }) => mark === 'forbidden') ??
    current.find(({ message }) => message !== null) ??
    last
  return {
    run,
    timeline,
    index,
    step: { ...main, servers: last.servers },
    current,
    scale,
    goTo,
    move(to) {
      const from = to.startsWith('next') ? index : firstIndex
      goTo(targetOf(to, steps, timeline, from))
    },
  }
}
