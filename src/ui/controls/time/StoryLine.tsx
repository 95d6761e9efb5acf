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
import { ExtraLanes, useHasLanes } from './ExtraLanes'
import { StepSlider, partOf, type StoryAxis } from './StepSlider'
import { termAt, viewOfAxis } from './story-axis'
import styles from './StepSlider.module.css'

/** A term's number is written on its stretch if that is at least this many pixels long. */
const termRoom = 70

/** The story as a slider: a dot for each step, on a line in the colours of the terms. */
export function StoryLine({ hasLanes }: { readonly hasLanes: boolean }) {
  const { steps, current } = useStory()
  const { cluster } = useStores()
  const { run } = useRequest('notice')
  const move = useMove()
  const isLaneAdded = useHasLanes()
  function goTo(place: number): void {
    const step = steps[place]
    if (step !== undefined) run(() => cluster.goTo(step.event))
    else if (place < 0) run(() => cluster.goTo(0))
    else if (cluster.state().shown === cluster.state().live) run(() => backToPresent(cluster))
    else move('end')
  }
  return (
    <StepSlider
      label="Steps of the story"
      stepper={{ steps, current, goTo, move }}
      above={(axis, width) => hasLanes && isLaneAdded && <Lanes {...{ axis, steps, width }} />}
    >
      {(axis, width) => (
        <>
          <Terms axis={axis} steps={steps} width={width} />
          <Playhead axis={axis} />
        </>
      )}
    </StepSlider>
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
