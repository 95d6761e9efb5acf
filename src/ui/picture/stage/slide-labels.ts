import { isJoint, micros, type ServerId } from '../../../core/raft/index'
import { ownTime } from '../../../core/server/own-clock'
import { configurationIn, halvesOf } from '../../../core/world/queries'
import type { ServerSlot, World } from '../../../core/world/world'
import { copiesOf } from '../logs/copies'
import type { Parts, PictureSpec } from '../../parts/picture-context'
import { leaseLeft, roleWord, serverView, type ServerView } from '../../parts/server-view'
import { voteText } from '../../parts/vote-text'

/** Without roles, every running server is drawn as a follower is. */
export function viewWith(view: ServerView, parts: Parts): ServerView {
  if (parts.has('roles') || view.role === 'down') return view
  return { ...view, role: 'follower', standing: 'voter' }
}

/** The word beside the disc; empty for a role that is hidden. */
export function slideWord(view: ServerView, parts: Parts): string {
  return parts.has('roles') || view.status !== 'up' ? roleWord(view) : ''
}

/** The small lines of a server's label. */
export function slideNotes(world: World, id: ServerId, { parts, look }: PictureSpec): string[] {
  const [slot, view] = [world.servers[id], serverView(world, id)]
  if (slot === undefined || view === null) return []
  const lease = parts.has('lease') ? leaseText(slot, world.at) : ''
  const copies = parts.has('copies') && !parts.has('logs') ? copiesOf(world, look) : null
  return [
    view.status === 'down' && !parts.has('terms') ? '' : view.note,
    lease || (parts.has('roles') ? voteText(world, id, parts.has('tally')) : ''),
    parts.has('members') ? halvesText(world, id) : '',
    copies?.server === id ? `entry ${copies.index}: ${copies.text}` : '',
  ].filter(Boolean)
}

/** The accessible name of a server's button: all that is drawn, and nothing else. */
export function spokenOnSlide(world: World, id: ServerId, spec: PictureSpec): string {
  const view = serverView(world, id)
  if (view === null) return id
  const term = spec.parts.has('terms') && view.status !== 'down' ? `term ${view.term}` : ''
  const words = [id, slideWord(view, spec.parts), term, ...slideNotes(world, id, spec)]
  return words.filter(Boolean).join(', ')
}

function halvesText(world: World, id: ServerId): string {
  const configuration = configurationIn(world)
  if (!isJoint(configuration)) return ''
  return halvesOf(configuration)
    .flatMap(({ name, voters }) => (voters.includes(id) ? name : []))
    .join(' and ')
}

/** A leader's lease, or the promise of a follower on which it rests (thesis §4.2.3). */
function leaseText(slot: ServerSlot, now: number): string {
  const raft = slot.server?.raft
  const ms = (left: number) => `${Math.ceil(left / 1000)}\u00a0ms`
  if (raft?.role.type === 'leader') {
    const left = leaseLeft(slot, now)
    return left === null ? 'no lease' : left === 0 ? 'lease over' : `lease ${ms(left)}`
  }
  if (raft?.role.type !== 'follower' || !raft.options.sticky || raft.role.heardAt === null)
    return ''
  const own = ownTime(slot.clock, micros(now))
  const left = raft.role.heardAt + raft.options.electionTimeoutMin - own
  return left > 0 ? `no vote for ${ms(left)}` : ''
}
