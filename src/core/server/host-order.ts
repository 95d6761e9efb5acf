import { unreachable } from '../lib/assert'
import type { RaftOptions, Rules, Timer } from '../raft/index'
import type { Host } from './host'
import type { LinkRules } from './links'
import type { MessageId } from './messages'
import type { Envelope } from './ports'
import type { ManualRequest } from './server'

/** An order of the user to a server's host. It is carried out at once, whether time is running or paused. */
export type HostOrder =
  | { readonly type: 'deliver'; readonly envelope: Envelope }
  /**
   * Puts the message into the server's inbox, unless it is there already, since no channel will deliver it.
   */
  | { readonly type: 'receive'; readonly envelope: Envelope }
  | { readonly type: 'forget'; readonly message: MessageId }
  | { readonly type: 'timeout'; readonly timer: Timer }
  | { readonly type: 'ask'; readonly ask: ManualRequest }
  | { readonly type: 'configure'; readonly options: RaftOptions; readonly rules: Rules }
  | { readonly type: 'links'; readonly links: LinkRules }
  | { readonly type: 'complete' }
  | { readonly type: 'setHolding'; readonly isHolding: boolean }
  | { readonly type: 'freeze' }
  | { readonly type: 'thaw' }

export function carryOut(host: Host, order: HostOrder): void {
  switch (order.type) {
    case 'deliver':
      return host.deliver(order.envelope)
    case 'receive':
      return host.put(order.envelope)
    case 'forget':
      return host.forget(order.message)
    case 'timeout':
      return host.timeout(order.timer)
    case 'ask':
      return host.ask(order.ask)
    case 'configure':
      return host.configure(order.options, order.rules)
    case 'links':
      return host.setLinks(order.links)
    case 'complete':
      return host.complete()
    case 'setHolding':
      return host.setHolding(order.isHolding)
    case 'freeze':
      return host.freeze()
    case 'thaw':
      return host.thaw()
    default:
      return unreachable(order)
  }
}
