import { useState, type ReactNode } from 'react'

import { useTintOf } from '../../parts/picture-context'
import { useTimelineTerms } from '../../parts/TermColours'
import { useScaledSize } from '../../parts/use-size'
import styles from './StepSlider.module.css'
import type { Player } from './player'
import { sliderKeys } from './use-move-keys'
import { StepTooltip } from './StepTooltip'
import { useStepPointer } from './use-step-pointer'

interface StepSliderProps {
  readonly player: Player
  readonly label?: string
  /** Draws more on the same axis. */
  readonly children?: (axis: StoryAxis, width: number) => ReactNode
}

/** A dot for each step. A click or a drag goes to one. */
export function StepSlider({ player, label = 'Shown step', children }: StepSliderProps) {
  const { steps, current } = player
  const [track, size] = useScaledSize<HTMLDivElement>()
  const width = size?.width ?? 0
  const [first, setFirst] = useState(0)
  const [isHeld, setHeld] = useState(false)
  const wanted = axisOf(steps.length, current, width, first)
  // The dots stay where they are under a pointer that drags.
  const axis = isHeld ? { ...wanted, first: Math.min(first, steps.length - wanted.count) } : wanted
  if (axis.first !== first) setFirst(axis.first)
  const { props, hover } = useStepPointer((part) => placeAt(axis, part), player, setHeld)
  const left = (place: number) => `${partOf(axis, place) * 100}%`
  const nameOf = (place: number) =>
    place < 0 ? 'Start' : place < steps.length ? `Step ${place + 1}` : 'End'
  return (
    <div className={styles.line}>
      <div
        ref={track}
        className={styles.track}
        role="slider"
        tabIndex={0}
        aria-label={label}
        aria-valuemin={0}
        aria-valuemax={steps.length}
        aria-valuenow={current + 1}
        aria-valuetext={[nameOf(current), steps[current]?.title].filter(Boolean).join(': ')}
        data-earlier={axis.first > 0}
        data-later={axis.first + axis.count < steps.length}
        onKeyDown={sliderKeys(player.move)}
        {...props}
      >
        {children?.(axis, width)}
        {steps.slice(axis.first, axis.first + axis.count).map(({ key, kind, isMistake }, i) => (
          <i
            key={key ?? axis.first + i}
            className={styles.dot}
            data-kind={kind}
            data-mistake={isMistake}
            data-current={axis.first + i === current}
            style={{ left: left(axis.first + i) }}
          />
        ))}
        {hover !== null && (
          <StepTooltip part={partOf(axis, hover)} text={steps[hover]?.title ?? nameOf(hover)} />
        )}
      </div>
    </div>
  )
}

/**
 * The part of a story that the time bar draws. Steps are equally far apart, however much happened between them, so
 * heartbeats don't change it. A place is the index of a step, or a fraction between two. The run begins at place -1.
 */
export interface StoryAxis {
  /** The index of the first step that is drawn, and how many are. */
  readonly first: number
  readonly count: number
}

/** The least distance between two dots, in pixels. */
const dotDistance = 26

/** All steps if they have room. Otherwise a part around the current one, which stays as it was while it can. */
export function axisOf(steps: number, current: number, width: number, before: number): StoryAxis {
  const count = Math.min(steps, Math.max(3, Math.floor(width / dotDistance) - 1))
  const stays = current > before && current < before + count - 1
  const wanted = stays ? before : current - Math.floor(count / 2)
  return { first: Math.max(0, Math.min(wanted, steps - count)), count }
}

/** The position of a place, from 0 at the left end to 1 at the right. */
export function partOf({ first, count }: StoryAxis, place: number): number {
  return (place - first + 1) / (count + 1)
}

/** The place that is nearest to a position: a step, or one of the two ends. */
export function placeAt({ first, count }: StoryAxis, part: number): number {
  return first - 1 + Math.round(Math.min(1, Math.max(0, part)) * (count + 1))
}

/** A term's number is written on its stretch if that is at least this many pixels long. */
const termRoom = 70

interface TermLineProps {
  /** The highest term before the first dot, and at each dot. */
  readonly terms: readonly number[]
  /** The term at the right end, if it may be higher than at the last dot. */
  readonly lastTerm?: number
  readonly width: number
}

/** The line behind the dots of a slider, in the colours of the terms. */
export function TermLine({ terms, lastTerm = 0, width }: TermLineProps) {
  const tintOf = useTintOf()
  useTimelineTerms(terms)
  const labelOf = (term: number) =>
    term === terms.at(-1) && term < lastTerm ? `terms ${term}–${lastTerm}` : `term ${term}`
  const stretches = terms.flatMap((term, i) => {
    if (term === terms[i - 1]) return []
    const next = terms.findIndex((other, j) => j > i && other !== term)
    return { term, first: i, length: (next < 0 ? terms.length : next) - i }
  })
  return (
    <div className={styles.terms} aria-hidden="true">
      {stretches.map(({ term, first, length }) => (
        <div key={first} data-tint={tintOf(term)} style={{ flexGrow: length }}>
          {term > 0 && (length / terms.length) * width >= termRoom && <span>{labelOf(term)}</span>}
        </div>
      ))}
    </div>
  )
}

/** Marks a moment that is not on a step. */
export function Playhead({ axis, place }: { readonly axis: StoryAxis; readonly place: number }) {
  return <i className={styles.playhead} style={{ left: `${partOf(axis, place) * 100}%` }} />
}
