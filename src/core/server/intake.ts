import type { Log, Micros } from '../raft/index'
import type { Inbox } from './inbox'
import { lossOnDelivery, withDropNext, type LinkRules } from './links'
import type { Message, MessageId } from './messages'
import type { Envelope } from './ports'
import type { RecordedInput } from './report'
import type { Input, Order } from './server'

/** An input, and its recorded form. */
export interface Gathered {
  readonly input: Input
  readonly recorded: RecordedInput
  /** When a message of the log's replication was due. null for all other inputs. */
  readonly due: Micros | null
}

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
  readonly log: Log
}

/**
 * Everything that waits for one server: the completion of its write, orders, and messages. `take` returns
 * them as one batch in that order, with `wake` last. During a write, the batch is empty.
 */
export class Intake {
  readonly #inbox: Inbox
  #orders: Gathered[] = []
  #completion: Order | null = null

  constructor(inbox: Inbox) {
    this.#inbox = inbox
  }

  order(order: Order): void {
    this.#orders.push(gatherOrder(order))
  }

  /** Delivers one message with the next orders, whether or not it is due. */
  deliver({ id, message }: Envelope): void {
    this.#inbox.forget(id)
    this.#orders.push(received(id, message))
  }

  hasOrders(): boolean {
    return this.#orders.length > 0
  }

  /** The current write has succeeded or failed. */
  complete(completion: Order): void {
    this.#completion = completion
  }

  take(moment: Moment): readonly Gathered[] {
    const completion = this.#completion
    if (moment.isWriting && completion === null) return []
    const batch = completion === null ? this.#orders : [gatherOrder(completion), ...this.#orders]
    this.#completion = null
    this.#orders = []
    if (!moment.isRunning) return batch
    this.#addMessages(batch, moment)
    if (moment.isTimerDue) batch.push(gatherOrder({ type: 'wake' }))
    return batch
  }

  /** Adds the messages that are due, except those that their link drops. */
  #addMessages(batch: Gathered[], { at, links, log }: Moment): void {
    for (const envelope of this.#inbox.take(at)) {
      const loss = lossOnDelivery(links, envelope, log)
      if (loss === 'byHand') links = withDropNext(links, envelope.message.to, false)
      if (loss !== null) this.#inbox.onDiscarded(envelope.id, loss)
      else batch.push(received(envelope.id, envelope.message, envelope.due))
    }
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
