import type { FoldedRecord } from '../../../core/invariants/checker'
import { isServer } from '../../../core/server/links'

/** The messages between servers, including lost ones. */
export interface Traffic {
  watch(folded: FoldedRecord): void
  /** The number of requests, without responses. */
  requests(): number
  /** The number of requests before the first leader was elected. */
  untilLeader(): number
  /** The size of all requests and responses as JSON. */
  bytes(): number
}

/** Counts messages as the course's network does, to check its limits. */
export function createTraffic(): Traffic {
  let requests = 0
  let untilLeader: number | null = null
  let bytes = 0
  return {
    watch({ applied: { sent, lost, decisions } }) {
      for (const { from, to, message } of [...sent, ...lost]) {
        if (!isServer(from) || !isServer(to)) continue
        bytes += JSON.stringify(message).length
        if (!message.type.endsWith('Response')) requests++
      }
      if (decisions.some(({ type }) => type === 'becameLeader')) untilLeader ??= requests
    },
    requests: () => requests,
    untilLeader: () => untilLeader ?? requests,
    bytes: () => bytes,
  }
}
