import type { Slide } from '../../../deck/deck'
import type { Debugger, DebugState } from '../../../playground/debug/debugger'
import type { DemoDeck, SlideMarks } from '../../../playground/demos/demo-deck'
import { shownBranch } from '../../../playground/store/debug-store'
import type { ViewStore } from '../../../playground/store/selection-store'
import { eventAt } from '../../../playground/story/timeline/milestones'
import {
  demoStepIn,
  formatRoute,
  pageOfRun,
  watchesDemo,
  withDemoStep,
  type Page,
  type Position,
} from '../../../route'
import { frameMs } from '../../../runtime/cluster/task-queue'
import { projectOnDebugger } from '../../player/debugger-projector'
import { createDeckPlayer, type DeckPlayer, type PositionStore } from '../../player/deck-player'
import type { Keyframe } from '../../player/keyframes'
import { stepInAddress } from '../../player/step-in-address'

/** A demo on a page's debugger. */
export interface OpenedDemo extends DemoDeck {
  /** The branch of each recording. */
  readonly branches: readonly string[]
}

/** The demo of each page that has opened one. */
export const openedDemos = new WeakMap<Debugger, OpenedDemo>()

/** The step in the address of the demo that is watched. */
export function demoPosition(view: ViewStore, { deck }: OpenedDemo): PositionStore {
  const stepIn = (page: Page) => Math.min(demoStepIn(formatRoute(page)) ?? 1, deck.slides.length)
  return stepInAddress(
    view,
    (page) => (watchesDemo(page) ? stepIn(page) : null),
    (page, step) => pageOfRun(withDemoStep(formatRoute(page), step)),
  )
}

export function createDemoPlayer(
  cluster: Debugger,
  demo: OpenedDemo,
  position: Position,
): DeckPlayer {
  const { deck, branches } = demo
  const projector = {
    ...projectOnDebugger(cluster, deck, { opened: branches }),
    keyframesOf: async (slide: Slide) => filmOf(cluster, demo, slide),
  }
  const isShown = slideShown(demo, cluster.state())?.index === position.step - 1
  return createDeckPlayer({ deck, projector, position, isShown })
}

/**
 * A script may show any moment, and an act ends a motion. The player follows both.
 * Returns a function that unsubscribes.
 */
export function followDebugger(
  cluster: Debugger,
  demo: OpenedDemo,
  player: DeckPlayer,
): () => void {
  return cluster.watch((state) => {
    const { index, phase } = player.state()
    const shown = slideShown(demo, state)
    if (shown === null && phase !== 'ready') player.follow(index)
    if (shown !== null && phase === 'ready' && shown.index !== index) player.follow(shown.index)
  })
}

interface ShownSlide {
  /** The slide at the shown moment, or else the last one before it. */
  readonly index: number
  /** False between two slides. */
  readonly isExact: boolean
}

/** Null if the shown branch is not the demo's. */
export function slideShown({ deck, branches }: OpenedDemo, state: DebugState): ShownSlide | null {
  const run = branches.indexOf(state.shown)
  if (run < 0) return null
  const event = state.moment?.event ?? shownBranch(state).length
  const index = deck.slides.findLastIndex(({ point }) => point?.run === run && point.event <= event)
  return { index: Math.max(0, index), isExact: deck.slides[index]?.point?.event === event }
}

/** How long the way to a slide is played, in real milliseconds: at a twentieth of real speed, within these bounds. */
const playedMs = { least: 600, most: 1800, perWorldMs: 20 }

/** If time has passed on the way to a slide, the motion shows that, so that timers are seen to run. */
function filmOf(
  cluster: Debugger,
  { deck, marks, branches }: OpenedDemo,
  slide: Slide,
): readonly Keyframe[] {
  const { world, before }: Partial<SlideMarks> = marks[deck.slides.indexOf(slide)] ?? {}
  const run = slide.point?.run ?? 0
  const timeline = cluster.state().branches.find(({ id }) => id === branches[run])?.timeline
  if (world === undefined || before == null || timeline === undefined) return []
  const worldMs = (world.at - before.at) / 1000
  if (worldMs <= 1) return []
  const { least, most, perWorldMs } = playedMs
  const length = Math.ceil(Math.min(most, Math.max(least, worldMs * perWorldMs)) / frameMs)
  return Array.from({ length }, (_, nth) => {
    const at = Math.floor(before.at + (1000 * worldMs * nth) / length)
    return { run, event: Math.min(eventAt(timeline, at), world.count - 1), at, restMs: frameMs }
  })
}
