import { useState } from 'react'

import { describeStep } from '../../../core/explain/sentences'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { AnyMove } from '../../../playground/debug/debugger'
import { mainOf } from '../../../playground/debug/moves/stopping-places'
import { shownBranch } from '../../../playground/store/debug-store'
import { useShown } from '../../actions/playback/use-shown'
import { shownStoryOf, useStory } from '../../actions/playback/use-story'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import type { FramePlayer } from './use-frame'

interface RunCommands extends Pick<FramePlayer, 'step' | 'steps' | 'story' | 'move'> {
  goTo(event: number, unit?: 'event' | 'step'): void
  /** A page or a key that moves by single events expects their sentences. Null after any other move. */
  readonly ofEvent: string | null
}

/** What the page around a frame can ask of a run, whether or not it has slides. It counts events, as `window.raft` does. */
export function useRunCommands(): RunCommands {
  const { cluster, clusterStore, debugStore, viewStore } = useStores()
  const { event, last } = useShown(100)
  const { steps, current } = useStory()
  const { run } = useRequest('notice')
  const isBoard = useIsBoard()
  const [isByEvent, setByEvent] = useState(false)
  const ofEvent = useFrameStore(debugStore, ({ moment }) =>
    isByEvent ? eventSentence(moment?.recent ?? clusterStore.getState().lately) : null,
  )

  function move(to: AnyMove): void {
    const isOn = to === 'nextStep' || to === 'nextSubstep'
    const isBack = to === 'previousStep' || to === 'previousSubstep'
    const story = shownStoryOf(cluster.state(), to.endsWith('Substep'))
    if (isOn && !isBoard && story.current + 1 >= story.steps.length) return
    if (isBack && event <= (story.steps[0]?.event ?? Infinity)) return
    setByEvent(to === 'next' || to === 'previous')
    if (to.endsWith('Substep')) viewStore.setState({ grain: 'substep' })
    if (to.endsWith('Step')) viewStore.setState({ grain: 'step' })
    run(() => (isOn ? cluster.playNextStep(to) : cluster.move(to)))
  }
  return {
    step: event,
    steps: last,
    story: { storyStep: current + 1, storySteps: steps.length },
    ofEvent,
    move,
    goTo(to, unit = 'event') {
      setByEvent(unit === 'event')
      run(() => cluster.goTo(to))
    },
  }
}

/** A board has no recorded steps, so its servers run on for each next one. */
export function useIsBoard(): boolean {
  return useFrameStore(
    useStores().debugStore,
    (state) => shownBranch(state).beginning.type === 'board',
  )
}

function eventSentence(recent: readonly RecordedStep[]): string {
  const main = mainOf(recent)
  return main === undefined ? 'Before the first event.' : describeStep(main)
}
