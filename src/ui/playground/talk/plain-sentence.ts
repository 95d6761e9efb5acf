import { listed } from '../../../core/explain/words'
import { leaderOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { isDown } from '../../actions/server-actions'
import type { Parts } from '../../parts/picture-context'

/** How things stand, for a learner who has not met the story's terms and majorities. It names a leader only if the picture does. */
export function plainSentence(world: World, parts: Parts): string {
  const slots = Object.values(world.servers)
  const down = slots.filter(isDown).map(({ id }) => id)
  const leader = leaderOf(world)
  const faults = [
    down.length === 0
      ? 'All servers run.'
      : `${listed(down, slots.length)} ${down.length === 1 ? 'is' : 'are'} down.`,
    world.links.cuts.length > 0 && 'Some links are cut.',
  ]
  const [leads, waits] = parts.has('roles')
    ? [`${leader} leads.`, 'Nobody leads.']
    : ['You can write.', 'Writes have to wait.']
  const next = leader === null ? `${waits} Press › to let time pass.` : leads
  return [...faults, next].filter(Boolean).join(' ')
}
