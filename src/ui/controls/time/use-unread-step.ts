import { useEffect, useEffectEvent, useState } from 'react'

import { storyOf } from '../../../playground/story/story'
import type { StoryStep } from '../../../playground/story/story-step'
import { lastPlot } from '../../../playground/story/timeline/plot-versions'
import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import { readingMs } from './shown-sentence'

/** If more steps than this wait to be read, the older ones are skipped, up to the outcome of a command. */
const maxWaiting = 3

interface UnreadStep {
  readonly sentence: string
  readonly stepsAgo: number
}

/** The steps from the latest act or violation on. Those two are told at once, whatever is still unread. */
export function recentSteps(timeline: Timeline): readonly StoryStep[] {
  const { episodes, known } = lastPlot(timeline.plot)
  const lastAct = Math.max(known.lastAct, ...episodes.map(({ act }) => act ?? 0))
  const start = Math.max(timeline.violations.at(-1)?.event ?? 0, lastAct)
  return storyOf(timeline).filter(({ event }) => event >= start)
}

/**
 * Running servers don't wait for a reader, so their steps take turns as the sentence. Returns the step whose turn it is,
 * or null if that is the latest and its sentence has not changed.
 */
export function useUnreadStep(steps: readonly StoryStep[], isRunning: boolean): UnreadStep | null {
  const end = steps.at(-1)?.event ?? 0
  const [readUpTo, setReadUpTo] = useState(end)
  const isNewRun = readUpTo > end
  if (isNewRun || (!isRunning && readUpTo < end)) setReadUpTo(end)
  // A step that is under way is told again with its outcome.
  const unread = steps.find(({ event, isUnderWay }) => event > readUpTo && !isUnderWay)
  // The step as it was when its turn began. With a new title, it has a new turn.
  const [held, setHeld] = useState(unread)
  if (held?.key !== unread?.key || held?.title !== unread?.title) setHeld(unread)
  const isOutdated = held?.sentence !== unread?.sentence
  const endTurn = useEffectEvent(() => {
    const outcome = steps.find(
      ({ kind, event }) => kind === 'outcome' && event > (unread?.event ?? 0),
    )
    const skipped = steps
      .slice(0, -maxWaiting)
      .findLast(({ event }) => event < (outcome?.event ?? Infinity))
    setHeld(undefined)
    // The latest step has another turn if its sentence has changed.
    if (isOutdated && unread?.event === end) return
    setReadUpTo(Math.max(unread?.event ?? 0, skipped?.event ?? 0))
  })
  useEffect(() => {
    if (held === undefined) return undefined
    const timer = setTimeout(endTurn, readingMs(held.sentence))
    return () => clearTimeout(timer)
  }, [held])
  if (!held || !unread || (unread.event === end && !isOutdated)) return null
  return { sentence: held.sentence, stepsAgo: steps.length - 1 - steps.indexOf(unread) }
}
