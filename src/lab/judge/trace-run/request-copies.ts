import { type Body, isEmptyAnswer } from '../../../linearizability/history-formats/lin-kv-messages'
import type { RequestCopy } from '../../../linearizability/history-formats/maelstrom-history'
import { put } from '../traces/rules/knowledge'
import { isReply, type Message, type Sent } from '../traces/trace'

/** Follows each copy of the clients' requests through one run, to tell from when on it can have an effect. */
export class RequestCopies {
  private readonly copies = new Map<Sent, RequestCopy>()
  /** Some recorders write no `recv` for clients. */
  private hasRecv = false
  /** By server and client, the copies that the server can't have acted on so far. */
  private readonly waiting = new Map<string, Map<string, RequestCopy[]>>()
  /** The position of the first message with which its server may have acted on a copy. */
  private readonly actedAt = new Map<RequestCopy, number>()

  add(sent: Sent, copy: RequestCopy): void {
    this.copies.set(sent, copy)
    this.actedAt.set(copy, Infinity)
    const byClient = this.waiting.get(copy.server) ?? put(this.waiting, copy.server, new Map())
    const waiting = byClient.get(copy.client) ?? put(byClient, copy.client, [])
    waiting.push(copy)
  }

  /** Takes every message that is sent. */
  takeSend({ src, dest, message }: Sent, body: Body, at: number): void {
    const byClient = this.waiting.get(src)
    if (byClient === undefined || !mayActOnRequest(message)) return
    for (const client of isEmptyAnswer(body) ? [dest] : byClient.keys()) {
      for (const copy of byClient.get(client) ?? []) this.actedAt.set(copy, at)
      byClient.delete(client)
    }
  }

  /** Takes every delivery. Returns the copy if it has been delivered before. */
  takeRecv(sent: Sent): RequestCopy | null {
    const copy = this.copies.get(sent)
    if (copy === undefined) return null
    if (copy.isDelivered) return copy
    copy.isDelivered = true
    this.hasRecv = true
    return null
  }

  /** At the end of the run: the position before which nobody can have seen a copy's effect. It may be Infinity. */
  earliestEffect(copy: RequestCopy): number {
    if (this.hasRecv && !copy.isDelivered) return Infinity
    return this.actedAt.get(copy) ?? 0
  }
}

/** A server that only replies to Raft's requests, or asks for votes, has neither replicated nor forwarded anything. */
function mayActOnRequest(message: Message): boolean {
  return !isReply(message) && message.kind !== 'RequestVote' && message.kind !== 'PreVote'
}
