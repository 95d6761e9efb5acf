import { useEffect } from 'react'

import { shownBranch, shownVersion } from '../../../playground/store/debug-store'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useWrongAnswers } from '../../controls/verdicts/use-client-verdict'

/** Searches the mistake behind the first violation of the shown branch, or else behind its first wrong answer. */
export function useFirstMistake(): void {
  const { cluster, debugStore } = useStores()
  const version = useFrameStore(debugStore, shownVersion)
  const violation = useFrameStore(debugStore, (state) => shownBranch(state).violations[0])
  const [wrong] = useWrongAnswers()
  const symptom = violation ?? wrong
  useEffect(() => {
    if (symptom === undefined) return
    const branch = shownBranch(cluster.state())
    // A fork has its parent's marks.
    if (branch.timeline.mistakes.some(({ symptomAt }) => symptomAt === symptom.event)) return
    import('../../../playground/debug/why/mark-mistake')
      .then(({ markMistake }) => markMistake(cluster, branch, symptom.event, symptom))
      // The story is true without the mark, and *Why* searches again.
      .catch(() => undefined)
  }, [cluster, version, symptom])
}
