import { isFromLeader } from '../../../src/lab/judge/traces/rules/delivery'
import type { Sent, TraceEvent } from '../../../src/lab/judge/traces/trace'

/** What happened in a run, besides its faults. */
export interface Coverage {
  /** Terms with more than one candidate. */
  readonly contestedElections: number
  /** Granted votes that arrived after their candidate had stood again. */
  readonly lateVotes: number
  /** Followers that refused a leader's entries and then accepted them, once for each follower and term. */
  readonly repairedLogs: number
  readonly electionTimeoutMs: number | null
}

export interface Leader {
  readonly node: string
  readonly term: number
}

interface Election {
  readonly term: number
  /** Both in the order of their first message. */
  readonly candidates: Set<string>
  readonly voters: Set<string>
}

/** Follows the events that the judge reads, so that faults can aim at what the nodes are doing. */
export class TrafficMonitor {
  /** The node that has sent as a leader in the highest term. */
  leader: Leader | null = null
  hasUnreadable = false
  readonly #elections = new Map<number, Election>()
  readonly #lastCandidacy = new Map<string, number>()
  /** When each node last heard from a leader. A message of an election ends that, since it may reset the timer. */
  readonly #quietSince = new Map<string, number>()
  readonly #timeouts: number[] = []
  /** Both by follower and term. */
  readonly #refused = new Set<string>()
  readonly #repaired = new Set<string>()
  #lateVotes = 0

  observe(event: TraceEvent): void {
    if (event.ev === 'send') this.#onSend(event.sent, event.t ?? 0)
    if (event.ev === 'recv') this.#onReceive(event.sent, event.t ?? 0)
    if (event.ev === 'crash') this.#quietSince.delete(event.node)
  }

  /** The elections of later terms, oldest first. */
  electionsAfter(term: number): readonly Election[] {
    return [...this.#elections.values()].filter((each) => each.term > term)
  }

  /**
   * The time from a leader's last message until a follower stands; null until one has. It is the upper quartile, since a
   * busy machine makes some seem short.
   */
  electionTimeoutMs(): number | null {
    const sorted = this.#timeouts.toSorted((a, b) => a - b)
    return sorted[Math.floor(sorted.length * 0.75)] ?? null
  }

  coverage(): Coverage {
    const contested = this.electionsAfter(-1).filter(({ candidates }) => candidates.size > 1)
    return {
      contestedElections: contested.length,
      lateVotes: this.#lateVotes,
      repairedLogs: this.#repaired.size,
      electionTimeoutMs: this.electionTimeoutMs(),
    }
  }

  #onSend({ src, message }: Sent, now: number): void {
    if (message.kind === 'unreadable') this.hasUnreadable = true
    if (isFromLeader(message) && message.term > (this.leader?.term ?? -1))
      this.leader = { node: src, term: message.term }
    if (message.kind === 'RequestVote' || message.kind === 'PreVote') {
      const since = this.#quietSince.get(src)
      if (since !== undefined) this.#timeouts.push(now - since)
      this.#quietSince.delete(src)
    }
    if (message.kind === 'RequestVote') {
      const { term } = message
      const election = this.#elections.get(term) ?? {
        term,
        candidates: new Set(),
        voters: new Set(),
      }
      election.candidates.add(src)
      this.#elections.set(term, election)
      this.#lastCandidacy.set(src, term)
    }
    if (message.kind === 'RequestVoteReply' && message.voteGranted)
      this.#elections.get(message.term ?? -1)?.voters.add(src)
  }

  #onReceive({ src, dest, message }: Sent, now: number): void {
    if (isFromLeader(message) && message.term === this.leader?.term) this.#quietSince.set(dest, now)
    if (message.kind === 'RequestVote' || message.kind === 'PreVote') this.#quietSince.delete(dest)
    if (message.kind === 'RequestVoteReply' && message.voteGranted)
      if ((message.term ?? Infinity) < (this.#lastCandidacy.get(dest) ?? -1)) this.#lateVotes++
    if (message.kind === 'AppendEntriesReply' && dest === this.leader?.node) {
      const key = `${src} ${message.term ?? this.leader.term}`
      if (!message.success) this.#refused.add(key)
      else if (this.#refused.has(key)) this.#repaired.add(key)
    }
  }
}
