import { put } from '../rules/knowledge'
import type { Reading } from './imported-event'

/**
 * Some implementations write null for "no entry". That is index -1 if the first entry has index 0, and index 0 if it has 1. This finds
 * out which from the messages that follow.
 */
export class FirstIndex {
  /** Null until a message shows it. */
  value: 0 | 1 | null = null
  /** The first line that was read with a guess. */
  guessedAt: number | null = null
  /** The value follows from where earlier requests ended, so a missing one could change it. */
  isInferred = false
  private hasNullCommit = false
  private hasPosition = false
  /** By the term of a leader that began with an empty log: where its requests end, counted from 0 and from 1. */
  private readonly ends = new Map<number, readonly [Set<number>, Set<number>]>()

  /** Requests that have a prevLogIndex, but never 0, suggest that entries count from 1. */
  get guess(): 0 | 1 {
    return this.hasPosition ? 1 : 0
  }

  learn({ message, states, entries, firstEntryIndex }: Reading): void {
    if (message.kind === 'RequestVote' && states.lastLogIndex === 'zero' && message.lastLogTerm > 0)
      this.value = 0
    if (message.kind !== 'AppendEntries') return
    const { term, prevLogIndex, prevLogTerm, entryCount } = message
    if (states.prevLogIndex === 'null') {
      if (firstEntryIndex === 0 || firstEntryIndex === 1) this.value = firstEntryIndex
      if (entries[0]?.term === term) {
        const ends = this.ends.get(term) ?? put(this.ends, term, [new Set(), new Set()])
        for (const [first, each] of ends.entries()) each.add(first + entryCount - 1)
      }
    } else if (prevLogIndex <= 0) {
      // Index 0 without a term is the place before entry 1. With a term it is an entry, and -1 is before entry 0.
      this.value = prevLogIndex === 0 && prevLogTerm === 0 ? 1 : 0
    } else {
      this.hasPosition = true
      // A leader's request begins where an earlier one has ended. If only one way to count fits that, it is the right one.
      const ends = this.ends.get(term) ?? []
      const [fromZero, fromOne] = ends.map((each) => each.has(prevLogIndex))
      if (fromZero !== fromOne) {
        this.value = fromOne === true ? 1 : 0
        this.isInferred = true
      }
      if (entryCount > 0) for (const each of ends) each.add(prevLogIndex + entryCount)
    }
    // If null means that nothing is committed, then 0 is an entry.
    if (states.leaderCommit === 'zero' && this.hasNullCommit) this.value = 0
    this.hasNullCommit ||= states.leaderCommit === 'null'
  }
}
