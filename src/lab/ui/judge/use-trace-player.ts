import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'

import type { TraceRun } from '../../judge/trace-run/trace-run'
import { describeStep } from '../../judge/trace-run/trace-words'
import type { Move } from '../../../playground/debug/debugger'
import type { StoryStep } from '../../../playground/story/story-step'
import { milestoneAfter } from '../../../playground/story/timeline/milestones'
import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import type { EventPlayer, Player } from '../../../ui/controls/time/player'
import { placeName, type Cursor, type Scale } from './use-cursor'

/** A step, from its first event to `last`. */
interface Dot extends Pick<StoryStep, 'event' | 'title'>, Partial<Pick<StoryStep, 'kind'>> {
  readonly last: number
}

export interface TracePlayer extends Player, EventPlayer {
  readonly steps: readonly Dot[]
  readonly isPlaying: boolean
  readonly toggleMotion: () => void
}

/** Moves a cursor by steps and by events. */
export function useTracePlayer(cursor: Cursor): TracePlayer {
  const { run, timeline, step, current: covered, scale, goTo, move } = cursor
  const { unit } = scale
  const steps = useMemo(() => dotsOf(run, timeline, unit), [run, timeline, unit])
  function whyNot(to: Move): string | null {
    const isForward = to.startsWith('next') || to === 'end'
    const end = run.steps.at(isForward ? -1 : 0)
    const way = isForward ? 'later' : 'earlier'
    return covered.some((each) => each === end) ? `There is no ${way} ${unit}.` : null
  }
  const endOf = (place: number) => (place < 0 ? timeline.first : timeline.last)
  return {
    steps,
    current: steps.findLastIndex(({ event }) => event <= step.event),
    goTo: (place) => goTo((steps[place] ?? endOf(place)).event),
    ...usePlay(cursor, whyNot('next') !== null),
    move,
    whyNot,
    timeline,
    servers: run.servers,
    event: step.event,
    earliest: timeline.first.event,
    last: timeline.last.event,
    numberOf: scale.numberOf,
    description: placeName(scale, step.event),
    goToEvent: goTo,
  }
}

/** A trace has no times, so Play shows each line or move for this long. */
const playMs = 1000

/** Plays to the end, or until the user goes elsewhere. At the end it begins again. */
function usePlay(
  { step: { event }, move }: Cursor,
  isAtEnd: boolean,
): Pick<TracePlayer, 'isPlaying' | 'toggleMotion'> {
  const [isPlaying, setPlaying] = useState(false)
  const isOwnMove = useRef(false)
  function moveOn(to: Move): void {
    isOwnMove.current = true
    move(to)
  }
  const onMoved = useEffectEvent(() => {
    if (isAtEnd || !isOwnMove.current) setPlaying(false)
    isOwnMove.current = false
  })
  useEffect(() => onMoved(), [event])
  const advance = useEffectEvent(() => (isAtEnd ? setPlaying(false) : moveOn('next')))
  useEffect(() => {
    const timer = isPlaying ? setInterval(() => advance(), playMs) : undefined
    return () => clearInterval(timer)
  }, [isPlaying])
  function toggleMotion(): void {
    if (isAtEnd && !isPlaying) moveOn('start')
    setPlaying(!isPlaying)
  }
  return { isPlaying, toggleMotion }
}

/** The steps of a file are its milestones and the lines of its proof. Those of the workshop are its moves. */
function dotsOf({ steps, moves }: TraceRun, timeline: Timeline, unit: Scale['unit']): Dot[] {
  const marked = steps.filter(({ mark }) => mark !== null)
  function dotOf(first: number, last: number, title: string): Dot {
    const isWrong = marked.some(
      ({ event, mark }) => mark === 'forbidden' && event >= first && event <= last,
    )
    return { event: first, last, title, ...(isWrong && { kind: 'violation' }) }
  }
  if (unit === 'move')
    return moves.slice(1).map(({ first, last, text }) => dotOf(first, last, text))
  const events = new Set(marked.map(({ event }) => event))
  let milestone = milestoneAfter(timeline, timeline.first.event)
  while (milestone !== null) {
    events.add(milestone)
    milestone = milestoneAfter(timeline, milestone)
  }
  return steps
    .filter(({ event }) => events.has(event))
    .map((step) => dotOf(step.event, step.event, describeStep(step)))
}
