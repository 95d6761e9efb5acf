import type { Reply } from '../kv/operation'
import type { Equals } from '../kv/spelling'
import type { ReadDecision, SnapshotDecision } from '../raft/index'
import type { ClientRefusal, ServerDecision } from '../server/step'
import { equalsFor } from './operation-words'
import { count, grouped, peerName, quoted } from './words'
import { phrase, positionText, type Phrase, type SentenceContext } from './phrase'

type ServiceDecision = Extract<
  ServerDecision,
  { readonly type: 'applied' | 'stored' | 'storeFailed' | 'clientRefused' | 'nothingToCompact' }
>

/** What happens around Raft: the store, the disk, the clients. */
export function describeService(
  decision: ServiceDecision,
  { leaderId, isTranscript }: SentenceContext,
): Phrase {
  switch (decision.type) {
    case 'applied':
      return applied(decision)
    case 'stored':
      return phrase(`has write ${decision.serial} on its disk`, null)
    case 'storeFailed':
      return phrase(
        `stops: its disk refused write ${decision.serial} (${decision.reason.replace(/\.$/, '')})`,
        null,
      )
    case 'clientRefused': {
      const { why, section } = refusals[decision.because]
      const known =
        decision.because === 'notLeader' && leaderId !== null ? `, ${leaderId} does` : ''
      return phrase(`refuses ${peerName(decision.client)}’s request: ${why}${known}`, section)
    }
    case 'nothingToCompact':
      return phrase(
        `${isTranscript === true ? 'has nothing to compact' : 'takes no snapshot'}: everything applied is already in its snapshot`,
        '§7',
      )
  }
}

const refusals: Readonly<Record<ClientRefusal, { why: string; section: string | null }>> = {
  notLeader: { why: 'it does not lead', section: '§8' },
  overloaded: { why: 'too much is waiting', section: null },
  malformed: { why: 'the command cannot be read', section: null },
  transferring: { why: 'it is transferring its leadership', section: 'thesis §3.10' },
  lostLeadership: { why: 'it lost its leadership or its leader', section: 'thesis §6.4' },
}

function applied({
  index,
  client,
  kind,
  isRetry,
  reply,
}: Extract<ServerDecision, { readonly type: 'applied' }>): Phrase {
  if (!isRetry) return phrase(`applies index ${index}${failure(reply)}`, '§5.3')
  return kind === 'register'
    ? phrase(`applies index ${index}: ${peerName(client)} has a session already`, 'thesis §6.3')
    : phrase(
        `applies index ${index} as a retry: ${peerName(client)} gets its first answer again`,
        '§8',
      )
}

function failure(reply: Reply): string {
  switch (reply.type) {
    case 'ok':
      return ''
    case 'mismatch':
      return ': the key holds something else, nothing changes'
    case 'notANumber':
      return ': the value is not a whole number, nothing changes'
    case 'tooLong':
      return ': the value would be too long, nothing changes'
    case 'forgotten':
      return ': its answer is no longer stored, nothing changes'
    case 'expired':
      return ': its client has no session, nothing changes'
  }
}

type ReadAnswered = Extract<ServerDecision, { readonly type: 'readAnswered' }>

/** Reads that do not go through the log, and what makes them safe (§8; thesis §6.4). */
export function describeRead(
  decision: ReadDecision | ReadAnswered,
  { isTranscript }: SentenceContext,
): Phrase {
  switch (decision.type) {
    case 'readNoted': {
      const { readIndex, round, from } = decision
      const read = from === null ? 'a read' : `a read of ${from}`
      return readIndex === null
        ? phrase(`keeps ${read} until it has committed an entry of its own term`, '§8')
        : phrase(`notes ${read} at index ${readIndex}, to be confirmed by round ${round}`, '§8')
    }
    case 'readForwarded':
      return phrase(`asks ${decision.to} up to which index a read must wait`, 'thesis §6.4')
    case 'readConfirmed':
      return phrase(
        `knows from heartbeat round ${decision.round} that it leads: a read may use entries up to index ${decision.readIndex}`,
        '§8',
      )
    case 'leaseRead': {
      const left = (decision.leaseEnd - decision.now) / 1000
      return phrase(
        `trusts its lease for ${left} ms more: a read may use entries up to index ${decision.readIndex}`,
        'thesis §6.4.1',
      )
    }
    case 'readRefused':
      return decision.because === 'notLeader'
        ? phrase('cannot confirm a read: it does not lead', 'thesis §6.4')
        : phrase('cannot confirm a read: it lost its leadership', 'thesis §6.4')
    case 'readAnswered':
      return readAnswered(decision, equalsFor(isTranscript === true))
  }
}

function readAnswered(
  { client, key, mode, readIndex, value }: ReadAnswered,
  equals: Equals,
): Phrase {
  const found =
    value === null ? `${quoted(key)} is absent` : `${quoted(key)}${equals}${quoted(value)}`
  return mode === 'local' || readIndex === null
    ? phrase(
        `answers ${peerName(client)} from its own memory, which may be outdated: ${found}`,
        null,
      )
    : phrase(
        `answers ${peerName(client)}, having applied index ${readIndex}: ${found}`,
        mode === 'lease' ? 'thesis §6.4.1' : '§8',
      )
}

/** Log compaction, and the transfer of snapshots (§7). */
export function describeSnapshot(
  decision: SnapshotDecision,
  { isTranscript }: SentenceContext,
): Phrase {
  switch (decision.type) {
    case 'compacted':
      return phrase(compacted(decision, isTranscript), '§7')
    case 'snapshotSent':
      return phrase(sent(decision), '§7')
    case 'snapshotPieceTaken':
      return phrase(
        `has ${characters(decision.nextOffset)} of ${decision.from}’s snapshot of all up to index ${decision.lastIncludedIndex}`,
        '§7',
      )
    case 'snapshotInstalled':
      return phrase(
        `installs ${decision.from}’s snapshot: its log starts after ${positionText(decision.lastIncludedIndex, decision.lastIncludedTerm, isTranscript)}`,
        '§7',
      )
    case 'snapshotNotInstalled':
      return notInstalled(decision)
  }
}

function compacted(
  {
    lastIncludedIndex,
    lastIncludedTerm,
    baseIndex,
    length,
  }: Extract<SnapshotDecision, { readonly type: 'compacted' }>,
  isTranscript: SentenceContext['isTranscript'],
): string {
  const all = `everything up to ${positionText(lastIncludedIndex, lastIncludedTerm, isTranscript)}`
  const snapshot = `a snapshot of ${characters(length)}`
  if (isTranscript === true || baseIndex >= lastIncludedIndex)
    return `replaces ${all} by ${snapshot}: its log begins after index ${baseIndex}`
  return `saves ${all} in ${snapshot}. Its log keeps the entries from index ${baseIndex + 1} on (option “Keep entries”), so a follower that lacks only those gets them and no snapshot`
}

function sent({
  to,
  lastIncludedIndex,
  offset,
  done,
}: Extract<SnapshotDecision, { readonly type: 'snapshotSent' }>): string {
  const snapshot = `its snapshot of all up to index ${lastIncludedIndex}`
  if (done && offset === 0) return `sends ${to} ${snapshot}`
  return `sends ${to} ${done ? 'the last piece' : 'a piece'} of ${snapshot}, from character ${grouped(offset)} on`
}

function notInstalled({
  from,
  lastIncludedIndex,
  because,
}: Extract<SnapshotDecision, { readonly type: 'snapshotNotInstalled' }>): Phrase {
  switch (because) {
    case 'committed':
      return phrase(
        `needs no snapshot of ${from}: it knows that all up to index ${lastIncludedIndex} is committed`,
        '§7',
      )
    case 'matches':
      return phrase(
        `needs no snapshot of ${from}: its log holds index ${lastIncludedIndex} in the same term`,
        '§7',
      )
    case 'checksum':
      return phrase(`drops ${from}’s snapshot: it does not match its checksum`, null)
    case 'gap':
      return phrase(`asks ${from} for its snapshot again: a piece is missing`, '§7')
  }
}

function characters(n: number): string {
  return count(n, 'character')
}
