import { contactOf, isInContact } from '../../../core/explain/contact'
import {
  type QuorumRules,
  hasQuorum,
  isJoint,
  votersOf,
  type Configuration,
  type Rules,
  type ServerId,
} from '../../../core/raft/index'
import { configurationIn, leaderOf, placedOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import type { Connected, Reach, ServerReach } from './episode'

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
export function reachOf(world: World, server: ServerId, rules?: QuorumRules): ServerReach {
  const slot = world.servers[server]
  const configuration = slot === undefined ? configurationIn(world) : placedOf(slot).configuration
  const reach = votersWhere(configuration, (id) => isInContact(world, server, id), rules)
  return { ...reach, contact: contactOf(world, server, configuration) }
}

/** The running voter that is connected to the most others, if they are a majority together. The leader wins a tie. */
export function bestConnected(world: World): Connected | null {
  const configuration = configurationIn(world)
  const leader = leaderOf(world)
  const all = votersOf(configuration).flatMap((server) => {
    const { voters, isQuorum } = votersWhere(configuration, (id) => isInContact(world, server, id))
    const others = voters.filter((id) => id !== server)
    return isQuorum && voters.includes(server) ? [{ server, others }] : []
  })
  const most = Math.max(...all.map(({ others }) => others.length))
  const best = all.filter(({ others }) => others.length === most)
  return best.find(({ server }) => server === leader) ?? best[0] ?? null
}
