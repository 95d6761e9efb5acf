import { RequestError } from '../../../core/lib/request-error'
import type { DebugState } from '../../../playground/debug/debugger'
import { demoOfRun, findDemo, type Demo } from '../../../playground/demos/demos'
import { recordDemo } from '../../../playground/demos/record-demo'
import { shownDemo } from '../../../playground/demos/shown-demo'
import { savedInEntry } from '../../../playground/store/address'
import { demoIn } from '../../../route'
import type { Stores } from '../../parts/stores'
import { showRun } from '../../playground/sharing/show-run'

/** Shows the demo of a link, at its first substep or where it was left. The user's own cluster waits meanwhile. */
export async function openDemo(link: string, stores: Stores): Promise<void> {
  const demo = findDemo(demoIn(link))
  if (demo === undefined)
    throw new RequestError('There is no demo of this name. “Demos” lists all of them.')
  const { run } = await recordDemo(demo, leftAt(demo, stores.cluster.state()))
  // A branch that is only watched is not stored, so it doesn't push out those of the user.
  await stores.cluster.byLesson(() => showRun({ type: 'opened', run, complaints: [] }, stores))
}

/** After a reload or the browser's Back, the history entry has the demo's moment, or the branch in which the user took over. */
function leftAt(demo: Demo, state: DebugState): number | null {
  const saved = savedInEntry().branch
  if (saved === null) return null
  if (demoOfRun(saved.id) === demo) return saved.event
  const fork = shownDemo({ ...state, shown: saved.id })
  return fork?.demo === demo ? fork.event : null
}
