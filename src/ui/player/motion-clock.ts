import { runOutTimer } from '../picture/stage/server/timer-run-out'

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
