import type { LogIndex, ServerId } from '../../../../core/raft/index'
import type { RecordedStep } from '../../../../core/world/recorded-step'

interface ComparedEntry {
  readonly type: 'entry'
  readonly server: ServerId
  readonly index: LogIndex
}

type Decision = RecordedStep['applied']['decisions'][number]
type EntryKey = readonly [server: ServerId, index: LogIndex]

/**
 * The places that a server has compared in this event, its own first: those at `prevLogIndex` (§5.3), or the ends of two
 * logs (§5.4.1). The start of a log has no cell, so it is left out.
 */
export function comparedEntries({ record, applied }: RecordedStep): readonly ComparedEntry[] {
  if (record.type !== 'step') return []
  return applied.decisions
    .flatMap((decision) => placesOf(decision, record.server))
    .filter(([, index]) => index > 0)
    .map(([server, index]) => ({ type: 'entry', server, index }))
}

function placesOf(decision: Decision, server: ServerId): readonly EntryKey[] {
  switch (decision.type) {
    case 'appended':
    case 'heartbeatAccepted':
      return [
        [server, decision.prevLogIndex],
        [decision.from, decision.prevLogIndex],
      ]
    case 'appendRefused':
      if (!('prevLogIndex' in decision.because)) return []
      return [
        [server, decision.because.prevLogIndex],
        [decision.from, decision.because.prevLogIndex],
      ]
    case 'voteGranted':
      return [
        [server, decision.mine.index],
        [decision.to, decision.theirs.index],
      ]
    case 'voteRefused':
      if (decision.because.type !== 'logBehind') return []
      return [
        [server, decision.because.mine.index],
        [decision.to, decision.because.theirs.index],
      ]
    default:
      return []
  }
}
