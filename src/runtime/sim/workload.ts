import type { ClientResult } from '../../core/client/client'
import type { Operation } from '../../core/kv/operation'
import { get } from '../../core/lib/persistent-map'
import type { Server } from '../../core/server/server'

/** What the clients of one run appended, and the answers they got. */
export interface Workload {
  onSettled(operation: Operation, result: ClientResult): void
  /** How many commands were acknowledged that went through the log. */
  written(): number
  /** Compares the workload with the state of a server. Returns a sentence if they differ. */
  verify(server: Server): string | null
}

/**
 * Every client appends unique words to its own key. An acknowledged word must be there exactly once, and any
 * other at most once.
 */
export function watchWorkload(): Workload {
  const words: { readonly key: string; readonly word: string; readonly isAcknowledged: boolean }[] =
    []
  let written = 0
  return {
    written: () => written,
    onSettled(operation, result) {
      if (result.type === 'done' && result.mode === 'log') written++
      if (operation.type !== 'append') return
      const isAcknowledged = result.type === 'done' && result.reply.type === 'ok'
      words.push({ key: operation.key, word: operation.value, isAcknowledged })
    },
    verify({ id, store }) {
      for (const { key, word, isAcknowledged } of words) {
        const times = (get(store.values, key) ?? '').split(word).length - 1
        if (times > 1) return `${id} holds ${word} ${times} times.`
        if (times === 0 && isAcknowledged) return `${id} lacks ${word}, which was acknowledged.`
      }
      return null
    },
  }
}
