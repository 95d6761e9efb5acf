import { entryBytes, type Micros } from '../raft/index'
import { originOf, type ClientResponse, type MessageId, type Peer } from './messages'
import type { Envelope } from './ports'
import type { DiscardReason } from './report'

/**
 * Messages that have arrived at a host but are not delivered yet: each envelope waits until it is due. The
 * size is limited, and envelopes beyond it are refused. So is everything that a server sent after the last
 * step before its crash.
 */
export class Inbox {
  /** Called for each message that will not be received. */
  readonly onDiscarded: OnDiscarded
  readonly #maxBytes: number
  /** Sorted by due time, then by arrival. */
  #waiting: Envelope[] = []
  #bytes = 0
  /** The last valid step of each dead incarnation, such as `S1.2`. */
  readonly #graves = new Map<string, number>()
  /** Envelopes to ignore when they arrive. */
  readonly #unwanted = new Set<MessageId>()

  constructor(onDiscarded: OnDiscarded, maxBytes = maxInboxBytes) {
    this.onDiscarded = onDiscarded
    this.#maxBytes = maxBytes
  }

  add(envelopes: readonly Envelope[]): void {
    for (const envelope of envelopes) {
      const size = envelopeBytes(envelope)
      if (this.#unwanted.size > 0 && this.#unwanted.delete(envelope.id)) continue
      if (this.#isZombie(envelope.id)) this.onDiscarded(envelope.id, 'olderIncarnation')
      else if (this.#bytes + size > this.#maxBytes) this.onDiscarded(envelope.id, 'overloaded')
      else {
        this.#bytes += size
        insert(this.#waiting, envelope)
      }
    }
  }

  /** Removes and returns everything due by `now`, the earliest first, then in order of arrival. */
  take(now: Micros): readonly Envelope[] {
    let count = 0
    while ((this.#waiting[count]?.due ?? Infinity) <= now) count++
    if (count === 0) return []
    const taken = this.#waiting.splice(0, count)
    for (const envelope of taken) this.#bytes -= envelopeBytes(envelope)
    return taken
  }

  /** When the next envelope is due; null if there is none. */
  nextDue(): Micros | null {
    return this.#waiting[0]?.due ?? null
  }

  /** Removes an envelope; false if it is not here. */
  remove(id: MessageId): boolean {
    return this.#keep((envelope) => envelope.id !== id).length > 0
  }

  /** Removes an envelope, or ignores it when it arrives. */
  forget(id: MessageId): void {
    if (!this.remove(id)) this.#unwanted.add(id)
  }

  /** Ignores everything that this incarnation of `peer` sent after its step `lastN`. */
  dropMessagesAfter(peer: Peer, incarnation: number, lastN: number): void {
    this.#graves.set(`${peer}.${incarnation}`, lastN)
    for (const { id } of this.#keep((envelope) => !this.#isZombie(envelope.id)))
      this.onDiscarded(id, 'olderIncarnation')
  }

  #isZombie(id: MessageId): boolean {
    if (this.#graves.size === 0) return false
    const { sender, incarnation, n } = originOf(id)
    return n > (this.#graves.get(`${sender}.${incarnation}`) ?? Infinity)
  }

  /** Removes and returns the envelopes that fail the test. */
  #keep(isGood: (envelope: Envelope) => boolean): readonly Envelope[] {
    const gone = this.#waiting.filter((envelope) => !isGood(envelope))
    if (gone.length > 0) this.#waiting = this.#waiting.filter(isGood)
    for (const envelope of gone) this.#bytes -= envelopeBytes(envelope)
    return gone
  }
}

type OnDiscarded = (id: MessageId, reason: DiscardReason) => void

/** The most bytes that may wait at one host. */
const maxInboxBytes = 16 * 1024 * 1024

/** Inserts an envelope behind everything that is due by then. */
function insert(waiting: Envelope[], envelope: Envelope): void {
  let place = waiting.length
  while (place > 0 && (waiting[place - 1]?.due ?? 0) > envelope.due) place--
  if (place === waiting.length) waiting.push(envelope)
  else waiting.splice(place, 0, envelope)
}

/** The approximate size of an envelope: its texts, plus a fixed amount. */
function envelopeBytes({ message }: Envelope): number {
  switch (message.type) {
    case 'ClientRequest':
      return 64 + message.command.length
    case 'ClientRead':
      return 64 + message.key.length
    case 'ClientResponse':
      return 64 + replyLength(message)
    case 'InstallSnapshot':
      return 64 + message.data.length
    case 'AppendEntries':
      return message.entries.reduce((sum, entry) => sum + entryBytes(entry), 64)
    default:
      return 64
  }
}

function replyLength({ outcome }: ClientResponse): number {
  if (outcome.type !== 'done') return 0
  const { reply } = outcome
  if (reply.type === 'ok') return reply.value?.length ?? 0
  return 'actual' in reply ? (reply.actual?.length ?? 0) : 0
}
