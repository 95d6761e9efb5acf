import type { Operation } from '../../../core/kv/operation'
import type { AdminRequest, RaftOptions, ReadMode, ServerId, Timer } from '../../../core/raft/index'
import type { ClientId, Message, Peer } from '../../../core/server/messages'

/**
 * One choice of a clockless schedule, as plain data. Any list of moves can be run: a move or input that is not
 * possible at its turn is skipped. Moves refer to each other by `id`, so a shrinker can leave some out.
 */
export type FuzzMove = MoveBody & { readonly id: number }

type MoveBody =
  | {
      readonly type: 'step'
      readonly server: ServerId
      /** One batch. A write in progress completes first. */
      readonly inputs: readonly MoveInput[]
      /** Whether a write of this step stays in progress until the server's next move. */
      readonly defersWrite: boolean
    }
  | { readonly type: 'crash'; readonly server: ServerId }
  /** `keepsWrite`: the write that was in progress at the crash has reached the disk. */
  | { readonly type: 'restart'; readonly server: ServerId; readonly keepsWrite: boolean }
  | { readonly type: 'configure'; readonly options: Partial<RaftOptions> }

export type MoveInput =
  | Receive
  | { readonly type: 'timeout'; readonly timer: Timer }
  | { readonly type: 'ask'; readonly ask: AdminRequest | { readonly type: 'snapshot' } }
  | { readonly type: 'register'; readonly client: ClientId; readonly limit: number }
  | Write
  | {
      readonly type: 'read'
      readonly client: ClientId
      readonly serial: number
      readonly key: string
      readonly mode: ReadMode
    }

/** Names a message that was sent. If its move was left out, the one before it of that type and link arrives. */
export interface Receive {
  readonly type: 'receive'
  /** The position among all messages of the run, which is only a hint once moves were left out. */
  readonly index: number
  readonly sentBy: FuzzMove['id']
  readonly messageType: Message['type']
  readonly from: Peer
  readonly to: ServerId
}

/** A serial number that was used before makes it a retry, in the session of the first attempt. */
export interface Write {
  readonly type: 'write'
  readonly client: ClientId
  readonly serial: number
  readonly operation: Operation
}
