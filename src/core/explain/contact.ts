import { votersOf, type Configuration, type ServerId } from '../raft/index'
import { isCut, ruleOf } from '../server/links'
import type { Peer } from '../server/messages'
import type { World } from '../world/world'

/**
 * The verb that is true of exactly the voters that a server can talk with. It "reaches" them if its messages arrive at
 * no others, and "hears from" them if only their messages arrive at it. A link may be cut in one direction.
 */
export type Contact = 'reaches' | 'hears from' | 'exchanges messages with'

export function contactOf(world: World, server: ServerId, configuration: Configuration): Contact {
  const oneWay = votersOf(configuration).filter(
    (id) => world.servers[id]?.status === 'up' && !canTalk(world, server, id),
  )
  if (!oneWay.some((id) => canSend(world, server, id))) return 'reaches'
  return oneWay.some((id) => canSend(world, id, server)) ? 'exchanges messages with' : 'hears from'
}

/** Whether a voter is awake, and messages can pass between it and a server in each direction. */
export function isInContact(world: World, server: ServerId, voter: ServerId): boolean {
  return world.servers[voter]?.status === 'up' && canTalk(world, server, voter)
}

/** Whether any message can pass in each direction. */
export function canTalk(world: World, a: Peer, b: Peer): boolean {
  return a === b || (canSend(world, a, b) && canSend(world, b, a))
}

/** Whether any message can pass in this direction. */
export function canSend({ links }: World, from: Peer, to: Peer): boolean {
  return !isCut(links, from, to) && ruleOf(links, from, to).lossPercent < 100
}
