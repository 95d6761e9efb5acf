import type { Recorded } from '../../core/world/replay'
import { defaultView, firstEventOf } from '../../runtime/recording/shared-run'
import type { Debugger } from './debugger'

/** Adds a scenario's recording to the branches, unless it is there already. Returns the id of its branch. */
export async function openRecording(cluster: Debugger, recording: Recorded): Promise<string> {
  const { header } = recording
  if (cluster.state().branches.some(({ id }) => id === header.run)) return header.run
  const view = { name: null, ...defaultView }
  const run = { ...recording, ...view, beside: null, moment: firstEventOf(header), hash: NaN }
  return (await cluster.open(run)).branch
}
