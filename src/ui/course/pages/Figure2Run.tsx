import { useEffect, useMemo, useState } from 'react'
import { createStore } from 'zustand/vanilla'

import type { World } from '../../../core/world/world'
import { scenesOf, type Recording, type Scene } from '../../../course/figure-2/recording'
import recorded from '../../../course/figure-2/recordings.json?raw'
import { figure2Lines, verdictOf, type Figure2Line } from '../../../course/lesson/figure-2'
import { emptyClusterState, type ClusterState } from '../../../playground/store/cluster-store'
import { navigate } from '../../../playground/store/navigate'
import { select } from '../../../playground/store/selection-store'
import { formatRoute, type StepLabel } from '../../../route'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { Icon } from '../../parts/Icon'
import { usualSpec, type PictureSpec } from '../../parts/picture-context'
import { StoresContext, openStores, useStores, type Stores } from '../../parts/stores'
import { preloadPictures } from '../../picture/slide/SlidePicture'
import { SlidePage } from '../../playground/present/SlidePage'
import { Sentence } from '../lesson/Sentence'
import { MotionClock, motionLabels, restMs } from '../player/pace'
import { StepText } from '../lesson/use-lesson-slide'
import styles from './Figure2Run.module.css'

const recordings: Readonly<Record<string, Recording>> = JSON.parse(recorded)

interface Figure2RunProps {
  readonly line: string
  readonly step: StepLabel | null
}

/** The story of one changed line of Figure 2. It is a recording, so it leaves the page's servers alone. */
export function Figure2Run({ line: id, step }: Figure2RunProps) {
  useEffect(() => preloadPictures(), [])
  const line = figure2Lines.find((each) => each.id === id)
  const recording = line && recordings[id]
  if (line === undefined || recording === undefined)
    return (
      <SlidePage title="Run not found" view="none" text={<p>Figure 2 has no run “{id}”.</p>}>
        <a href={formatRoute({ page: 'figure2', line: line?.id ?? null })}>Back to Figure 2</a>
      </SlidePage>
    )
  const index = Math.min(Number(step ?? 1), recording.steps.length) - 1
  return <Story line={line} recording={recording} index={index} />
}

interface StoryProps {
  readonly line: Figure2Line
  readonly recording: Recording
  readonly index: number
}

function Story({ line: { id, claim }, recording, index }: StoryProps) {
  const { viewStore } = useStores()
  const scenes = useMemo(() => scenesOf(recording), [recording])
  const { stores, isMoving, action, toggleMotion } = useMotion(scenes, index)
  const spec = useMemo(
    () => specOf(recording, index, scenes[index - 1]?.at(-1)?.world ?? null),
    [recording, scenes, index],
  )
  const text = recording.steps[index]?.text ?? ''
  const isLast = index === scenes.length - 1
  const leave = () => navigate(viewStore, { page: 'figure2', line: id })
  const goTo = (to: number) => navigate(viewStore, { page: 'figure2Run', line: id, step: to + 1 })
  const previous = () => goTo(Math.max(0, index - 1))
  const next = () => (isLast ? leave() : goTo(index + 1))
  const hasLogs = recording.steps.some(({ frames }) =>
    frames.some(({ servers }) => Object.values(servers).some(({ log }) => log.length > 0)),
  )
  const words = (
    <>
      <p className={styles.note}>
        <b>Change:</b> {claim.change}
      </p>
      <StepText text={text} isBusy={isMoving} onEnter={next}>
        <Sentence text={text} level={3} />
      </StepText>
      <p
        className={styles.note}
        data-verdict={claim.withLaterRules ?? claim.breaks}
        data-moving={isMoving}
      >
        {isLast && <b>{verdictOf(claim)}</b>}
      </p>
    </>
  )
  return (
    <StoresContext value={stores}>
      <SlidePage
        title="What breaks?"
        tools={() => (
          <button type="button" onClick={leave}>
            Back to Figure 2
          </button>
        )}
        text={words}
        view={hasLogs ? 'both' : 'ring'}
        spec={spec}
        progress={(index + 1) / scenes.length}
        keys={{ next, previous, toggleMotion, isWatched: true }}
      >
        <button type="button" className="btn" disabled={index === 0} onClick={previous}>
          Back
        </button>
        <button type="button" className="btn ink" data-next onClick={next}>
          {isLast ? 'Finish' : 'Next'}
        </button>
        <button
          type="button"
          className="btn"
          aria-label={motionLabels[action]}
          title={`${motionLabels[action]} (K)`}
          disabled={index === 0}
          onClick={toggleMotion}
        >
          <Icon name={action} />
        </button>
        <span>{`${index + 1} of ${scenes.length}`}</span>
      </SlidePage>
    </StoresContext>
  )
}

/** A recording has no timers, and the page's checkers have not seen it. */
function specOf(
  { parts, wrongClients, steps }: Recording,
  index: number,
  before: World | null,
): PictureSpec {
  const usual = [...usualSpec.parts].filter((part) => part !== 'timers' && part !== 'verdict')
  const spec = {
    ...usualSpec,
    parts: new Set([...usual, ...parts]),
    before,
    hasWrites: true,
    wrongClients,
  }
  const look = steps[index]?.look
  if (look === undefined) return spec
  // As for an open question, the card must not say what a correct server would do.
  return { ...spec, parts: new Set([...spec.parts, 'fields']), look, isAsking: true }
}

/** The frames of a long step share this time. */
const longestMotionMs = 4000

interface Motion {
  /** Their world is the current frame. */
  readonly stores: Stores
  readonly isMoving: boolean
  /** What `toggleMotion` does now. */
  readonly action: keyof typeof motionLabels
  readonly toggleMotion: () => void
}

/** Plays the frames of a step that is reached from the step before. Any other step is shown at its end. */
function useMotion(scenes: readonly (readonly Scene[])[], index: number): Motion {
  const { viewStore } = useStores()
  const [stores] = useState((): Stores => ({
    ...openStores(openSimulatedCluster(emptyHeader), {}),
    clusterStore: createStore<ClusterState>(() => ({
      ...emptyClusterState,
      ...scenes[index]?.at(-1),
    })),
    viewStore,
  }))
  const [shown, setShown] = useState<{ index: number; clock: MotionClock | null }>({
    index,
    clock: null,
  })
  const [paused, setPaused] = useState<MotionClock | null>(null)
  if (shown.index !== index)
    setShown({ index, clock: index === shown.index + 1 ? new MotionClock() : null })
  useEffect(() => {
    const frames = scenes[shown.index] ?? []
    const show = (scene: Scene | undefined) => scene && stores.clusterStore.setState(scene)
    select(stores.viewStore, null)
    if (shown.clock === null) return show(frames.at(-1))
    let isStale = false
    async function playFrames(clock: MotionClock): Promise<void> {
      show(scenes[shown.index - 1]?.at(-1))
      for (const scene of frames) {
        await clock.rest(Math.min(restMs.sentence, longestMotionMs / frames.length))
        if (isStale) return
        show(scene)
      }
      setShown({ ...shown, clock: null })
    }
    void playFrames(shown.clock)
    return () => {
      isStale = true
    }
  }, [stores, scenes, shown])
  const { clock } = shown
  const action = clock === null ? 'replay' : clock === paused ? 'play' : 'pause'
  function toggleMotion(): void {
    if (clock === null) return setShown({ index, clock: new MotionClock(true) })
    clock.setPaused(action === 'pause')
    setPaused(action === 'pause' ? clock : null)
  }
  return { stores, isMoving: clock !== null, action, toggleMotion }
}
