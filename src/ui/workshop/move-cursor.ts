import type { Timeline } from '../../playground/debug/timeline/timeline-data'
import { stepIndexAt, type TraceRun } from '../../judge/trace-run/trace-run'
import { targetOf, type Cursor, type Scale } from '../judge/use-cursor'

export interface Failure {
  readonly run: TraceRun
  readonly timeline: Timeline
  /** Where it goes wrong. */
  readonly event: number
}

/** A cursor that covers one move, and shows the servers after it. A null `move` is that of the failure. */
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
    eventOf: (number) =>
      moves[Math.min(moves.length - 1, Math.max(0, Math.round(number)))]?.first ?? 0,
  }
  const number = move ?? scale.numberOf(event)
  const current = steps.filter((step) => (step.move ?? 0) === number)
  const last = current.at(-1)
  if (last === undefined) return null
  const index = steps.indexOf(last)
  const goTo = (at: number) => onMove(scale.numberOf(at))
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
    move: (to) =>
      goTo(
        targetOf(to, steps, timeline, to.startsWith('next') ? index : index - current.length + 1),
      ),
  }
}
