import {
  type QuorumRules,
  hasQuorum,
  isJoint,
  votersOf,
  type Configuration,
  type Rules,
  type ServerId,
} from '../../../core/raft/index'
import { isCut, ruleOf } from '../../../core/server/links'
import { configurationIn, placedOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import type { Reach } from './episode'

/** The voters that pass a test. */
export function votersWhere(
  configuration: Configuration,
  isCounted: (id: ServerId) => boolean,
  rules?: QuorumRules,
): Reach {
  const voters = votersOf(configuration).filter(isCounted)
  return { voters, configuration, isQuorum: hasQuorum(configuration, isCounted, rules) }
}

/** Whether fewer servers than a majority of this configuration can commit an entry, because a rule is off. */
export function isQuorumWeak(rules: Rules, configuration: Configuration): boolean {
  return !rules.majorityCommits || (!rules.bothHalvesDecide && isJoint(configuration))
}

/** The voters that run and can exchange messages with a server, in that server's configuration. */
export function reachOf(world: World, server: ServerId, rules?: QuorumRules): Reach {
  const { links, servers } = world
  const slot = servers[server]
  const passes = (from: ServerId, to: ServerId) =>
    !isCut(links, from, to) && ruleOf(links, from, to).lossPercent < 100
  const isReached = (id: ServerId) =>
    servers[id]?.status === 'up' && (id === server || (passes(server, id) && passes(id, server)))
  const configuration = slot === undefined ? configurationIn(world) : placedOf(slot).configuration
  return votersWhere(configuration, isReached, rules)
}
