import {
  type Body,
  operationOf,
  requestIdOf,
} from '../../../linearizability/history-formats/lin-kv-messages'
import type { Sent } from '../traces/trace'

/**
 * A proxy is a server to its clients, and a client to the servers. A write that it passes on must count only once.
 * A read may count twice, because it changes nothing.
 */
export class Proxies {
  /** The first line with a write that may be a late forward or the proxy's own. It counts with an unknown outcome. */
  unclearLine: number | undefined
  /** By a proxy and a write that it was given, the requests for that write that it has not answered. */
  private readonly unanswered = new Map<string, Set<string>>()
  /** By request, its key in `unanswered`. */
  private readonly writes = new Map<string, string>()
  /** The proxies' requests whose answers are left out. */
  private readonly forwards = new Set<string>()

  /** Takes a client's request to a name that is not known as a server. */
  takeRequest({ src, dest }: Sent, body: Body): void {
    const operation = operationOf(body)
    if (operation === null || operation.type === 'get') return
    const write = JSON.stringify([dest, operation])
    const request = requestIdOf(src, body['msg_id'])
    this.writes.set(request, write)
    this.unanswered.set(write, (this.unanswered.get(write) ?? new Set<string>()).add(request))
  }

  /** Takes each message of a client. True for a write that a proxy passes on, and for the answer to it. */
  isForward({ src, dest, line }: Sent, body: Body): boolean {
    if (this.writes.size === 0) return false
    const operation = operationOf(body)
    if (operation === null) {
      const answered = requestIdOf(dest, body['in_reply_to'])
      this.unanswered.get(this.writes.get(answered) ?? '')?.delete(answered)
      return this.forwards.has(answered)
    }
    const request = requestIdOf(src, body['msg_id'])
    const unanswered = this.unanswered.get(JSON.stringify([src, operation]))
    if (unanswered === undefined) return false
    const isForward = unanswered.size > 0 || this.forwards.has(request)
    if (!isForward) this.unclearLine ??= line
    this.forwards.add(request)
    return isForward
  }
}
