import { useRef, useState, type PointerEvent } from 'react'

import type { DebugState } from '../../../playground/debug/debugger'
import { stepAt, storyOf } from '../../../playground/story/story'
import type { StoryStep } from '../../../playground/story/story-step'
import { shownBranch } from '../../../playground/store/debug-store'
import { backToPresent, useMove } from '../../actions/playback/use-move'
import { useStory } from '../../actions/playback/use-story'
import { tintOf } from '../../parts/server/server-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { useSize } from '../../parts/use-size'
import { ExtraLanes, useHasLanes } from './ExtraLanes'
import { axisOf, partOf, placeAt, termAt, viewOfAxis, type StoryAxis } from './story-axis'
import styles from './StoryLine.module.css'
import { sliderKeys } from './use-move-keys'

/** A term's number is written on its stretch if that is at least this many pixels long. */
const termRoom = 70

/** The story as a slider: a dot for each step, on a line in the colours of the terms. */
export function StoryLine({ hasLanes }: { readonly hasLanes: boolean }) {
  const { steps, current } = useStory()
  const [track, size] = useSize<HTMLDivElement>()
  const width = size?.width ?? 0
  const [first, setFirst] = useState(0)
  const [isHeld, setHeld] = useState(false)
  const wanted = axisOf(steps.length, current, width, first)
  // The dots stay where they are under a pointer that drags.
  const axis = isHeld ? { ...wanted, first: Math.min(first, steps.length - wanted.count) } : wanted
  if (axis.first !== first) setFirst(axis.first)
  const { props, hover } = usePointer(axis, steps, setHeld)
  const onKeyDown = sliderKeys(useMove())
  const isLaneAdded = useHasLanes()
  const left = (place: number) => `${partOf(axis, place) * 100}%`
  const title = steps[current]?.title ?? 'Start'
  return (
    <div className={styles.line}>
      {hasLanes && isLaneAdded && <Lanes axis={axis} steps={steps} width={width} />}
      <div
        ref={track}
        className={styles.track}
        role="slider"
        tabIndex={0}
        aria-label="Steps of the story"
        aria-valuemin={0}
        aria-valuemax={steps.length}
        aria-valuenow={current + 1}
        aria-valuetext={current < 0 ? title : `Step ${current + 1}: ${title}`}
        data-earlier={axis.first > 0}
        data-later={axis.first + axis.count < steps.length}
        onKeyDown={onKeyDown}
        {...props}
      >
        <Terms axis={axis} steps={steps} width={width} />
        {steps.slice(axis.first, axis.first + axis.count).map(({ key, kind }, i) => (
          <i
            key={key}
            className={styles.dot}
            data-kind={kind}
            data-current={axis.first + i === current}
            style={{ left: left(axis.first + i) }}
          />
        ))}
        <Playhead axis={axis} />
        {hover !== null && (
          <span
            className={styles.hover}
            style={{ left: left(hover), translate: `${partOf(axis, hover) * -100}%` }}
          >
            {steps[hover]?.title ?? (hover < 0 ? 'Start' : 'End')}
          </span>
        )}
      </div>
    </div>
  )
}

interface AxisProps {
  readonly axis: StoryAxis
  readonly steps: readonly StoryStep[]
  readonly width: number
}

/** The line. From each step on, it has the colour of the highest term at that step. */
function Terms({ axis, steps, width }: AxisProps) {
  const { debugStore } = useStores()
  const terms = useFrameStore(debugStore, (state) => {
    const { timeline } = shownBranch(state)
    const eventOf = (i: number) => steps[axis.first - 1 + i]?.event ?? timeline.first.event
    return Array.from({ length: axis.count + 1 }, (_, i) => termAt(timeline, eventOf(i)))
  })
  // Elections that fail again and again raise the term without a new step.
  const lastTerm = useFrameStore(debugStore, (state) => {
    const { timeline, length } = shownBranch(state)
    return axis.first + axis.count < steps.length ? 0 : termAt(timeline, length)
  })
  const labelOf = (term: number) =>
    term === terms.at(-1) && term < lastTerm ? `terms ${term}–${lastTerm}` : `term ${term}`
  const stretches = terms.flatMap((term, i) =>
    term === terms[i - 1] ? [] : [{ term, length: terms.lastIndexOf(term) - i + 1 }],
  )
  return (
    <div className={styles.terms} aria-hidden="true">
      {stretches.map(({ term, length }) => (
        <div key={term} data-tint={tintOf(term)} style={{ flexGrow: length }}>
          {term > 0 && (length / terms.length) * width >= termRoom && <span>{labelOf(term)}</span>}
        </div>
      ))}
    </div>
  )
}

/** Marks a past moment that is not on a step. */
function Playhead({ axis }: Pick<AxisProps, 'axis'>) {
  const place = useFrameStore(useStores().debugStore, placeBetweenSteps)
  if (place === null) return null
  return <i className={styles.playhead} style={{ left: `${partOf(axis, place) * 100}%` }} />
}

function placeBetweenSteps(state: DebugState): number | null {
  if (state.moment === null) return null
  const { event } = state.moment
  const { timeline } = shownBranch(state)
  const story = storyOf(timeline)
  const current = stepAt(story, event)
  if (story[current]?.event === event) return null
  const from = story[current]?.event ?? timeline.first.event
  const to = story[current + 1]?.event
  // The stretch after the last step grows with every heartbeat.
  if (to === undefined) return event === from ? current : current + 0.5
  return current + (event - from) / (to - from)
}

function Lanes({ axis, steps, width }: AxisProps) {
  const { debugStore } = useStores()
  const timeline = useFrameStore(debugStore, (state) => shownBranch(state).timeline, 500)
  return <ExtraLanes view={viewOfAxis(axis, steps, timeline)} width={width} left={0} />
}

/** Goes to the step under the pointer as long as its button is down, and names the step under a mouse. */
function usePointer(axis: StoryAxis, steps: readonly StoryStep[], onHold: (is: boolean) => void) {
  const { cluster } = useStores()
  const { run } = useRequest('notice')
  const move = useMove()
  const [hover, setHover] = useState<number | null>(null)
  const held = useRef<number | null>(null)

  function placeOf({ clientX, currentTarget }: PointerEvent): number {
    const { left, width } = currentTarget.getBoundingClientRect()
    return placeAt(axis, (clientX - left) / width)
  }

  function goTo(place: number): void {
    if (place === held.current) return
    held.current = place
    const step = steps[place]
    if (step !== undefined) run(() => cluster.goTo(step.event))
    else if (place < 0) run(() => cluster.goTo(0))
    else if (cluster.state().shown === cluster.state().live) run(() => backToPresent(cluster))
    else move('end')
  }

  function letGo(): void {
    held.current = null
    onHold(false)
  }

  const props = {
    onPointerDown(pointer: PointerEvent) {
      if (pointer.button !== 0) return
      pointer.currentTarget.setPointerCapture(pointer.pointerId)
      onHold(true)
      goTo(placeOf(pointer))
    },
    onPointerMove(pointer: PointerEvent) {
      if (pointer.pointerType === 'mouse') setHover(placeOf(pointer))
      if (held.current !== null) goTo(placeOf(pointer))
    },
    onPointerUp: letGo,
    onPointerCancel: letGo,
    onPointerLeave: () => setHover(null),
  }
  return { props, hover }
}
