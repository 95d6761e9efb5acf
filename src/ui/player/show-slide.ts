import type { World } from '../../core/world/world'
import type { Deck, DeckPoint, Slide } from '../../deck/deck'
import { bannerMs, type Keyframe, type TimedPoint } from './keyframes'
import type { MotionClock } from './motion-clock'

/** Puts the points of a deck on the screen. */
export interface Projector {
  show(point: TimedPoint, signal?: AbortSignal): Promise<void>
  worldAt(point: DeckPoint): Promise<World>
  /** The motion that leads to a slide. */
  keyframesOf(slide: Slide): Promise<readonly Keyframe[]>
  /** Called once the picture of a slide is shown. The slide is ready when this resolves. */
  onShown?(index: number, signal: AbortSignal): Promise<void>
}

/** The way to one slide. */
export interface Way {
  readonly deck: Deck
  readonly index: number
  readonly projector: Projector
  /** Null for a cut, which shows no motion. */
  readonly clock: MotionClock | null
  /** Aborts when the reader wants another slide. */
  readonly signal: AbortSignal
  /** Called when the motion begins, with the worlds that it leads from and to. */
  readonly onMotion: (before: World | null, after: World) => void
  /** Called when the slide's picture is on the screen. A puzzle then still repeats its moves. */
  readonly onPicture: () => void
}

/** Shows a slide, and resolves with the world that its changes are marked against. */
export async function showSlide(way: Way): Promise<World | null> {
  const { deck, index, projector, clock, signal } = way
  const slide = deck.slides[index]
  if (slide?.point == null) return null
  const before = slide.before && (await projector.worldAt(slide.before))
  if (clock !== null && !clock.isInstant) {
    const [after, keyframes] = [
      await projector.worldAt(slide.point),
      await projector.keyframesOf(slide),
    ]
    await cover(way, slide, clock)
    const [first = slide.point] = keyframes
    await show(way, first)
    way.onMotion(before, after)
    await play(way, keyframes, clock)
  }
  await show(way, slide.point)
  way.onPicture()
  await projector.onShown?.(index, signal)
  return before
}

function show({ projector, signal }: Way, point: TimedPoint): Promise<void> {
  signal.throwIfAborted()
  return projector.show(point, signal)
}

/** The banner stands over the slide before, also in a replay. */
async function cover(way: Way, { banner }: Slide, clock: MotionClock): Promise<void> {
  const earlier = way.deck.slides[way.index - 1]?.point
  if (banner === null || earlier == null) return
  await show(way, earlier)
  await clock.rest(bannerMs(banner))
}

/** A keyframe that stays no longer than this is one of a film. It is left out if the page is late, so that the film keeps its length. */
const filmMs = 50

async function play(way: Way, keyframes: readonly Keyframe[], clock: MotionClock): Promise<void> {
  let dueMs = clock.playedMs()
  for (const keyframe of keyframes) {
    const { restMs, runsOut } = keyframe
    const isFilm = restMs <= filmMs && runsOut === undefined
    dueMs = (isFilm ? dueMs : clock.playedMs()) + restMs
    if (isFilm && dueMs < clock.playedMs()) continue
    await show(way, keyframe)
    await clock.rest(dueMs - clock.playedMs())
    if (runsOut === undefined) continue
    await clock.runOut(runsOut)
    dueMs = clock.playedMs()
  }
}
