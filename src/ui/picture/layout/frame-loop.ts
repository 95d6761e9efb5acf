import type { RingModel, RingStore } from './ring-model'

/** Draws a part of the stage for a moment of world time. */
type Draw = (now: number, model: RingModel) => void

/**
 * Draws everything that moves on the stage, without React. An animation frame costs processor time even if nothing
 * changes in it, so the loop requests one only when a part is due. It sleeps while time is paused or the stage is out
 * of view, and wakes when the store changes.
 */
export interface FrameLoop {
  /** Calls `draw` now, and after a change at most every `intervalMs`, until the returned function is called. */
  add(draw: Draw, intervalMs: number): () => void
  start(stage: Element): () => void
}

interface Part {
  readonly draw: Draw
  readonly intervalMs: number
  /** What it shows. */
  now: number
  model: RingModel | null
}

export function createFrameLoop(ring: RingStore): FrameLoop {
  const worldNow = () => ring.getState().now()
  const parts = new Map<Part, number>()
  let isInView = false
  let timer: ReturnType<typeof setTimeout> | undefined
  let frame = 0

  function drawPart(part: Part, now: number, realMs: number): void {
    const model = ring.getState()
    Object.assign(part, { now, model })
    // Multiples of the interval, so that parts share their frames.
    parts.set(part, (Math.floor(realMs / part.intervalMs) + 1) * part.intervalMs)
    part.draw(now, model)
  }

  /** The parts that are out of date or soon will be, with the real time at which each is due. */
  function pending(now: number): readonly (readonly [Part, number])[] {
    const model = ring.getState()
    const isRunning = model.perMille > 0
    return [...parts].filter(([part]) => isRunning || part.now !== now || part.model !== model)
  }

  function drawDue(): void {
    frame = 0
    const [now, realMs] = [worldNow(), performance.now()]
    for (const [part, dueMs] of pending(now))
      if (dueMs <= realMs + 1) drawPart(part, now, realMs + 1)
    schedule()
  }

  function schedule(): void {
    clearTimeout(timer)
    if (!isInView || frame !== 0) return
    const dueMs = Math.min(...pending(worldNow()).map(([, due]) => due))
    if (dueMs === Infinity) return
    const request = () => (frame = requestAnimationFrame(drawDue))
    const waitMs = dueMs - performance.now()
    if (waitMs > 0) timer = setTimeout(request, waitMs)
    else request()
  }

  return {
    add(draw, intervalMs) {
      const part: Part = { draw, intervalMs, now: 0, model: null }
      drawPart(part, worldNow(), performance.now())
      schedule()
      return () => parts.delete(part)
    },
    start(stage) {
      const observer = new IntersectionObserver((changes) => {
        isInView = changes.at(-1)?.isIntersecting ?? false
        schedule()
      })
      observer.observe(stage)
      const unsubscribe = ring.subscribe(schedule)
      return () => {
        observer.disconnect()
        unsubscribe()
        isInView = false
        schedule()
      }
    },
  }
}
