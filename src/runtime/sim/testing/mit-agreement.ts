import { movedServer, type FoldedRecord } from '../../../core/invariants/checker'
import { get } from '../../../core/lib/persistent-map'
import type { ServerId } from '../../../core/raft/index'
import type { ClientId } from '../../../core/server/messages'
import type { Server } from '../../../core/server/server'

/** What the servers of a run have applied, from the tester's point of view. */
export interface Agreement {
  watch(folded: FoldedRecord): void
  /** The session for the tester's words; null before it is open. */
  session(): string | null
  /** The number of words that a running server has applied. */
  applied(server: ServerId): number
  /** The number of running servers that have applied the word at this position (from 1). */
  count(place: number): number
  /** The agreed word at a position; null if there is none yet. */
  wordAt(place: number): string | null
  /** All words so far, in order. */
  words(): readonly string[]
  /** A sentence if two servers have applied different words, else null. */
  disagreement(): string | null
}

/**
 * The check that runs with every Raft test of MIT 6.5840: no two servers apply different commands at the same
 * index, and each applies them in order. It knows nothing about terms and logs, so it is independent of this
 * project's checkers. A snapshot is checked by its content: the words of every server must be the beginning of
 * the longest list that any server ever had.
 */
export function createAgreement(tester: ClientId): Agreement {
  const commands = new Map<number, string>()
  const lastIndexes = new Map<ServerId, number>()
  const texts = new Map<ServerId, string>()
  /** The number of words in the text, by the length at which they end. */
  const placeAt = new Map<number, number>([[0, 0]])
  const counts = new Map<ServerId, number>()
  let text = ''
  let words: readonly string[] = []
  let session: string | null = null
  let disagreement: string | null = null

  function differ(detail: string): void {
    disagreement ??= detail
  }

  function watchIndexes(server: Server, { record, applied }: FoldedRecord): void {
    const { id } = server
    if (record.type === 'boot') lastIndexes.set(id, server.lastApplied)
    for (const decision of applied.decisions) {
      if (decision.type !== 'applied') continue
      const { index, client, serial, reply } = decision
      if (decision.kind === 'register' && client === tester && reply.type === 'ok') {
        session ??= reply.value
      }
      const command = `${client}/${serial}`
      const known = commands.get(index) ?? command
      commands.set(index, known)
      if (known !== command) differ(`${id} applied ${command} at ${index}, another ${known}.`)
      const last = lastIndexes.get(id) ?? 0
      if (index <= last) differ(`${id} applied ${index} after ${last}.`)
      lastIndexes.set(id, index)
    }
  }

  function watchText({ id, store }: Server): void {
    const found = get(store.values, 'words') ?? ''
    if (texts.get(id) === found) return
    texts.set(id, found)
    if (found.length > text.length) grow(id, found)
    else if (!text.startsWith(found)) differ(`${id} holds other words than the others: ${found}.`)
    const place = placeAt.get(found.length)
    if (place === undefined) differ(`${id} holds a part of a word: ${found}.`)
    counts.set(id, place ?? 0)
  }

  function grow(id: ServerId, found: string): void {
    if (!found.startsWith(text)) differ(`${id} holds other words than the others: ${found}.`)
    text = found
    words = found.slice(1, -1).split('><')
    let length = 0
    words.forEach((word, i) => {
      length += word.length + 2
      placeAt.set(length, i + 1)
    })
  }

  return {
    watch(folded) {
      const { record } = folded
      if (record.type === 'crash') {
        counts.delete(record.server)
        texts.delete(record.server)
      }
      const server = movedServer(folded)
      if (server === null) return
      watchIndexes(server, folded)
      watchText(server)
    },
    session: () => session,
    applied: (id) => counts.get(id) ?? 0,
    count: (place) => [...counts.values()].filter((applied) => applied >= place).length,
    wordAt: (place) => words[place - 1] ?? null,
    words: () => words,
    disagreement: () => disagreement,
  }
}
