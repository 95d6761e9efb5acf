import { use, useEffect, useState } from 'react'
import { flushSync } from 'react-dom'

import { IsPrintingContext } from '../../parts/printing-context'
import type { BranchHistory, WantedHistory } from '../scene/run-reader'
import { useScene } from '../scene/SceneProvider'

/** The judged history of the scene's branch; null until it is read. */
export function useHistory(extent: WantedHistory['extent']): BranchHistory | null {
  const { run, branch } = useScene((scene) => ({ run: scene.run, branch: scene.branch }))
  const [result, setResult] = useState<BranchHistory | null>(null)
  const isPrinting = use(IsPrintingContext)
  useEffect(() => {
    // A browser that prints waits for no later render.
    const drawAtOnce = (history: BranchHistory | null) => flushSync(() => setResult(history))
    return run?.followHistory({ extent, isPrinting }, isPrinting ? drawAtOnce : setResult)
  }, [run, extent, isPrinting])
  return result?.branch === branch ? result : null
}
