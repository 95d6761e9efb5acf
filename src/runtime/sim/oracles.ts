import { movedServer, type FoldedRecord } from '../../core/invariants/checker'
import { historyOf, type ClientHistory } from '../../linearizability/client-history'
import { checkLinearizability } from '../../linearizability/linearizability'
import { describeVerdict } from '../../linearizability/linearizability-words'
import { brokenLocalInvariant } from './local-invariants'
import type { RunFailure } from './simulation'

export type Found = Omit<RunFailure, 'event'>

/** A history that can't be decided is no pass. */
export function checkHistory(clients: ClientHistory): Found | null {
  const history = historyOf(clients)
  const verdict = checkLinearizability(history)
  if (verdict.type === 'linearizable') return null
  const what = verdict.type === 'illegal' ? 'Linearizability' : 'Undecided History'
  return { what, detail: describeVerdict(verdict, history) }
}

export function checkLocalInvariants(folded: FoldedRecord): Found | null {
  const server = movedServer(folded)
  const detail = server === null ? null : brokenLocalInvariant(server)
  return detail === null ? null : { what: 'Local Invariant', detail }
}

/**
 * A read's index is at least what any server had committed when the read began (thesis §6.4). This notices a
 * stale read by hand even if the value happens to be the same.
 */
export function createReadIndexCheck(): (folded: FoldedRecord) => Found | null {
  const committedAtStart = new Map<string, number>()
  let committed = 0
  return ({ record, applied }) => {
    if (record.type !== 'step') return null
    for (const input of record.inputs) {
      if (input.type !== 'ask' || input.ask.type !== 'request') continue
      const { type, from, serial } = input.ask.request
      if (type === 'ClientRead') committedAtStart.set(`${from}/${serial}`, committed)
    }
    committed = applied.world.committed.index
    for (const decision of applied.decisions) {
      if (decision.type !== 'readAnswered' || decision.readIndex === null) continue
      const least = committedAtStart.get(`${decision.client}/${decision.serial}`) ?? 0
      if (decision.readIndex >= least) continue
      const detail = `${record.server} answered a ${decision.mode} read at index ${decision.readIndex}, but ${least} was committed before it began.`
      return { what: 'Read Index', detail }
    }
    return null
  }
}
