import type { Micros } from '../raft/index'
import { createInbox } from './inbox'
import { lossOnDelivery, withDropNext, type LinkRules } from './links'
import type { Message, MessageId, Peer } from './messages'
import type { Envelope } from './ports'
import type { DiscardReason, RecordedInput } from './report'
import type { Input } from './server'

/** An input, and its recorded form. */
export interface Gathered {
  readonly input: Input
  readonly recorded: RecordedInput
  /** When a message of the log's replication was due. null for all other inputs. */
  readonly due: Micros | null
}

/** Inputs that are recorded unchanged. */
export type Order = Exclude<Input, { readonly type: 'receive' }>

/** The conditions that decide which of the waiting inputs can be handled now. */
interface Moment {
  readonly at: Micros
  /** Whether a write is in progress. Then nothing comes before its completion. */
  readonly isWriting: boolean
  /** false while world time is paused. */
  readonly isRunning: boolean
  /** Whether a timer of the server has run out. */
  readonly isTimerDue: boolean
  /** The current rules. A message over a cut link is dropped on delivery. */
  readonly links: LinkRules
}

/**
 * Everything that waits for one server: the completion of its write, orders, and messages. `take` returns
 * them as one batch in that order, with `wake` last. During a write, the batch is empty.
 */
export interface Intake {
  order(order: Order): void
  /** Delivers one message with the next orders, whether or not it is due. */
  deliver(envelope: Envelope): void
  /** Whether orders are waiting. */
  hasOrders(): boolean
  /** The current write has succeeded or failed. */
  complete(completion: Order): void
  receive(envelopes: readonly Envelope[]): void
  /** Adds a message, unless it is here already. */
  put(envelope: Envelope): void
  take(moment: Moment): readonly Gathered[]
  /** When the next message is due; null if there is none. */
  nextDue(): Micros | null
  /** Drops one waiting message; false if it is not here. */
  discard(id: MessageId): boolean
  /** Ignores this message, now or when it arrives, without reporting it. */
  forget(id: MessageId): void
  /** Ignores everything that this incarnation of `peer` sent after its step `lastN`. */
  dropMessagesAfter(peer: Peer, incarnation: number, lastN: number): void
}

export function createIntake(onDiscarded: (id: MessageId, reason: DiscardReason) => void): Intake {
  const inbox = createInbox()
  let orders: Gathered[] = []
  let completion: Order | null = null

  /** Adds the messages that are due, except those that their link drops. */
  function addMessages(batch: Gathered[], { at, links }: Moment): void {
    for (const envelope of inbox.take(at)) {
      const loss = lossOnDelivery(links, envelope)
      if (loss === 'byHand') links = withDropNext(links, envelope.message.to, false)
      if (loss !== null) onDiscarded(envelope.id, loss)
      else batch.push(received(envelope.id, envelope.message, envelope.due))
    }
  }

  return {
    order: (order) => void orders.push(gatherOrder(order)),
    deliver({ id, message }) {
      inbox.forget(id)
      orders.push(received(id, message))
    },
    hasOrders: () => orders.length > 0,
    complete(landed) {
      completion = landed
    },
    receive: (envelopes) => inbox.add(envelopes, onDiscarded),
    put: (envelope) => inbox.put(envelope, onDiscarded),
    take(moment) {
      if (moment.isWriting && completion === null) return []
      const batch = completion === null ? orders : [gatherOrder(completion), ...orders]
      completion = null
      orders = []
      if (!moment.isRunning) return batch
      addMessages(batch, moment)
      if (moment.isTimerDue) batch.push(gatherOrder({ type: 'wake' }))
      return batch
    },
    nextDue: () => inbox.nextDue(),
    discard(id) {
      const isHere = inbox.remove(id)
      if (isHere) onDiscarded(id, 'byHand')
      return isHere
    },
    forget: (id) => inbox.forget(id),
    dropMessagesAfter: (peer, incarnation, lastN) =>
      inbox.dropMessagesAfter(peer, incarnation, lastN, onDiscarded),
  }
}

function received(id: MessageId, message: Message, due: Micros | null = null): Gathered {
  const isReplication = message.type === 'AppendEntries' || message.type === 'AppendEntriesResponse'
  return {
    input: { type: 'receive', message },
    recorded: { type: 'receive', message: id },
    due: isReplication ? due : null,
  }
}

function gatherOrder(input: Order): Gathered {
  return { input, recorded: input, due: null }
}
