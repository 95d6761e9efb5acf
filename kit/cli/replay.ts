import { Option } from 'commander'

import { allCheckers } from '../../src/check/all-checkers'
import type { Violation } from '../../src/check/checker'
import type { SharedRun } from '../../src/debug/recording/shared-run'
import { describeStep } from '../../src/explain/sentences'
import { newWorld } from '../../src/world/new-world'
import { recordedStep, standing } from '../../src/world/recorded-step'
import type { RecordedStep } from '../../src/world/recorded-step'
import type { Command } from './command'
import { openRun, reportEach } from './input'
import type { Input } from './input'

export const replay: Command<{ events?: true }> = {
  name: 'replay',
  about: 'computes a run again, and checks states and invariants',
  files: 'runs',
  options: [new Option('--events', 'print a sentence for each event')],
  run: ({ events, json }, files) =>
    reportEach(files, { json, indent: 0 }, async (input) => {
      const { run, complaints } = await openRun(input)
      const steps = stepsOf(run, input)
      const violations = violationsIn(run, steps)
      const sentences = events && steps.map((step) => `${step.event} ${describeStep(step)}`)
      return {
        exitCode: complaints.length + violations.length > 0 ? 1 : 0,
        lines: [
          ...(sentences ?? []),
          `${steps.length} events were computed again.`,
          ...complaints,
          ...violations.map(
            ({ event, invariant, detail }) =>
              `At event ${event}, ${invariant} is broken: ${detail}`,
          ),
        ],
        json: { events: steps.length, complaints, violations, sentences },
      }
    }),
}

export function stepsOf(
  { header, records, stood }: SharedRun,
  { progress }: Input,
): readonly RecordedStep[] {
  let world = newWorld(header)
  return records.map((record, i) => {
    progress('replaying', i / records.length)
    const step = recordedStep(standing(world, stood), record)
    ;({ world } = step.applied)
    return step
  })
}

/** Each broken invariant once, with the first event that broke it. */
function violationsIn(
  { header }: SharedRun,
  steps: readonly RecordedStep[],
): readonly (Violation & { readonly event: number })[] {
  const checkers = allCheckers(newWorld(header))
  const found = steps.flatMap((step) =>
    checkers.flatMap((checker) => {
      const violation = checker(step)
      return violation === null ? [] : [{ event: step.event, ...violation }]
    }),
  )
  return found.filter(
    (each, i) => found.findIndex(({ invariant }) => invariant === each.invariant) === i,
  )
}
