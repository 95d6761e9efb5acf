import type { Envelope, Network } from '../../core/server/ports'
import { takePost, type Joining } from './network-broadcastchannel'

/** A channel in memory. Servers share one, clients another. */
export interface SimulatedHub {
  join(joining: Joining): Network
  /** Posts any value, as any page of the origin could do on a real channel. */
  post(anything: unknown): void
}

/**
 * Simulates a BroadcastChannel. `schedule` decides when each post reaches each member, by calling the
 * function it is given, in any order. Posts of one sender still arrive in the order they were sent.
 *
 * Envelopes are frozen, not copied: nobody may change them, and freezing is much cheaper. `isTrusted` skips
 * even that, and the check of their shape, for runs whose fold would reveal a fault.
 */
export function createSimulatedHub(
  schedule: (deliver: () => void) => void,
  { isTrusted }: { readonly isTrusted: boolean } = { isTrusted: false },
): SimulatedHub {
  const members = new Set<Member>()

  function deliver(take: () => void, sender: Member | null, member: Member): void {
    const queue = member.queues.get(sender) ?? []
    member.queues.set(sender, queue)
    queue.push(take)
    schedule(() => {
      const oldest = queue.shift()
      if (members.has(member)) oldest?.()
    })
  }

  /** Each member receives only the envelopes that are for it, since it would ignore the others. */
  function send(envelopes: readonly Envelope[], sender: Member): void {
    if (!members.has(sender)) return
    if (!isTrusted) freeze(envelopes)
    for (const member of members) {
      if (member === sender) continue
      const { joining } = member
      const own = envelopes.filter(({ message }) => message.to === joining.self)
      if (own.length === 0) continue
      const take = isTrusted ? () => joining.onEnvelopes(own) : () => takePost(joining, own)
      deliver(take, sender, member)
    }
  }

  return {
    join: (joining) => {
      const member: Member = { joining, queues: new Map() }
      members.add(member)
      return {
        send: (envelopes) => send(envelopes, member),
        close: () => members.delete(member),
      }
    },
    post: (anything) =>
      members.forEach((member) => deliver(() => takePost(member.joining, anything), null, member)),
  }
}

interface Member {
  readonly joining: Joining
  /** The posts on their way to this member by sender, oldest first. The key null stands for a stranger. */
  readonly queues: Map<Member | null, (() => void)[]>
}

function freeze(value: unknown): void {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return
  Object.freeze(value)
  const parts: readonly unknown[] = Array.isArray(value) ? value : Object.values(value)
  for (const part of parts) freeze(part)
}
