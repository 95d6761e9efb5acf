import type { Cluster } from '../../../runtime/cluster/cluster'
import type { ClusterStore } from '../../../playground/store/cluster-store'
import type { World } from '../../../core/world/world'

/** Draws a part of the stage for a moment of world time. */
type Draw = (now: number, world: World) => void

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
  world: World | null
}

export function createFrameLoop(
  cluster: Pick<Cluster, 'worldNow'>,
  clusterStore: ClusterStore,
): FrameLoop {
  const parts = new Map<Part, number>()
  let isInView = false
  let timer: ReturnType<typeof setTimeout> | undefined
  let frame = 0

  function drawPart(part: Part, now: number, realMs: number): void {
    const { world } = clusterStore.getState()
    Object.assign(part, { now, world })
    // Multiples of the interval, so that parts share their frames.
    parts.set(part, (Math.floor(realMs / part.intervalMs) + 1) * part.intervalMs)
    if (world !== null) part.draw(now, world)
  }

  /** The parts that are out of date or soon will be, with the real time at which each is due. */
  function pending(now: number): readonly (readonly [Part, number])[] {
    const { world, present } = clusterStore.getState()
    const isRunning = world !== null && world.perMille > 0 && present === null
    return [...parts].filter(([part]) => isRunning || part.now !== now || part.world !== world)
  }

  function drawDue(): void {
    frame = 0
    const [now, realMs] = [cluster.worldNow(), performance.now()]
    for (const [part, dueMs] of pending(now))
      if (dueMs <= realMs + 1) drawPart(part, now, realMs + 1)
    schedule()
  }

  function schedule(): void {
    clearTimeout(timer)
    if (!isInView || frame !== 0) return
    const dueMs = Math.min(...pending(cluster.worldNow()).map(([, due]) => due))
    if (dueMs === Infinity) return
    const request = () => (frame = requestAnimationFrame(drawDue))
    const waitMs = dueMs - performance.now()
    if (waitMs > 0) timer = setTimeout(request, waitMs)
    else request()
  }

  return {
    add(draw, intervalMs) {
      const part: Part = { draw, intervalMs, now: 0, world: null }
      drawPart(part, cluster.worldNow(), performance.now())
      schedule()
      return () => parts.delete(part)
    },
    start(stage) {
      const observer = new IntersectionObserver((changes) => {
        isInView = changes.at(-1)?.isIntersecting ?? false
        schedule()
      })
      observer.observe(stage)
      const unsubscribe = clusterStore.subscribe(schedule)
      return () => {
        observer.disconnect()
        unsubscribe()
        isInView = false
        schedule()
      }
    },
  }
}
