import { useEffect, useEffectEvent, useMemo, useState } from 'react'

import type { Move } from '../../debug/debugger'
import { milestoneAfter, milestoneBefore } from '../../debug/timeline/milestones'
import type { Timeline } from '../../debug/timeline/timeline-data'
import { stepIndexAt, type TraceRun, type TraceStep } from '../../debug/trace/trace-run'
import { traceTimeline } from '../../debug/trace/trace-timeline'
import { saveTraceView, savedTraceView } from './trace-source'

/** A place in a trace. Moving it is all that a user can do to such a run. */
export interface Cursor {
  readonly run: TraceRun
  readonly timeline: Timeline
  readonly index: number
  readonly step: TraceStep
  readonly goTo: (event: number) => void
  readonly move: (to: Move) => void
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
    goTo,
    move: (to) => goTo(targetOf(to, steps, timeline, index)),
  }
}

/** The lines of the proof count as milestones. */
function targetOf(to: Move, steps: TraceRun['steps'], timeline: Timeline, index: number): number {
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

/** The keys that move through a run. With single-key shortcuts off, they work only on the timeline. */
export function useCursorKeys({ move }: Cursor, hasKeys: boolean): void {
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const { key, target, shiftKey } = event
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return
    const isIn = (selector: string) =>
      target instanceof Element && target.closest(selector) !== null
    if (isIn('input, textarea, select, dialog, pre') || !(hasKeys || isIn('[role=slider]'))) return
    const moves: Readonly<Record<string, Move>> = {
      ArrowLeft: shiftKey ? 'previousMilestone' : 'previous',
      ArrowRight: shiftKey ? 'nextMilestone' : 'next',
      Home: 'start',
      End: 'end',
    }
    if (moves[key] !== undefined) move(moves[key])
    else if (key === 'g') document.getElementById('go-to-event')?.focus()
    else return
    event.preventDefault()
  })
  useEffect(() => {
    const listener = (event: KeyboardEvent) => onKey(event)
    document.addEventListener('keydown', listener)
    return () => document.removeEventListener('keydown', listener)
  }, [])
}
