import type { ServerId } from '../raft/index'
import type { MessageId } from '../server/messages'

/** One step of a future. A server that a step needs is restarted if it has crashed. */
export type PlanStep =
  /** The server crashes before its write is durable. */
  | { readonly type: 'loseWrite'; readonly server: ServerId }
  /** The server restarts, and finds the write that its crash had interrupted. */
  | { readonly type: 'findWrite'; readonly server: ServerId }
  | { readonly type: 'deliver'; readonly server: ServerId; readonly message: MessageId }
  /** The server wins a new highest term with these votes. */
  | { readonly type: 'elect'; readonly server: ServerId; readonly voters: readonly ServerId[] }
  /** The leader gets an entry of its own term, unless it has one. */
  | { readonly type: 'append'; readonly server: ServerId }
  /** The follower accepts the leader's log up to the index, and no further. */
  | {
      readonly type: 'replicate'
      readonly server: ServerId
      readonly leader: ServerId
      readonly index: number
    }
