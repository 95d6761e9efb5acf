import { shownBranch, type FoundViolation } from '../../playground/store/debug-store'
import { lastPlot } from '../../playground/story/timeline/plot-versions'
import { violationReason } from '../../playground/story/violation-words'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'

/** Tells a broken invariant in the story's words. */
export function BrokenSentence({ violation }: { readonly violation: FoundViolation }) {
  const reason = useFrameStore(useStores().debugStore, (state) =>
    violationReason(violation, lastPlot(shownBranch(state).timeline.plot).episodes),
  )
  return `${violation.invariant} was broken at event ${violation.event}: ${reason}`
}
