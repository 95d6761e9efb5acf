import { type Body, operationOf } from '../history-formats/lin-kv-messages'
import type { Sent } from '../traces/trace'

/**
 * A proxy is a server to its clients, and a client to the servers. A write that it passes on must count only once.
 * A read may count twice, because it changes nothing.
 */
export class Proxies {
  /** By proxy, the writes and swaps that it was given. */
  private readonly writes = new Map<string, Set<string>>()
  /** The proxy and the `msg_id` of each that was passed on. */
  private readonly forwards = new Set<string>()

  /** Takes a client's request to a name that is not known as a server. */
  takeRequest(proxy: string, body: Body): void {
    const operation = operationOf(body)
    if (operation === null || operation.type === 'get') return
    const writes = this.writes.get(proxy) ?? new Set()
    this.writes.set(proxy, writes.add(JSON.stringify(operation)))
  }

  /** Takes each message of a client. True for a write that a proxy passes on, and for the answer to it. */
  isForward({ src, dest }: Sent, body: Body): boolean {
    if (this.writes.size === 0) return false
    if (this.forwards.has(`${dest}\n${String(body['in_reply_to'])}`)) return true
    if (!this.writes.get(src)?.has(JSON.stringify(operationOf(body)))) return false
    this.forwards.add(`${src}\n${String(body['msg_id'])}`)
    return true
  }
}
