import type { RecordedStep } from '../../runtime/cluster/cluster'
import { RequestError } from '../../core/lib/request-error'
import { scenarioOf, type WrittenScenario } from '../../runtime/scenario/from-run/run-from'
import { newWorld } from '../../core/world/new-world'
import { replayFrom, type Recorded } from '../../core/world/replay'
import type { Debugger } from '../debug/debugger'

/** The number of records folded before the page gets the thread back. */
const recordsPerYield = 500
/** A scenario has at most five thousand lines, and few records become less than one. */
const maxRecords = 40_000

/** Writes the branch that is shown as a scenario, up to the moment that is shown. */
export async function writtenRun(
  cluster: Debugger,
  yieldToPage: (part: number) => Promise<void>,
): Promise<WrittenScenario> {
  const run = await shownRecording(cluster, 'moment')
  const first = newWorld(run.header)
  const steps: RecordedStep[] = []
  for (const step of replayFrom(first, { ...run, records: run.records.slice(0, maxRecords) })) {
    if (steps.length % recordsPerYield === 0) await yieldToPage(0)
    steps.push(step)
  }
  return scenarioOf(first, steps, (done) =>
    yieldToPage(steps.length === 0 ? 1 : done / steps.length),
  )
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
