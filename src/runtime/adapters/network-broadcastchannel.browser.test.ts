import type { Network } from '../../core/server/ports'
import {
  createBroadcastChannelNetwork,
  createServersNetwork,
  type Joining,
} from './network-broadcastchannel'
import { describeNetwork, type NetworkHarness } from './network.contract'
import type { WirePost } from './wire'

describeNetwork('BroadcastChannel', () => open(createBroadcastChannelNetwork))

describeNetwork('Servers', () => open(createServersNetwork))

function open(
  create: (joining: Joining & { readonly channel: string }) => Network,
): NetworkHarness {
  const channel = crypto.randomUUID()
  const stranger = new BroadcastChannel(channel)
  const networks = new Set<{ close(): void }>([stranger])
  return {
    join: (joining) => {
      const network = create({ ...joining, channel })
      networks.add(network)
      return network
    },
    post: (anything) => stranger.postMessage(Array.isArray(anything) ? wrap(anything) : anything),
    dispose: () => networks.forEach((network) => network.close()),
  }
}

/** A post with a valid outer form and arbitrary content. */
function wrap(envelopes: readonly unknown[]): WirePost {
  return { to: ['S1', 'S2', 'S3'], text: JSON.stringify({ lists: [], envelopes }) }
}
