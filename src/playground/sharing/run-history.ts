import {
  clientHistoryFrom,
  foldClients,
  historyOf,
  type ClientHistory,
} from '../../linearizability/client-history'
import { flatHistory, type HistoryOperation } from '../../linearizability/history'
import { newWorld } from '../../core/world/new-world'
import { replay, type Recorded } from '../../core/world/replay'

/** What clients asked and saw in a run. The values that it began with come first, as puts. */
export function historyOfRun(
  run: Recorded,
  localReads: ClientHistory['localReads'] = 'leftOut',
): readonly HistoryOperation[] {
  let history = clientHistoryFrom(newWorld(run.header), localReads)
  for (const step of replay(run)) history = foldClients(history, step)
  return flatHistory(historyOf(history))
}
