import { useEffect, useMemo, useState } from 'react'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'

import type { World } from '../../../core/world/world'
import { scenesOf, type Recording } from '../../../course/figure-2/recording'
import recorded from '../../../course/figure-2/recordings.json?raw'
import { figure2Lines, verdictOf, type Figure2Line } from '../../../course/lesson/figure-2'
import type { Cue, DeckPoint, Slide } from '../../../deck/deck'
import { navigate } from '../../../playground/store/navigate'
import { select, type ViewStore } from '../../../playground/store/selection-store'
import { formatRoute, type Page } from '../../../route'
import { StepSlider } from '../../controls/time/StepSlider'
import { usualSpec, type PictureSpec } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { sceneOf, type Scene } from '../../picture/scene/scene'
import { preloadPictures } from '../../picture/slide/SlidePicture'
import { createDeckPlayer, isMoving, type PositionStore } from '../../player/deck-player'
import { byPace } from '../../player/keyframes'
import type { Projector } from '../../player/show-slide'
import { stepInAddress } from '../../player/step-in-address'
import { keysOf, usePlayerState, useStarted } from '../../player/use-player'
import { SlidePage } from '../../playground/present/SlidePage'
import { Sentence } from '../lesson/Sentence'
import { StepButtons } from '../lesson/StepButtons'
import { StepText } from '../lesson/StepText'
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
  const { viewStore } = useStores()
  const [{ player, position, shown }] = useState(() => openStory(viewStore, id, recording))
  useStarted(player, position)
  const { index, text, phase, before } = usePlayerState(player)
  const scene = useStore(shown)
  useEffect(() => select(viewStore, null), [viewStore, index])
  const spec = useMemo(() => specOf(recording, index, before), [recording, index, before])
  const leave = () => navigate(viewStore, { page: 'figure2', line: id })
  // Keys stop at the last step. Only the Finish button leaves the run.
  const next = () => player.next()
  const slidePlayer = keysOf(player, next)
  const hasLogs = recording.steps.some(({ changes }) =>
    changes.some(({ servers }) => Object.values(servers).some(({ log }) => log.length > 0)),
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
      still={scene}
      timeline={<StepSlider player={slidePlayer} />}
      keys={{ ...slidePlayer, isWatched: true }}
    >
      <StepButtons player={player} onNext={() => next() || leave()} lastLabel="Finish" />
    </SlidePage>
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

/** The changes of a long step share this many seconds. */
const pace = 4

/** The story is a run of another Raft, so its deck has no recording that the core could replay. Its points count its scenes. */
function openStory(view: ViewStore, line: string, recording: Recording) {
  const byStep = scenesOf(recording)
  const scenes = new Map(
    byStep.flat().map((each) => [each.world.count, { ...sceneOf(each.world, []), ...each }]),
  )
  const slides = recording.steps.map(({ text }, step): Slide => {
    const own = (byStep[step] ?? []).map(({ world }) => ({ run: 0, event: world.count }))
    const cues = own.map(({ run, event }): Cue => ({ type: 'step', run, event: event - 1 }))
    const moved = step === 0 ? [] : cues
    return {
      point: own.at(-1) ?? null,
      sentence: text,
      question: null,
      before: moved[0] ?? null,
      banner: null,
      cues: moved,
    }
  })
  const shown = createStore<Scene | null>(() => null)
  function sceneAt({ event }: DeckPoint): Scene & { readonly world: World } {
    const scene = scenes.get(event)
    if (scene === undefined) throw new Error(`The story has no event ${event}.`)
    return scene
  }
  const projector: Projector = {
    show: async (point) => shown.setState(sceneAt(point), true),
    worldAt: async (point) => sceneAt(point).world,
    keyframesOf: async ({ cues }) =>
      byPace(
        cues.filter((cue) => cue.type !== 'recorded'),
        pace,
      ),
  }
  const deck = { recordings: [], slides, goal: null, pace, problem: null }
  const position = positionIn(view, line, slides.length)
  return {
    player: createDeckPlayer({ deck, projector, position: position.getState() }),
    position,
    shown,
  }
}

function positionIn(view: ViewStore, line: string, count: number): PositionStore {
  function stepOf(page: Page): number | null {
    if (page.page !== 'figure2Run' || page.line !== line) return null
    return typeof page.step === 'number' ? Math.min(page.step, count) : 1
  }
  return stepInAddress(view, stepOf, (_, step) => ({ page: 'figure2Run', line, step }))
}
