import type { Request } from '../../../core/world/request'
import { runOutMs, runOutTimer } from '../../picture/stage/server/timer-run-out'

/** How long the picture rests, in milliseconds. */
export const restMs = {
  /** With a new sentence, before its first event. */
  sentence: 600,
  /** Under the banner of a rewind or a skip: at least, for each character, and at most. */
  banner: { least: 1400, perCharacter: 40, most: 3000 },
  /** Between two messages of a puzzle. */
  delivery: 160,
} as const

/** The time of one motion. It can be paused, and once it is hurried, no rest takes any time. */
export class MotionClock {
  /** Whether rests take no time, because the user prefers less motion. */
  readonly isInstant: boolean
  private isPaused = false
  /** The time outside of pauses up to `since`, the last change of `isPaused`. */
  private played = { ms: 0, since: performance.now() }
  private isHurried = false
  private wake = () => {}
  /** Animations of the picture that last longer than one event. */
  private animations: readonly Animation[] = []

  /** A motion that the user has asked to see takes its time, whatever they prefer otherwise. */
  constructor(isAskedFor = false) {
    this.isInstant = !isAskedFor && matchMedia('(prefers-reduced-motion: reduce)').matches
  }

  setPaused(isPaused: boolean): void {
    this.played = { ms: this.playedMs(), since: performance.now() }
    this.isPaused = isPaused
    for (const animation of this.animations)
      if (animation.playState !== 'finished') animation[isPaused ? 'pause' : 'play']()
    this.wake()
  }

  /** The time since the clock was made, without its pauses. */
  playedMs(): number {
    return this.played.ms + (this.isPaused ? 0 : performance.now() - this.played.since)
  }

  hurry(): void {
    this.isHurried = true
    for (const animation of this.animations) animation.cancel()
    this.animations = []
    this.wake()
  }

  /** Resolves when this much time has passed outside of pauses. One rest at a time. */
  async rest(ms: number): Promise<void> {
    const end = this.playedMs() + (this.isInstant ? 0 : ms)
    while (!this.isHurried && (this.playedMs() < end || this.isPaused)) {
      let timer: ReturnType<typeof setTimeout> | undefined
      await new Promise<void>((resolve) => {
        this.wake = resolve
        if (!this.isPaused) timer = setTimeout(resolve, end - this.playedMs())
      })
      clearTimeout(timer)
    }
  }

  /** Lets the election timer of a server run out in the picture. */
  async runOut(server: string): Promise<void> {
    if (this.isInstant || this.isHurried) return
    await runOutTimer(server, (ms, animations) => {
      this.animations = animations
      return this.rest(ms)
    })
  }
}

/** Waits before the `nth` event of a motion. The rests get shorter, so that a long step doesn't take too long. */
export async function restBefore(request: Request, nth: number, clock: MotionClock): Promise<void> {
  if (nth > 0) await clock.rest(request.type === 'step' ? 16 : Math.max(120, 500 - 20 * nth))
  if (request.type === 'timeout' && request.timer === 'election') await clock.runOut(request.server)
}

/** Waits before an event of a motion that has to end in `left.ms`. The events that are left share this time. */
export async function restWithin(
  request: Request,
  left: { readonly ms: number; readonly events: number },
  clock: MotionClock,
): Promise<void> {
  const isElection = request.type === 'timeout' && request.timer === 'election'
  if (isElection && left.ms > 2 * runOutMs) return clock.runOut(request.server)
  // The last share is for drawing the last event.
  await clock.rest(Math.min(restMs.sentence, left.ms / (left.events + 1)))
}

export function bannerMs(text: string): number {
  const { least, perCharacter, most } = restMs.banner
  return Math.min(most, Math.max(least, perCharacter * text.length))
}
