import type { Peer } from '../../core/server/messages'
import type { Network, OnEnvelopes } from '../../core/server/ports'
import { serverNames } from '../../core/world/bounds'
import { readPost } from './post'
import { packPost, unpackPost } from './wire'

/** What a peer needs to join a network. */
export interface Joining {
  /** The peer's name. Envelopes for others are ignored. */
  readonly self: Peer
  /** Called once for each post that has envelopes for this peer, in the order of the posts. */
  readonly onEnvelopes: OnEnvelopes
  /** Called with a sentence if something arrived that no peer of this project sends. */
  readonly onMalformed: (reason: string) => void
}

/**
 * A network over a BroadcastChannel. It connects all tabs and workers of the origin that know the channel's
 * name.
 *
 * Every member pays for every post, so servers and clients have separate channels. Posts of one sender arrive
 * in order, even after the sender has died. This adapter loses, delays and copies nothing: the sender's host
 * has decided that, and `due` only travels along.
 */
export function createBroadcastChannelNetwork(
  joining: Joining & { readonly channel: string },
): Network {
  const channel = new BroadcastChannel(joining.channel)
  let isOpen = true
  channel.onmessage = ({ data }: MessageEvent<unknown>) =>
    takePost(joining, unpackPost(joining.self, data))
  channel.onmessageerror = () => joining.onMalformed('A post could not be read.')
  return {
    send: (envelopes) => {
      if (isOpen && envelopes.length > 0) channel.postMessage(packPost(envelopes))
    },
    close: () => {
      isOpen = false
      channel.close()
    },
  }
}

/**
 * A network of servers, with a channel for each two of them, and a common one for posts to several. On a single
 * channel, every answer to the leader would wake up all other servers. A post to several may overtake one to a single
 * server, which hosts don't mind: each message waits until it is due.
 */
export function createServersNetwork(joining: Joining & { readonly channel: string }): Network {
  const { channel, self } = joining
  const common = createBroadcastChannelNetwork(joining)
  const pairs = new Map<Peer, Network>()
  for (const peer of serverNames.filter((name) => name !== self)) {
    const pair = `${channel}/${[self, peer].toSorted().join('-')}`
    pairs.set(peer, createBroadcastChannelNetwork({ ...joining, channel: pair }))
  }
  return {
    send(envelopes) {
      const [to, ...others] = new Set(envelopes.map(({ message }) => message.to))
      const pair = to !== undefined && others.length === 0 ? pairs.get(to) : undefined
      const network = pair ?? common
      network.send(envelopes)
    },
    close() {
      common.close()
      for (const pair of pairs.values()) pair.close()
    },
  }
}

/** Passes on the envelopes of a post that are for this peer. */
export function takePost({ self, onEnvelopes, onMalformed }: Joining, post: unknown): void {
  const { envelopes, malformed } = readPost(self, post)
  if (malformed !== null) onMalformed(malformed)
  if (envelopes.length > 0) onEnvelopes(envelopes)
}
