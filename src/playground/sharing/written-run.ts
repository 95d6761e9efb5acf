import type { RecordedStep } from '../../runtime/cluster/cluster'
import { RequestError } from '../../core/lib/request-error'
import { scenarioOf, type WrittenScenario } from '../../runtime/scenario/from-run/run-from'
import { newWorld } from '../../core/world/new-world'
import { replayFrom } from '../../core/world/replay'
import type { World } from '../../core/world/world'
import type { Branch, Debugger } from '../debug/debugger'

/** The number of records folded before the page gets the thread back. */
const recordsPerYield = 500
/** A scenario has at most five thousand lines, and few records become less than one. */
const maxRecords = 40_000

/** Writes the branch that is shown as a scenario, up to the moment that is shown. */
export async function writtenRun(
  cluster: Debugger,
  yieldToPage: (part: number) => Promise<void>,
): Promise<WrittenScenario> {
  const { first, steps } = await shownRun(cluster, yieldToPage, 'moment')
  return scenarioOf(first, steps, (done) =>
    yieldToPage(steps.length === 0 ? 1 : done / steps.length),
  )
}

interface ShownRun {
  readonly first: World
  readonly steps: readonly RecordedStep[]
  readonly violations: Branch['violations']
  /** Whether the run has more events than these. */
  readonly isCut: boolean
}

/** The events of the branch that is shown, up to the moment that is shown or to its end. */
export async function shownRun(
  cluster: Debugger,
  yieldToPage: (part: number) => Promise<void>,
  until: 'moment' | 'end',
): Promise<ShownRun> {
  const { shown, moment, branches } = cluster.state()
  const branch = branches.find(({ id }) => id === shown)
  if (branch === undefined) throw new RequestError('That branch is not kept any more.')
  const last = (until === 'moment' ? moment?.event : null) ?? branch.length
  const { header, records, stood } = await cluster.recording(last, shown)
  const first = newWorld(header)
  const steps: RecordedStep[] = []
  for (const step of replayFrom(first, { records: records.slice(0, maxRecords), stood })) {
    if (steps.length % recordsPerYield === 0) await yieldToPage(0)
    steps.push(step)
  }
  return { first, steps, violations: branch.violations, isCut: records.length > maxRecords }
}
