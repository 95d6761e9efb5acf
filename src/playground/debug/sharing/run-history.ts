import {
  clientHistoryFrom,
  foldClients,
  historyOf,
  type ClientHistory,
} from '../../../judge/linearizability/client-history'
import { flatHistory, type HistoryOperation } from '../../../judge/linearizability/history'
import { newWorld } from '../../../core/world/new-world'
import { recordedStep, pausedIfForked } from '../../../core/world/recorded-step'
import type { Recorded } from '../debugger'

/** What clients asked and saw in a run. The values that it began with come first, as puts. */
export function historyOfRun(
  { header, records, stood }: Recorded,
  localReads: ClientHistory['localReads'] = 'leftOut',
): readonly HistoryOperation[] {
  let world = newWorld(header)
  let history = clientHistoryFrom(world, localReads)
  for (const record of records) {
    const step = recordedStep(pausedIfForked(world, stood), record)
    ;({ world } = step.applied)
    history = foldClients(history, step)
  }
  return flatHistory(historyOf(history))
}
