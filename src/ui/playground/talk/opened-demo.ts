import type { Slide } from '../../../deck/deck'
import type { Debugger } from '../../../playground/debug/debugger'
import type { DemoDeck, SlideMarks } from '../../../playground/demos/demo-deck'
import type { Demo } from '../../../playground/demos/demos'
import type { ViewStore } from '../../../playground/store/selection-store'
import { eventAt } from '../../../playground/story/timeline/milestones'
import {
  demoStepIn,
  formatRoute,
  pageOfRun,
  watchesDemo,
  withDemoStep,
  type Page,
} from '../../../route'
import { frameMs } from '../../../runtime/cluster/task-queue'
import type { PositionStore } from '../../player/deck-player'
import type { Keyframe } from '../../player/keyframes'
import type { OpenedDeck } from '../../player/opened-deck'
import { stepInAddress } from '../../player/step-in-address'

/** A demo on a page's debugger. */
export interface OpenedDemo extends DemoDeck, OpenedDeck {
  readonly demo: Demo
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

/** How long the way to a slide is played, in real milliseconds: at a twentieth of real speed, within these bounds. */
const playedMs = { least: 600, most: 1800, perWorldMs: 20 }

/** If time has passed on the way to a slide, the motion shows that, so that timers are seen to run. */
export function filmOf(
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
