import { useEffect, useRef, useState } from 'react'

import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { problemText } from '../../parts/use-request'
import { openFateSampler, type FateSampler, type Sample, type Samples } from './fate-sampler'
import type { TrackedEntry } from './moments'

export interface Fate {
  /** Null until the first futures of the shown branch have run. */
  readonly samples: readonly Sample[] | null
  readonly isPreview: boolean
  readonly problem: string | null
  readonly openLoss: (event: number, seed: number) => Promise<void>
}

const throttleMs = 200

/** Keeps the samples up to date with the shown branch. The workers end with the component. */
export function useFate(tracked: TrackedEntry): Fate {
  const { cluster, debugStore } = useStores()
  const shown = useFrameStore(debugStore, (state) => state.shown)
  const current = useRef<FateSampler>(null)
  const [result, setResult] = useState<Samples | null>(null)
  const [problem, setProblem] = useState<string | null>(null)
  useEffect(() => {
    const sampler = (current.current = openFateSampler(cluster, tracked))
    const loop = { isBusy: false, isStale: false, isClosed: false }
    const preview = (first: Samples) =>
      setResult((old) => (old?.branch === first.branch ? old : first))
    async function refresh(): Promise<void> {
      loop.isStale = true
      if (loop.isBusy) return
      loop.isBusy = true
      while (loop.isStale && !loop.isClosed) {
        loop.isStale = false
        const next = await sampler.sample(preview).catch(problemText)
        if (loop.isClosed) return
        setProblem(typeof next === 'string' ? next : null)
        setResult(typeof next === 'string' ? null : next)
        await new Promise((resolve) => setTimeout(resolve, throttleMs))
      }
      loop.isBusy = false
    }
    const unsubscribe = cluster.watch(() => void refresh())
    return () => {
      loop.isClosed = true
      unsubscribe()
      sampler.close()
    }
  }, [cluster, tracked])
  return {
    samples: result?.branch === shown ? result.samples : null,
    isPreview: result?.isPreview === true,
    problem,
    openLoss: async (event, seed) => current.current?.openLoss(shown, event, seed),
  }
}
