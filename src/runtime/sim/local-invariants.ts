import {
  lastIndex,
  lastPosition,
  serverId,
  type Leader,
  type Progress,
} from '../../core/raft/index'
import type { Server } from '../../core/server/server'

/**
 * Checks the invariants on the fields of one server, which hold after every step. They break long before a
 * client can see the fault. Returns a sentence about the first one that is broken, or null.
 */
export function brokenLocalInvariant(server: Server): string | null {
  if (server.failure !== null) return null
  const { role, log } = server.raft
  const broken =
    checkServer(server) ?? (role.type === 'leader' ? checkLeader(role, lastIndex(log)) : null)
  return broken === null ? null : `${server.id} breaks ${broken}.`
}

function checkServer({ raft, lastApplied, writing }: Server): string | null {
  const { log, commitIndex, storedIndex, currentTerm, configurations } = raft
  const last = lastPosition(log)
  const snapshotIndex = raft.snapshot?.lastIncludedIndex ?? 0
  return (
    atMost('baseIndex ≤ lastIncludedIndex', log.baseIndex, snapshotIndex) ??
    atMost('lastIncludedIndex ≤ lastApplied', snapshotIndex, lastApplied) ??
    atMost('lastApplied ≤ commitIndex', lastApplied, commitIndex) ??
    atMost('commitIndex ≤ lastIndex', commitIndex, last.index) ??
    atMost('storedIndex ≤ lastIndex', storedIndex, last.index) ??
    atMost(
      'lastIndex ≤ what is stored or being written',
      last.index,
      writing?.lastIndex ?? storedIndex,
    ) ??
    atMost('lastTerm ≤ currentTerm', last.term, currentTerm) ??
    atMost('configuration.index ≤ lastIndex', configurations.at(-1)?.index ?? 0, last.index)
  )
}

function checkLeader({ progress, round }: Leader, last: number): string | null {
  for (const id in progress) {
    const follower = progress[serverId(id)]
    const broken = follower === undefined ? null : checkProgress(follower, round, last)
    if (broken !== null) return `${broken} for ${id}`
  }
  return null
}

function checkProgress(progress: Progress, round: number, last: number): string | null {
  const { matchIndex, nextIndex } = progress
  if (matchIndex >= nextIndex) return `matchIndex < nextIndex (${matchIndex} ≥ ${nextIndex})`
  return (
    atMost('nextIndex ≤ lastIndex + 1', nextIndex, last + 1) ??
    atMost('ackedRound ≤ round', progress.ackedRound, round) ??
    atMost('sinceRound ≤ round', progress.sinceRound, round) ??
    atMost('snapshotRound ≤ round', progress.snapshotRound, round)
  )
}

function atMost(invariant: string, left: number, right: number): string | null {
  return left <= right ? null : `${invariant} (${left} > ${right})`
}
