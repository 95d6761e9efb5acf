import { useEffect, useLayoutEffect, useMemo, useState } from 'react'
import { createStore } from 'zustand/vanilla'

import type { World } from '../../../core/world/world'
import { scenesOf, type Recording } from '../../../course/figure-2/recording'
import recorded from '../../../course/figure-2/recordings.json?raw'
import { figure2Lines, verdictOf, type Figure2Line } from '../../../course/lesson/figure-2'
import { emptyClusterState } from '../../../playground/store/cluster-store'
import { navigate } from '../../../playground/store/navigate'
import { select, type ViewStore } from '../../../playground/store/selection-store'
import { firstPosition, formatRoute } from '../../../route'
import { StepSlider } from '../../controls/time/StepSlider'
import { usualSpec, type PictureSpec } from '../../parts/picture-context'
import { StoresContext, useStores, type Stores } from '../../parts/stores'
import { preloadPictures } from '../../picture/slide/SlidePicture'
import { SlidePage } from '../../playground/present/SlidePage'
import { heldScene } from '../../playground/scene/scene-source'
import { Sentence } from '../lesson/Sentence'
import { StepButtons } from '../lesson/StepButtons'
import { StepText } from '../lesson/StepText'
import { LessonPlayer, isMoving } from '../player/lesson-player'
import type { LessonRun } from '../player/lesson-run'
import type { PositionStore } from '../player/position'
import { playerOf, usePlayerState } from '../player/use-player'
import styles from './Figure2Run.module.css'

const recordings: Readonly<Record<string, Recording>> = JSON.parse(recorded)

/** The story of one changed line of Figure 2. It is a recording, so it leaves the page's servers alone. */
export function Figure2Run({ line: id }: { readonly line: string }) {
  useEffect(() => preloadPictures(), [])
  const line = figure2Lines.find((each) => each.id === id)
  const recording = line && recordings[id]
  if (line === undefined || recording === undefined)
    return (
      <SlidePage title="Run not found" view="none" text={<p>Figure 2 has no run “{id}”.</p>}>
        <a href={formatRoute({ page: 'figure2', line: line?.id ?? null })}>Back to Figure 2</a>
      </SlidePage>
    )
  return <Story line={line} recording={recording} />
}

interface StoryProps {
  readonly line: Figure2Line
  readonly recording: Recording
}

function Story({ line: { id, claim }, recording }: StoryProps) {
  const page = useStores()
  const [{ stores, player, run }] = useState(() => openStory(page, id, recording))
  useLayoutEffect(() => player.attach(stores.cluster, run), [stores, player, run])
  const { index, text, phase, still } = usePlayerState(player)
  useEffect(() => select(page.viewStore, null), [page, index])
  const spec = useMemo(
    () => specOf(recording, index, run.picture(index)?.before ?? null),
    [recording, run, index],
  )
  const leave = () => navigate(page.viewStore, { page: 'figure2', line: id })
  // Keys stop at the last step. Only the Finish button leaves the run.
  const next = () => player.next()
  const slidePlayer = playerOf(player, next)
  const hasLogs = recording.steps.some(({ frames }) =>
    frames.some(({ servers }) => Object.values(servers).some(({ log }) => log.length > 0)),
  )
  const words = (
    <>
      <p className={styles.note}>
        <b>Change:</b> {claim.change}
      </p>
      <StepText text={text} isBusy={phase !== 'ready'} onEnter={next}>
        <Sentence text={text} level={3} />
      </StepText>
      <p
        className={styles.note}
        data-verdict={claim.withLaterRules ?? claim.breaks}
        data-moving={isMoving({ phase })}
      >
        {index === recording.steps.length - 1 && <b>{verdictOf(claim)}</b>}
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
        view={text === '' ? 'none' : hasLogs ? 'both' : 'ring'}
        spec={spec}
        still={still}
        timeline={<StepSlider player={slidePlayer} />}
        keys={{ ...slidePlayer, isWatched: true }}
      >
        <StepButtons player={player} onNext={() => next() || leave()} lastLabel="Finish" />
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
  const spec: PictureSpec = {
    ...usualSpec,
    kind: 'writtenLesson',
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

/** The frames of a long step share this many seconds. */
const pace = 4

/** A lesson's player for a recording. Its run puts the frames into stores of their own, and asks no cluster. */
function openStory(page: Stores, line: string, recording: Recording) {
  const scenes = scenesOf(recording)
  const steps = recording.steps.map(({ text }, step) => {
    const [from, end] = [scenes[step - 1]?.at(-1), scenes[step]?.at(-1)]
    const shown = { text, world: end?.world ?? null, before: from?.world ?? null }
    return { ...shown, branch: line, event: step, keyframes: [], question: null }
  })
  const storesAt = (step: number): Stores => ({
    ...page,
    cluster: { ...page.cluster, worldNow: () => 0 },
    clusterStore: createStore(() => ({ ...emptyClusterState, ...scenes[step]?.at(-1) })),
  })
  const stores = storesAt(0)
  const run: LessonRun = {
    async show(step, pacer) {
      stores.clusterStore.setState({ ...scenes[step - 1]?.at(-1) })
      await pacer?.begin()
      for (const scene of scenes[step] ?? []) {
        if (pacer !== undefined) await pacer.before({ type: 'step' })
        stores.clusterStore.setState(scene)
      }
      return steps[step]?.text ?? ''
    },
    picture: (step) => steps[step] ?? null,
    close() {},
  }
  const position = positionIn(page.viewStore, line, steps.length)
  const player = new LessonPlayer({ steps, pace, goal: null }, position, async (step) => ({
    text: steps[step]?.text ?? '',
    scene: heldScene(storesAt(step)),
    cluster: page.cluster,
    events: step === 0 ? 0 : (scenes[step]?.length ?? 0),
    banner: null,
  }))
  return { stores, player, run }
}

/** The step in the page's address. It stands still once another page is open. */
function positionIn(view: ViewStore, line: string, count: number): PositionStore {
  let last = firstPosition
  return {
    getState() {
      const { route } = view.getState()
      if (route.page !== 'figure2Run' || route.line !== line) return last
      const step = typeof route.step === 'number' ? Math.min(route.step, count) : 1
      if (step !== last.step) last = { ...last, step }
      return last
    },
    setState: ({ step = last.step }) => navigate(view, { page: 'figure2Run', line, step }),
    subscribe: view.subscribe,
  }
}
