import type { ExplainedHistory } from '../../../linearizability/explain-history'
import type { History } from '../../../linearizability/history'
import type { Verdict } from '../traces/verdict'

export type TraceResult = Verdict['result'] | 'not linearizable'

/** The one result of a trace, from the judge's and that of its clients' history. It only passes if both do. */
export function resultOf(
  traffic: Verdict['result'],
  history: ExplainedHistory['verdict'],
): TraceResult {
  if (traffic === 'forbidden') return traffic
  if (history === 'illegal') return 'not linearizable'
  return history === 'unknown' ? 'cannot be judged' : traffic
}

/** Stands for the history of a trace in which no client's operation was read. */
export const noHistory: ExplainedHistory = {
  operations: [],
  verdict: 'empty',
  sentence:
    'No answer to a client was checked. That takes Maelstrom’s read, write or cas, with key, msg_id and in_reply_to directly in the bodies, in a run without gaps. If servers restart, the start line must list them as "nodes".',
  orders: [],
  contradiction: [],
}

/** Whether `noHistory` stands for these clients. An answer that wasn't read counts even if every call was refused. */
export function hasNoHistory({ operations, unreadAnswer }: History): boolean {
  return operations.length === 0 && unreadAnswer === undefined
}
