import type { RecordedStep } from '../../../runtime/cluster/cluster'
import { causalityOf, causesOf, effectsOf } from './causality'

/**
 * The events that led from the last command on a key to its answer, both included. Empty if it has no answer in these
 * steps.
 */
export function eventsOfCommand(steps: readonly RecordedStep[], key: string): ReadonlySet<number> {
  for (const { event: last, record, applied } of steps.toReversed()) {
    const settled = applied.settled.find(({ operation }) => operation.key === key)
    if (settled === undefined || record.type !== 'clientStep') continue
    const first = steps.find(
      ({ record: asked }) =>
        asked.type === 'clientStep' &&
        asked.client === record.client &&
        asked.at === settled.submittedAt &&
        asked.inputs.some((input) => input.type === 'submit' && input.operation.key === key),
    )
    if (first === undefined) break
    const causality = causalityOf(steps)
    const effects = effectsOf(causality, first.event)
    const between = [...causesOf(causality, last)].filter((event) => effects.has(event))
    return new Set([first.event, ...between, last])
  }
  return new Set()
}
