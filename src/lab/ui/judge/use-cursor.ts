import { useEffect, useMemo, useState } from 'react'

import type { EventMove, Move } from '../../../playground/debug/debugger'
import { milestoneAfter, milestoneBefore } from '../../../playground/story/timeline/milestones'
import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import { lineOf, stepIndexAt, type TraceRun, type TraceStep } from '../../judge/trace-run/trace-run'
import { traceTimeline } from './trace-timeline'
import { saveTraceView, savedTraceView } from './trace-source'

/** A place in a trace. Moving it is all that a user can do to such a run. */
export interface Cursor {
  readonly run: TraceRun
  readonly timeline: Timeline
  readonly index: number
  readonly step: TraceStep
  /** The steps that the cursor covers: `step` alone, or all steps of its move. */
  readonly current: readonly TraceStep[]
  readonly scale: Scale
  readonly goTo: (event: number) => void
  /** A step is a milestone of a file, or a move of the workshop. */
  readonly move: (to: Move) => void
}

/** How the user counts places: by the lines of a file, or by the moves of the workshop, where a line is one of code. */
export interface Scale {
  readonly unit: 'line' | 'move'
  readonly last: number
  readonly numberOf: (event: number) => number
  readonly eventOf: (number: number) => number
}

export function lineScale({ lines }: TraceRun): Scale {
  return { unit: 'line', last: lines.length, numberOf: lineOf, eventOf: (line) => line }
}

/** Whether the servers' state comes from `state` lines, and is not inferred from their messages. */
export function isStated({ servers }: TraceStep): boolean {
  return [...servers.values()].some(({ state }) => state !== null)
}

/** Such as "Line 12". */
export function placeName({ unit, numberOf }: Scale, event: number): string {
  return `${unit === 'line' ? 'Line' : 'Move'} ${numberOf(event)}`
}

export interface CursorProps {
  readonly cursor: Cursor
}

/** Begins where this history entry was left, or else at the step `first`. */
export function useCursor(run: TraceRun, first: TraceStep): Cursor {
  const { steps } = run
  const timeline = useMemo(() => traceTimeline(run), [run])
  const [chosen, goTo] = useState(() => savedTraceView().event)
  const index = stepIndexAt(steps, chosen ?? first.event)
  const step = steps[index] ?? first

  // Browsers limit how often a page may write its history, and a drag moves in every frame.
  useEffect(() => {
    const { hash } = location
    const save = () => location.hash === hash && saveTraceView({ event: chosen })
    const timer = setTimeout(save, 200)
    addEventListener('click', save)
    addEventListener('beforeunload', save)
    return () => {
      clearTimeout(timer)
      removeEventListener('click', save)
      removeEventListener('beforeunload', save)
    }
  }, [chosen])
  return {
    run,
    timeline,
    index,
    step,
    current: [step],
    scale: lineScale(run),
    goTo,
    move(to) {
      const byMilestones =
        to === 'nextStep' ? 'nextMilestone' : to === 'previousStep' ? 'previousMilestone' : to
      goTo(targetOf(byMilestones, steps, timeline, index))
    },
  }
}

/** The lines of the proof count as milestones. */
export function targetOf(
  to: EventMove,
  steps: TraceRun['steps'],
  timeline: Timeline,
  index: number,
): number {
  const [start, end] = [timeline.first.event, timeline.last.event]
  const event = steps[index]?.event ?? start
  const marked = steps.filter(({ mark }) => mark !== null).map((step) => step.event)
  return {
    start,
    end,
    previous: steps[index - 1]?.event ?? start,
    next: steps[index + 1]?.event ?? end,
    previousMilestone: Math.max(
      milestoneBefore(timeline, event) ?? start,
      ...marked.filter((each) => each < event),
    ),
    nextMilestone: Math.min(
      milestoneAfter(timeline, event) ?? end,
      ...marked.filter((each) => each > event),
    ),
  }[to]
}
