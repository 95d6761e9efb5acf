import { canTalk, contactOf, isInContact } from '../../../core/explain/contact'
import {
  type QuorumRules,
  hasQuorum,
  isJoint,
  isVoter,
  votersOf,
  type Configuration,
  type Rules,
  type ServerId,
} from '../../../core/raft/index'
import {
  configurationIn,
  currentLeaderOf,
  leaderOf,
  placedOf,
  serversOf,
} from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import type { Connected, Reach, ServerReach } from './fact'
import type { Observer } from './observer'

/** The voters that pass a test. */
export function votersWhere(
  world: World,
  configuration: Configuration,
  isCounted: (id: ServerId) => boolean,
  rules?: QuorumRules,
): Reach {
  const voters = votersOf(configuration).filter(isCounted)
  const hasNonVoters = serversOf(world).some((id) => !isVoter(configuration, id))
  const isQuorum = hasQuorum(configuration, isCounted, rules)
  return { voters, configuration, hasNonVoters, isQuorum }
}

/** Whether fewer servers than a majority of this configuration can commit an entry, because a rule is off. */
export function isQuorumWeak(rules: Rules, configuration: Configuration): boolean {
  return !rules.majorityCommits || (!rules.bothHalvesDecide && isJoint(configuration))
}

/** The voters that run and can exchange messages with a server, in that server's configuration. */
export function reachOf(world: World, server: ServerId, rules?: QuorumRules): ServerReach {
  const slot = world.servers[server]
  const configuration = slot === undefined ? configurationIn(world) : placedOf(slot).configuration
  const reach = votersWhere(world, configuration, (id) => isInContact(world, server, id), rules)
  return { ...reach, contact: contactOf(world, server, configuration) }
}

/** The running voter that is connected to the most others, if they are a majority together. The leader wins a tie. */
export function bestConnected(world: World): Connected | null {
  const configuration = configurationIn(world)
  const leader = leaderOf(world)
  const all = votersOf(configuration).flatMap((server) => {
    const { voters, isQuorum } = votersWhere(world, configuration, (id) =>
      isInContact(world, server, id),
    )
    const others = voters.filter((id) => id !== server)
    const isWhole = others.every((a) => others.every((b) => canTalk(world, a, b)))
    return isQuorum && voters.includes(server) ? [{ server, others, isWhole }] : []
  })
  const most = Math.max(...all.map(({ others }) => others.length))
  const best = all.filter(({ others }) => others.length === most)
  return best.find(({ server }) => server === leader) ?? best[0] ?? null
}

/** The leader, unless a later term has had one. Without a no-op, only the observer knows of a leader that wrote nothing. */
export function latestLeader({ world, known }: Observer): ServerId | null {
  const leader = currentLeaderOf(world)
  const raft = leader === null ? undefined : world.servers[leader]?.server?.raft
  return raft !== undefined && raft.currentTerm >= known.ledTerm ? leader : null
}
