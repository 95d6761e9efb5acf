import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import { stepIndexAt } from '../../judge/trace-run/trace-run'
import type { MoveDetail } from '../../workshop/reports'
import type { WorkshopVerdict } from '../../workshop/verdict'
import { targetOf, type Cursor, type Scale } from '../judge/use-cursor'

export type Failure = Extract<WorkshopVerdict, { result: 'failed' }> & {
  readonly timeline: Timeline
}

export interface MoveCursor extends Cursor {
  readonly failure: Failure
  /** The number of the move. */
  readonly number: number
  /** A long run lacks them for some moves. */
  readonly details: MoveDetail | undefined
}

/** A cursor that covers one move, and shows the servers after it. If `move` is null, it covers the move with the mistake. */
export function moveCursor(
  failure: Failure,
  move: number | null,
  onMove: (move: number) => void,
): MoveCursor | null {
  const { run, timeline } = failure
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
  const number = move ?? failure.moves
  const current = steps.filter((step) => step.move === number)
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
    failure,
    number,
    details: failure.details.find((each) => each.move === number),
    run,
    timeline,
    index,
    step: { ...main, servers: last.servers },
    current,
    scale,
    goTo,
    move(to) {
      const from = to.startsWith('next') ? index : firstIndex
      const byMoves = to === 'nextStep' ? 'next' : to === 'previousStep' ? 'previous' : to
      goTo(targetOf(byMoves, steps, timeline, from))
    },
  }
}
