import type { MessageId } from '../server/messages'
import type { Envelope } from '../server/ports'
import type { ClientHost } from './host'

/** An order of the user to a client's host while time is paused. */
export type ClientOrder =
  | { readonly type: 'deliver'; readonly envelope: Envelope }
  /** Puts the message into the client's inbox, since no channel will deliver it. */
  | { readonly type: 'receive'; readonly envelope: Envelope }
  | { readonly type: 'forget'; readonly message: MessageId }
  | { readonly type: 'wake' }

export function carryOutAtClient(host: ClientHost, order: ClientOrder): void {
  switch (order.type) {
    case 'deliver':
      return host.deliver(order.envelope)
    case 'receive':
      return host.receive([order.envelope])
    case 'forget':
      return host.forget(order.message)
    case 'wake':
      return host.wake()
  }
}
