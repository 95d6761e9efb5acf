import { commitRules, hasQuorum, type ServerId } from '../raft/index'
import { placedOf } from '../world/queries'
import { countText, neededText } from '../world/quorum-texts'
import type { World } from '../world/world'
import { contactOf, isInContact } from './contact'

/** The brief form leaves out what is needed. The form for scripts says "reaches", whichever direction is cut. */
export type Form = 'full' | 'brief' | 'script'

/**
 * What keeps one server from committing, such as `S2 reaches 2 of 5 and needs 3`. Null if nothing does. The screen
 * counts the quorum that the leader needs by `rules`; scripts always count a majority.
 */
export function serverObstacle(
  world: World,
  server: ServerId,
  form: Form,
  rules = commitRules(world.rules),
): string | null {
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
