import type { DebugState, Debugger } from '../../../playground/debug/debugger'
import type { Grain } from '../../../playground/store/selection-store'
import { changesFromOf, shownStoryOf, subjectOf } from '../../actions/playback/use-story'
import type { Step } from '../../picture/layout/stage-context'

/** The step of the story in a state of the debugger, for a held scene. `subjectGrain` is the size of the step that names the subject. */
export async function readStoryStep(
  cluster: Debugger,
  state: DebugState,
  grain: Grain,
  subjectGrain = grain,
): Promise<Step> {
  const from = changesFromOf(shownStoryOf(state, grain === 'substep'))
  // An old world may no longer be stored. Then nothing is marked.
  const before = from === 0 ? null : await cluster.worldAt(from - 1, state.shown).catch(() => null)
  return { from, before, ...subjectOf(state, subjectGrain) }
}
