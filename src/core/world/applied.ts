import type { ClientEffect } from '../client/client'
import type { ServerDecision } from '../server/step'
import type { InFlight, ServerSlot, World } from './world'

/** The result of applying one record: the next world, and what happened. */
export interface Applied {
  readonly world: World
  /** The server's decisions in this step. */
  readonly decisions: readonly ServerDecision[]
  /** Messages sent in this step that will arrive. */
  readonly sent: readonly InFlight[]
  /** Messages sent in this step that were lost on their link. */
  readonly lost: readonly InFlight[]
  /** Messages that this record took out of flight: received or discarded. */
  readonly taken: readonly InFlight[]
  /** Client operations that ended with this record. */
  readonly settled: readonly Settled[]
  /** A sentence if the fold differs from the run, else null. */
  readonly divergence: string | null
}

export type Settled = Extract<ClientEffect, { readonly type: 'settled' }>

/** The result of a record that only changes the world. */
export function quietly(world: World, divergence: string | null = null): Applied {
  return { world, decisions: [], sent: [], lost: [], taken: [], settled: [], divergence }
}

/** Changes some fields of one server's slot. */
export function withSlot(world: World, id: string, change: Partial<ServerSlot>): World {
  const slot = world.servers[id as ServerSlot['id']]
  if (slot === undefined) return world
  return { ...world, servers: { ...world.servers, [id]: { ...slot, ...change } } }
}
