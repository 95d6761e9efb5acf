import type { DebugState } from '../../../playground/debug/debugger'
import { stepAt } from '../../../playground/story/story'
import type { StoryStep } from '../../../playground/story/story-step'
import { shownBranch } from '../../../playground/store/debug-store'
import { backToPresent, useMove } from '../../actions/playback/use-move'
import { useStoryInGrain } from '../../actions/playback/use-story'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { Playhead, StepSlider, TermLine, type StoryAxis } from './StepSlider'
import { placeBetween, termAt, termsOn } from './story-axis'

/** The story as a slider: a dot for each step, on a line in the colours of the terms. */
export function StoryLine() {
  const { steps, current } = useStoryInGrain()
  const { cluster } = useStores()
  const { run } = useRequest('notice')
  const move = useMove()
  function goTo(place: number): void {
    const step = steps[place]
    if (step !== undefined) run(() => cluster.goTo(step.event))
    else if (place < 0) run(() => cluster.goTo(0))
    else if (cluster.state().shown === cluster.state().live) run(() => backToPresent(cluster))
    else move('end')
  }
  return (
    <StepSlider label="Steps of the story" player={{ steps, current, goTo, move }}>
      {(axis, width) => (
        <>
          <Terms axis={axis} steps={steps} width={width} />
          <PastPlayhead axis={axis} steps={steps} />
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

function Terms({ axis, steps, width }: AxisProps) {
  const { debugStore } = useStores()
  const terms = useFrameStore(debugStore, (state) =>
    termsOn(axis, steps, shownBranch(state).timeline),
  )
  // Elections that fail again and again raise the term without a new step.
  const lastTerm = useFrameStore(debugStore, (state) => {
    const { timeline, length } = shownBranch(state)
    return axis.first + axis.count < steps.length ? 0 : termAt(timeline, length)
  })
  return <TermLine {...{ terms, lastTerm, width }} />
}

function PastPlayhead({ axis, steps }: Omit<AxisProps, 'width'>) {
  const place = useFrameStore(useStores().debugStore, (state) => placeBetweenSteps(state, steps))
  return place !== null && <Playhead axis={axis} place={place} />
}

function placeBetweenSteps(state: DebugState, story: readonly StoryStep[]): number | null {
  if (state.moment === null) return null
  const { event } = state.moment
  const { timeline } = shownBranch(state)
  return placeBetween(story, stepAt(story, event), event, timeline)
}
