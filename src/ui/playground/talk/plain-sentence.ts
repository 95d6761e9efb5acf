import { whyNoCommit } from '../../../core/explain/why-no-commit'
import { listed } from '../../../core/explain/words'
import type { ServerId } from '../../../core/raft/index'
import { leaderOf, leadersOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { bestConnected } from '../../../playground/story/facts/reach'
import { isDown } from '../../actions/server-actions'
import type { Parts } from '../../parts/picture-context'

/** How things stand, for a learner who has not met the story's terms and majorities. It calls a server the leader only if the picture does. */
export function plainSentence(world: World, parts: Parts): string {
  const slots = Object.values(world.servers)
  const down = slots.filter(isDown).map(({ id }) => id)
  const faults = [
    down.length === 0
      ? 'All servers run.'
      : `${listed(down, slots.length)} ${down.length === 1 ? 'is' : 'are'} down.`,
    world.links.cuts.length > 0 && 'Some links are cut.',
  ]
  return [...faults, outlook(world, parts.has('roles'))].filter(Boolean).join(' ')
}

function outlook(world: World, hasRoles: boolean): string {
  const leader = leaderOf(world)
  if (whyNoCommit(world, null) === null) {
    const cutOff = cutOffWithWrite(world)
    if (cutOff !== undefined)
      return `${cutOff} reaches too few others to finish a write. ${leader} can take new ones.`
    return hasRoles ? `${leader} leads.` : 'You can write.'
  }
  if (bestConnected(world) === null) return 'Too few can work together, so no write can finish.'
  const obstacle = leader === null ? 'Nobody leads.' : `${leader} reaches too few others.`
  return `${hasRoles ? obstacle : 'Writes have to wait.'} Press › to let time pass.`
}

/** A leader that has taken a write, and cannot commit it. */
function cutOffWithWrite(world: World): ServerId | undefined {
  return leadersOf(world).find(
    ({ id, status, server }) =>
      status === 'up' &&
      server !== null &&
      server.waiting.length > 0 &&
      whyNoCommit(world, id) !== null,
  )?.id
}
