import { entryBytes, type Micros } from '../raft/index'
import { originOf, type ClientResponse, type MessageId, type Peer } from './messages'
import type { Envelope } from './ports'
import type { DiscardReason } from './report'

/**
 * Messages that have arrived at a host but are not delivered yet: each envelope waits until it is due. The
 * size is limited, and envelopes beyond it are refused. So is everything that a server sent after the last
 * step before its crash.
 */
export interface Inbox {
  /** Adds envelopes. Calls `onRefused` for each one that is refused. */
  add(envelopes: readonly Envelope[], onRefused: OnRefused): void
  /** Adds an envelope, unless it is here already. */
  put(envelope: Envelope, onRefused: OnRefused): void
  /** Removes and returns everything due by `now`, the earliest first, then in order of arrival. */
  take(now: Micros): readonly Envelope[]
  /** When the next envelope is due; null if there is none. */
  nextDue(): Micros | null
  /** Removes an envelope; false if it is not here. */
  remove(id: MessageId): boolean
  /** Removes an envelope, or ignores it when it arrives. */
  forget(id: MessageId): void
  /** Ignores everything that this incarnation of `peer` sent after its step `lastN`. */
  dropMessagesAfter(peer: Peer, incarnation: number, lastN: number, onRefused: OnRefused): void
}

type OnRefused = (id: MessageId, reason: DiscardReason) => void

/** The most bytes that may wait at one host. */
const maxInboxBytes = 16 * 1024 * 1024

export function createInbox(maxBytes: number = maxInboxBytes): Inbox {
  /** Sorted by due time, then by arrival. */
  let waiting: Envelope[] = []
  let bytes = 0
  /** The last valid step of each dead incarnation, such as `S1.2`. */
  const graves = new Map<string, number>()
  /** Envelopes to ignore when they arrive. */
  const unwanted = new Set<MessageId>()

  function isZombie(id: MessageId): boolean {
    if (graves.size === 0) return false
    const { sender, incarnation, n } = originOf(id)
    return n > (graves.get(`${sender}.${incarnation}`) ?? Infinity)
  }

  /** Removes and returns the envelopes that fail the test. */
  function keep(isGood: (envelope: Envelope) => boolean): readonly Envelope[] {
    const gone = waiting.filter((envelope) => !isGood(envelope))
    if (gone.length > 0) waiting = waiting.filter(isGood)
    for (const envelope of gone) bytes -= envelopeBytes(envelope)
    return gone
  }

  function remove(id: MessageId): boolean {
    return keep((envelope) => envelope.id !== id).length > 0
  }

  function add(envelopes: readonly Envelope[], onRefused: OnRefused): void {
    for (const envelope of envelopes) {
      const size = envelopeBytes(envelope)
      if (unwanted.size > 0 && unwanted.delete(envelope.id)) continue
      if (isZombie(envelope.id)) onRefused(envelope.id, 'olderIncarnation')
      else if (bytes + size > maxBytes) onRefused(envelope.id, 'overloaded')
      else {
        bytes += size
        insert(waiting, envelope)
      }
    }
  }

  return {
    add,
    put(envelope, onRefused) {
      remove(envelope.id)
      add([envelope], onRefused)
    },
    take(now) {
      let count = 0
      while (count < waiting.length && (waiting[count]?.due ?? Infinity) <= now) count++
      if (count === 0) return []
      const taken = waiting.splice(0, count)
      for (const envelope of taken) bytes -= envelopeBytes(envelope)
      return taken
    },
    nextDue: () => waiting[0]?.due ?? null,
    remove,
    forget(id) {
      if (!remove(id)) unwanted.add(id)
    },
    dropMessagesAfter(peer, incarnation, lastN, onRefused) {
      graves.set(`${peer}.${incarnation}`, lastN)
      for (const { id } of keep((envelope) => !isZombie(envelope.id)))
        onRefused(id, 'olderIncarnation')
    },
  }
}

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
