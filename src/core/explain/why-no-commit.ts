import { commitRules, hasQuorum, votersOf, type Configuration, type ServerId } from '../raft/index'
import { configurationIn, countText, leaderOf, neededText, placedOf } from '../world/queries'
import type { World } from '../world/world'
import { contactOf, isInContact } from './contact'

/** The brief form leaves out what is needed. The form for scripts says "reaches", whichever direction is cut. */
type Form = 'full' | 'brief' | 'script'

/**
 * What keeps a command from being committed in this world, such as `S2 reaches 2 of 5 and needs 3`. Null if
 * nothing does. `server` is the server that is asked; null stands for whichever server leads. The screen counts the
 * quorum that the leader needs by `rules`; scripts always count a majority.
 */
export function whyNoCommit(
  world: World,
  server: ServerId | null,
  form: Form = 'script',
  rules = commitRules(world.rules),
): string | null {
  if (server === null) return whyNoLeaderCommits(world, form)
  const slot = world.servers[server]
  if (slot === undefined) return `there is no server ${server}`
  if (slot.status === 'frozen' || slot.status === 'starting') return `${server} is ${slot.status}`
  if (slot.server === null) return `${server} is down`
  if (slot.server.raft.role.type !== 'leader') return `${server} does not lead`
  const { configuration } = placedOf(slot)
  const isReached = (id: ServerId) => isInContact(world, server, id)
  const needs = form === 'script' ? undefined : rules
  if (hasQuorum(configuration, isReached, needs)) return null
  const reached = countText(configuration, ({ voters }) => voters.filter(isReached).length)
  const isWeak = needs?.isMajorityNeeded === false || needs?.areBothHalvesNeeded === false
  const needed = form === 'brief' || isWeak ? '' : ` and needs ${neededText(configuration)}`
  const contact = form === 'script' ? 'reaches' : contactOf(world, server, configuration)
  return `${server} ${contact} ${reached}${needed}`
}

function whyNoLeaderCommits(world: World, form: Form): string | null {
  const configuration = configurationIn(world)
  const needs = form === 'script' ? undefined : commitRules(world.rules)
  if (!hasQuorum(configuration, (id) => isUp(world, id), needs))
    return `no majority: ${notRunning(world, configuration)}`
  const leader = leaderOf(world)
  return leader === null ? 'there is no leader' : whyNoCommit(world, leader, form)
}

/** `S3 and S4 are down, S5 is frozen`. */
function notRunning(world: World, configuration: Configuration): string {
  const stateOf = (id: ServerId) => {
    const status = world.servers[id]?.status ?? 'down'
    return status === 'refused' ? 'down' : status
  }
  return ['down', 'frozen', 'starting']
    .flatMap((state) => {
      const ids = votersOf(configuration).filter((id) => stateOf(id) === state)
      const last = ids.pop()
      if (last === undefined) return []
      return ids.length === 0 ? `${last} is ${state}` : `${ids.join(', ')} and ${last} are ${state}`
    })
    .join(', ')
}

function isUp(world: World, id: ServerId): boolean {
  return world.servers[id]?.status === 'up'
}
