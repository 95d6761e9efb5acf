import { hasQuorum, votersOf, type Configuration, type ServerId } from '../raft/index'
import { ruleOf } from '../server/links'
import type { Peer } from '../server/messages'
import { isLinked } from '../world/partition'
import { configurationIn, countText, leaderOf, neededText, placedOf } from '../world/queries'
import type { World } from '../world/world'

/**
 * What keeps a command from being committed in this world, such as `S2 reaches 2 of 5 and needs 3`. Null if
 * nothing does. `server` is the server that is asked; null stands for whichever server leads. The brief
 * form leaves out what is needed.
 */
export function whyNoCommit(
  world: World,
  server: ServerId | null,
  form: 'full' | 'brief' = 'full',
): string | null {
  if (server === null) return whyNoLeaderCommits(world)
  const slot = world.servers[server]
  if (slot === undefined) return `there is no server ${server}`
  if (slot.status === 'frozen' || slot.status === 'starting') return `${server} is ${slot.status}`
  if (slot.server === null) return `${server} is down`
  if (slot.server.raft.role.type !== 'leader') return `${server} does not lead`
  const { configuration } = placedOf(slot)
  const isReached = (id: ServerId) => isUp(world, id) && canTalk(world, server, id)
  if (hasQuorum(configuration, isReached)) return null
  const reached = countText(configuration, ({ voters }) => voters.filter(isReached).length)
  const needed = form === 'full' ? ` and needs ${neededText(configuration)}` : ''
  return `${server} reaches ${reached}${needed}`
}

/** Whether any message can pass in each direction. */
export function canTalk(world: World, a: Peer, b: Peer): boolean {
  const passes = (from: Peer, to: Peer) => ruleOf(world.links, from, to).lossPercent < 100
  return a === b || (isLinked(world, a, b) && passes(a, b) && passes(b, a))
}

function whyNoLeaderCommits(world: World): string | null {
  const configuration = configurationIn(world)
  if (!hasQuorum(configuration, (id) => isUp(world, id)))
    return `no majority: ${notRunning(world, configuration)}`
  const leader = leaderOf(world)
  return leader === null ? 'there is no leader' : whyNoCommit(world, leader)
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
