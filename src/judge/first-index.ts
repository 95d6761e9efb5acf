import type { Reading } from './read-message'

/**
 * Some write null for "no entry". That is index -1 if the first entry has index 0, and index 0 if it has 1. This finds
 * out which from the messages that follow.
 */
export class FirstIndex {
  /** Null until a message shows it. */
  value: 0 | 1 | null = null
  /** The first line that was read with a guess. */
  guessedAt: number | null = null
  private hasNullCommit = false
  /** By a leader's term: how many entries it has sent after "no entry". */
  private readonly sentFromStart = new Map<number, number>()

  learn({ message, states, firstEntryIndex }: Reading): void {
    if (message.kind === 'RequestVote' && states.lastLogIndex === 'zero' && message.lastLogTerm > 0)
      this.value = 0
    if (message.kind !== 'AppendEntries') return
    const { term, prevLogIndex, prevLogTerm, entryCount } = message
    const sent = this.sentFromStart.get(term) ?? 0
    if (states.prevLogIndex === 'null') {
      this.sentFromStart.set(term, Math.max(sent, entryCount))
      if (firstEntryIndex === 0 || firstEntryIndex === 1) this.value = firstEntryIndex
    } else if (prevLogTerm === 0) {
      if (prevLogIndex <= 0) this.value = prevLogIndex === 0 ? 1 : 0
    } else if (prevLogIndex === 0 || prevLogIndex === sent - 1) this.value = 0
    else if (prevLogIndex === sent) this.value = 1
    if (states.leaderCommit === 'zero' && this.hasNullCommit) this.value = 0
    this.hasNullCommit ||= states.leaderCommit === 'null'
  }
}
