import type { RaftNode, ServerId, Term } from '../raft/index'
import type { Disk } from '../server/disk'
import type { Applied } from '../world/apply'
import type { World } from '../world/world'
import { messagesOf, serverChecker, type Checker, type Violation } from './checker'

/** The state that may never go back: in memory while the server runs, on its disk across crashes. */
interface Seen {
  readonly incarnation: number
  /** null while the server is down. */
  readonly raft: RaftNode | null
  readonly disk: Disk
}

interface Vote {
  readonly term: Term
  readonly for: ServerId
}

/**
 * A server's term never decreases, and it gives at most one vote in a term, across restarts too (Figure 2,
 * §5.2). Votes are checked when they are sent.
 */
export function termsAndVotes(first: World): Checker {
  const seen = new Map<ServerId, Seen>()
  const voteOf = new Map<ServerId, Vote>()
  for (const { id, incarnation, server, disk } of Object.values(first.servers)) {
    const raft = server?.raft ?? null
    seen.set(id, { incarnation, raft, disk })
    // A vote that is not on disk yet was not sent, and a crash may undo it.
    const { currentTerm: term, votedFor } = disk
    if (votedFor !== null) voteOf.set(id, { term, for: votedFor })
  }
  return serverChecker(first, (folded, { id, incarnation, raft }) => {
    const disk = folded.applied.world.servers[id]?.disk
    const before = seen.get(id)
    if (disk !== undefined) seen.set(id, { incarnation, raft, disk })
    return checkState(before, incarnation, raft) ?? checkVotes(folded.applied, voteOf)
  })
}

function checkState(before: Seen | undefined, incarnation: number, raft: RaftNode) {
  if (before === undefined) return null
  const lasting = before.incarnation === incarnation ? before.raft : before.disk
  return checkTerm(lasting ?? before.disk, raft)
}

function checkTerm(
  before: Pick<RaftNode, 'currentTerm' | 'votedFor'>,
  after: RaftNode,
): Violation | null {
  const { id } = after
  if (after.currentTerm < before.currentTerm) {
    return violation(`${id} went back from term ${before.currentTerm} to ${after.currentTerm}.`)
  }
  const isKept = before.votedFor === null || before.votedFor === after.votedFor
  if (isKept || after.currentTerm > before.currentTerm) return null
  return violation(
    `${id} forgot that it voted for ${before.votedFor} in term ${after.currentTerm}.`,
  )
}

function checkVotes(applied: Applied, voteOf: Map<ServerId, Vote>): Violation | null {
  for (const { message } of messagesOf(applied)) {
    const isVote = message.type === 'RequestVoteResponse' && message.voteGranted
    if (!isVote && message.type !== 'RequestVote') continue
    const { from, term } = message
    const candidate = message.type === 'RequestVote' ? from : message.to
    const known = voteOf.get(from)
    if (known !== undefined && known.term === term && known.for !== candidate) {
      return violation(`${from} voted for ${known.for} and for ${candidate} in term ${term}.`)
    }
    if (known === undefined || term > known.term) voteOf.set(from, { term, for: candidate })
  }
  return null
}

function violation(detail: string): Violation {
  return { invariant: 'Terms and Votes', detail }
}
