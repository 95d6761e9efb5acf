import { useContext, useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'

import {
  openElectionThread,
  type ElectionThread,
} from '../../../runtime/cluster/live/election-thread'
import { sampleElections, type Election, type Timing } from '../../../runtime/sim/timing/elections'
import { IsPrintingContext } from '../../parts/printing-context'
import { problemText } from '../../parts/problem-text'

/** The runs with the seeds from 1 on, as far as they have come. */
export interface Sample {
  readonly timing: Timing
  readonly elections: readonly Election[]
  readonly isComplete: boolean
  readonly problem: string | null
}

const maxRuns = 1000
/** Runs without a winner are long, so there are fewer of them. */
const maxBatches = 100

/**
 * Runs elections in batches, until there are enough. Until the first batch is back, the last sample stays. The worker
 * ends with the component.
 */
export function useElections(timing: Timing): Sample | null {
  const [sample, setSample] = useState<Sample | null>(null)
  const current = useRef<ElectionThread>(null)
  const isPrinting = useContext(IsPrintingContext)
  useEffect(() => (current.current = openElectionThread()).close, [])
  useEffect(() => {
    const thread = current.current
    if (thread === null) return
    const loop = { isStale: false }
    async function refine(worker: ElectionThread): Promise<void> {
      let elections: readonly Election[] = []
      for (let batches = 1, isComplete = false; !isComplete; batches++) {
        const firstSeed = elections.length + 1
        const batch = isPrinting
          ? sampleElections(timing, firstSeed)
          : await worker.sample(timing, firstSeed)
        if (loop.isStale) return
        elections = [...elections, ...batch].slice(0, maxRuns)
        isComplete = elections.length === maxRuns || batches === maxBatches
        setSample({ timing, elections, isComplete, problem: null })
      }
    }
    if (isPrinting) return queueMicrotask(() => flushSync(() => void refine(thread)))
    // A drag passes many values in a frame. Only the last one is worth a batch.
    const frame = requestAnimationFrame(() => {
      refine(thread).catch((error: unknown) => {
        if (loop.isStale) return
        setSample({ timing, elections: [], isComplete: true, problem: problemText(error) })
      })
    })
    return () => {
      loop.isStale = true
      cancelAnimationFrame(frame)
    }
  }, [timing, isPrinting])
  return sample
}
