import { useEffect, useEffectEvent } from 'react'

import { countThrough } from '../../../playground/story/timeline/event-list'
import { atOf, eventAt } from '../../../playground/story/timeline/milestones'
import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import { at } from '../../../core/lib/persistent-list'
import { addNotice } from '../../../playground/store/cluster-store'
import { shownBranch } from '../../../playground/store/debug-store'
import { watchesDemo } from '../../../route'
import { problemText } from '../../parts/problem-text'
import { useStores } from '../../parts/stores'
import { useMedia } from '../../parts/use-media'
import type { Playback } from '../../actions/playback/playbacks'
import { lastEvent } from '../../actions/playback/use-shown'
import { useStoryInGrain } from '../../actions/playback/use-story'
import { readingMs } from './shown-sentence'

/** How often the screen changes at most with reduced motion, in milliseconds. */
const calmMs = 250

/** Plays the past at the chosen speed, until its end or until the user goes elsewhere. It rests at each step, for its sentence. */
export function useReplay({ isReplaying, perMille, stopReplay }: Playback): void {
  const { cluster, clusterStore, debugStore, viewStore } = useStores()
  const isCalm = useMedia('(prefers-reduced-motion: reduce)')
  const { steps } = useStoryInGrain()
  const stepAfter = useEffectEvent((event: number) => steps.find((step) => step.event > event))
  const speed = useEffectEvent(() => ({ perMille, restMs: isCalm ? calmMs : 0 }))
  const stop = useEffectEvent(stopReplay)
  useEffect(() => {
    if (!isReplaying) return
    let frame = 0
    let last = performance.now()
    let pace: Pace | null = null
    let isGoing = false
    const tick = (now: number) => {
      frame = requestAnimationFrame(tick)
      const { moment } = debugStore.getState()
      const { perMille: rate, restMs } = speed()
      if (isGoing) return
      const isMoved = pace !== null && moment?.event !== pace.event
      if (moment === null || moment.isEnd || isMoved) {
        stop()
        return
      }
      if (now - last < restMs) return
      const { timeline } = shownBranch(debugStore.getState())
      const before: Pace = pace ?? { event: moment.event, at: moment.world.at, shownMs: 0 }
      const paced = paceOn(before, timeline, now - last, rate)
      const step = stepAfter(moment.event)
      const isAtStep = step !== undefined && step.event <= paced.event
      const next = isAtStep
        ? { event: step.event, at: atOf(timeline, step.event), shownMs: 0 }
        : paced
      last = isAtStep ? now + readingMs(step.sentence) : now
      pace = next
      if (next.event === moment.event) return
      isGoing = true
      cluster
        .goTo(Math.min(next.event, lastEvent(debugStore.getState())))
        .catch((error: unknown) => {
          addNotice(clusterStore, problemText(error))
          stop()
        })
        .finally(() => {
          isGoing = false
          const isDemo = watchesDemo(viewStore.getState().route)
          // A demo ends with its last sentence, and not with the replies after it.
          if (isAtStep && isDemo && stepAfter(next.event) === undefined) stop()
        })
    }
    frame = requestAnimationFrame(tick)
    return () => cancelAnimationFrame(frame)
  }, [isReplaying, cluster, clusterStore, debugStore, viewStore])
}

/** The position of a replay: an event, and the world time, which also advances between events. */
export interface Pace {
  readonly event: number
  /** World time in microseconds. */
  readonly at: number
  /** How long the replay has shown this event of a stretch in which time was paused, in real milliseconds. */
  readonly shownMs: number
}

/** The number of consecutive events with the same time that count as a stretch in which time was paused. */
const minPausedEvents = 4
/** How long each event of such a stretch is shown, in milliseconds. */
const stepMs = 250
/** The most samples that are searched for a stretch in which time was paused. */
const mostSamples = 512

/**
 * Advances a replay by some real milliseconds. Where time was paused and the user moved event by event, the
 * replay does so too.
 */
export function paceOn(before: Pace, timeline: Timeline, realMs: number, perMille: number): Pace {
  const time = atOf(timeline, before.event)
  const inTie = eventAt(timeline, time) - before.event
  const wasPaused = before.shownMs > 0 ? inTie > 0 : inTie >= minPausedEvents
  if (wasPaused) {
    const shownMs = before.shownMs + realMs
    if (shownMs < stepMs) return { ...before, shownMs }
    // Not 0, because the rest of the stretch may be shorter than `minPausedEvents`.
    return { event: before.event + 1, at: time, shownMs: 1 }
  }
  const now = Math.max(before.at, time) + realMs * perMille
  const event = Math.max(before.event, eventAt(timeline, now))
  const pauseEvent = firstPausedEvent(timeline, before.event, event)
  if (pauseEvent === null) return { event, at: now, shownMs: 0 }
  return { event: pauseEvent, at: atOf(timeline, pauseEvent), shownMs: 0 }
}

/** The first event after `after` where time was paused, up to another event. Null if time ran all along. */
function firstPausedEvent({ samples }: Timeline, after: number, until: number): number | null {
  const first = countThrough(samples, after)
  for (let i = first; i < first + mostSamples; i++) {
    const sample = at(samples, i)
    if (sample === undefined || sample.event > until) return null
    const later = at(samples, i + minPausedEvents)
    if (later?.at === sample.at) return sample.event
  }
  return null
}
