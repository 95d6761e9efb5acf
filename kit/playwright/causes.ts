import { capital } from '../../src/core/explain/words'
import { newWorld } from '../../src/core/world/new-world'
import type { RecordedStep } from '../../src/core/world/recorded-step'
import { replay } from '../../src/core/world/replay'
import { chainOf, searchedEvents } from '../../src/playground/debug/why/chain'
import type { Timeline } from '../../src/playground/story/timeline/timeline-data'
import type { SharedRun } from '../../src/runtime/recording/shared-run'
import type { RunProblem } from './ledger'

/** The chain of causes of an invariant that broke at the run's moment, one line for each. */
export async function tellCauses(
  run: SharedRun,
  timeline: Timeline,
  { invariant }: RunProblem,
): Promise<string> {
  if (invariant === null) return ''
  let first = newWorld(run.header)
  const steps: RecordedStep[] = []
  for (const step of replay(run)) {
    if (step.event > run.moment) break
    if (step.event > run.moment - searchedEvents) steps.push(step)
    else first = step.applied.world
  }
  const source = {
    events: async (from: number, to: number) =>
      steps.filter(({ event }) => event >= from && event <= to),
    worldAt: async (at: number) => steps.find(({ event }) => event === at)?.applied.world ?? first,
  }
  const branch = { id: run.header.run, timeline, earliest: first.count }
  const links = await chainOf(source, branch, run.moment, { invariant })
  const lines = links.map(({ event, sentence, proof, mistake }) =>
    mistake === undefined
      ? `${event} ${capital(sentence)}${proof === undefined ? '' : ` ${proof}`}\n`
      : `${event} The mistake: ${sentence} ${mistake.reason}\n`,
  )
  return `Why ${invariant} is broken, the latest cause first:\n${lines.join('')}\n`
}
