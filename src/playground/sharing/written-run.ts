import { RequestError } from '../../core/lib/request-error'
import { scenarioOf, type WrittenScenario } from '../../runtime/scenario/from-run/run-from'
import type { Recorded } from '../../core/world/replay'
import type { Debugger } from '../debug/debugger'

/** Writes the branch that is shown as a scenario, up to the moment that is shown. */
export async function writtenRun(
  cluster: Debugger,
  yieldToPage: (part: number) => Promise<void>,
): Promise<WrittenScenario> {
  return scenarioOf(await shownRecording(cluster, 'moment'), yieldToPage)
}

/** The events of the branch that is shown, as far as they are kept, up to the moment that is shown or to its end. */
export async function shownRecording(
  cluster: Debugger,
  until: 'moment' | 'end',
): Promise<Recorded> {
  const { shown, moment, branches } = cluster.state()
  const branch = branches.find(({ id }) => id === shown)
  if (branch === undefined) throw new RequestError('That branch is not kept any more.')
  const last = (until === 'moment' ? moment?.event : null) ?? branch.length
  return cluster.recording(last, shown, last - branch.earliest)
}
