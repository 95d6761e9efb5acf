import type { Micros } from '../raft/index'
import type { ClientId, MessageId } from '../server/messages'
import type { DiscardReport } from '../server/report'
import type { ClientInput, NewClient } from './client'

/** A message is recorded by its id only, and every other input unchanged. */
export type RecordedClientInput =
  | Exclude<ClientInput, { readonly type: 'receive' }>
  | { readonly type: 'receive'; readonly message: MessageId }

/** A client started. */
export interface ClientBootReport extends Omit<NewClient, 'id'> {
  readonly type: 'clientBoot'
  readonly client: ClientId
  readonly at: Micros
}

/** One step of a client. */
export interface ClientStepReport {
  readonly type: 'clientStep'
  readonly client: ClientId
  readonly n: number
  readonly at: Micros
  readonly inputs: readonly RecordedClientInput[]
}

export type ClientReport = ClientBootReport | ClientStepReport | DiscardReport
