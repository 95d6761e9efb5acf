import type { WorldRecord } from '../../../core/world/record'
import { recordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import type { ClusterEvent, RecordedStep } from '../cluster'
import type { Batch } from '../recorder/recorder'
import { yieldToBrowser } from '../../adapters/yield-to-browser'
import { afterMs, frameMs } from '../task-queue'

/** The milliseconds of each frame that folding may use. */
const frameBudgetMs = 8
/** After this many milliseconds, messages to the page are handled first: a client may wait for them. */
const yieldAfterMs = 1
/** The number of records between two checks of the clock. */
const slice = 8

/**
 * Folds the recorder's batches within the time of each frame, and notifies subscribers at most once a frame; while
 * time is paused, at once. It asks for the next batch only when the last one is folded; the recorder may then send a
 * checkpoint to continue from.
 */
export function foldForPage(
  first: World,
  next: () => Promise<Batch>,
  tell: (event: ClusterEvent) => void,
): () => void {
  let world = first
  let isStopped = false
  let toldAt = -Infinity

  async function run(): Promise<void> {
    while (!isStopped) {
      const batch = await next()
      // Each fold makes all subscribers look at the world.
      const restMs = toldAt + frameMs - performance.now()
      if (world.perMille > 0 && restMs > 0) await pause(restMs)
      if (isStopped) return
      if (batch.type === 'checkpoint') {
        world = batch.world
        toldAt = performance.now()
        tell({ type: 'world', world, isNewRun: false })
      } else await foldInFrames(JSON.parse(batch.text))
      if (isStopped) return
      tell({ type: 'audit', audit: batch.audit })
    }
  }

  async function foldInFrames(records: readonly WorldRecord[]): Promise<void> {
    let done = 0
    while (done < records.length) {
      if (done > 0) await pause(frameMs - frameBudgetMs)
      const steps: RecordedStep[] = []
      for (let spentMs = 0; done < records.length && spentMs < frameBudgetMs;) {
        if (spentMs > 0) await yieldToBrowser()
        if (isStopped) return
        const from = performance.now()
        do {
          const stop = Math.min(records.length, done + slice)
          for (; done < stop; done++) {
            const record = records[done]
            if (record === undefined) continue
            const step = recordedStep(world, record)
            world = step.applied.world
            steps.push(step)
          }
        } while (done < records.length && performance.now() - from < yieldAfterMs)
        spentMs += performance.now() - from
      }
      toldAt = performance.now()
      tell({ type: 'records', steps, world })
    }
  }

  void run()
  return () => {
    isStopped = true
  }
}

/** Gives the browser time to draw. In a hidden page, where nothing is drawn, timers may fire once a minute. */
function pause(ms: number): Promise<unknown> {
  return document.hidden ? yieldToBrowser() : afterMs(ms)
}
