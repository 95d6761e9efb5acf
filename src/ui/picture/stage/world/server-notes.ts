import { isJoint, lastIndex, micros, type ServerId } from '../../../../core/raft/index'
import { ownTime } from '../../../../core/server/own-clock'
import {
  configurationIn,
  halvesOf,
  logOf,
  membersOf,
  placedOf,
  standingOf,
} from '../../../../core/world/queries'
import type { ServerSlot, World } from '../../../../core/world/world'
import type { Parts, PictureSpec } from '../../../parts/picture-context'
import {
  leaseLeft,
  roleWord,
  roleWords,
  serverView,
  type ServerView,
} from '../../../parts/server/server-view'
import { voteText } from '../../../parts/server/vote-text'
import type { Step } from '../../layout/stage-context'
import { countsAt, showsVotes } from './server-counts'

/** A server's role or membership in a word, unless its disc shows that well enough. */
export function standingWord(world: World, id: ServerId, parts: Parts): string {
  const view = serverView(world, id)
  if (view?.status === 'starting') return 'starting'
  if (view === null || !parts.has('roles')) return ''
  if (view.role === 'outside' && isJoining(world, id)) return 'joining'
  if (view.role === 'follower' && isNewVoter(world, id)) return 'new voter'
  return ['learner', 'outside', 'preCandidate'].includes(view.role) ? roleWords[view.role] : ''
}

/** Whether the cluster has added a server that does not have that entry yet. */
function isJoining(world: World, id: ServerId): boolean {
  const { configuration, index } = membersOf(world)
  // An entry that is not committed may be the server's own attempt to leave.
  const own = membersOf(world, id)
  return standingOf(configuration, id) !== 'outside' && own.isCommitted && own.index < index
}

/** The role in a spoken name; empty for one that is hidden. */
function slideWord(view: ServerView, parts: Parts): string {
  return parts.has('roles') || view.status !== 'up' ? roleWord(view) : ''
}

/** The notes in a server's accessible name. */
function slideNotes(world: World, id: ServerId, spec: PictureSpec, step: Step): string[] {
  const { parts } = spec
  const [slot, view] = [world.servers[id], serverView(world, id)]
  if (slot === undefined || view === null) return []
  const lease = parts.has('lease') ? leaseText(slot, world.at) : ''
  // The votes for a candidate are among its counts.
  const isVoter = parts.has('roles') && view.tally === ''
  return [
    view.status === 'down' && !parts.has('terms') ? '' : view.note,
    lease || (isVoter ? voteText(world, id, showsVotes(spec, step, view.term)) : ''),
    parts.has('members') ? halvesText(world, id) : '',
  ].filter(Boolean)
}

/** The line that tells where the leader's log disagrees with a server's own about its membership. */
export function otherStandingText(world: World, id: ServerId, parts: Parts): string {
  const isShown = parts.has('members') && parts.has('roles')
  return isShown ? (serverView(world, id)?.otherStanding ?? '') : ''
}

/** The accessible name of a server's button: all that is drawn, and nothing else. */
export function spokenOnSlide(world: World, id: ServerId, spec: PictureSpec, step: Step): string {
  const view = serverView(world, id)
  if (view === null) return id
  const term = spec.parts.has('terms') && view.status !== 'down' ? `term ${view.term}` : ''
  const words = [
    id,
    slideWord(view, spec.parts),
    term,
    ...countsAt(world, id, spec, step).map(({ text }) => text),
    ...slideNotes(world, id, spec, step),
    otherStandingText(world, id, spec.parts),
  ]
  return words.filter(Boolean).join(', ')
}

export function halvesText(world: World, id: ServerId): string {
  const configuration = configurationIn(world)
  if (!isJoint(configuration)) return ''
  return halvesOf(configuration)
    .flatMap(({ name, voters }) => (voters.includes(id) ? name : []))
    .join(' and ')
}

/** A leader's lease, or the promise of a follower on which it rests (thesis §4.2.3). */
export function leaseText(slot: ServerSlot, now: number): string {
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

/** Whether the newest entry of the cluster made this server a voter, and it knows that. It stays marked until the next entry. */
export function isNewVoter(world: World | null, id: ServerId): boolean {
  const holder = world && membersOf(world).of
  const slot = holder === null ? undefined : world?.servers[holder]
  const [before, last] = slot?.server?.raft.configurations.slice(-2) ?? []
  const own = world?.servers[id]
  if (own === undefined || slot === undefined || before === undefined || last === undefined)
    return false
  // A server that has just joined doesn't know which of the others voted before.
  if (before.configuration.voters.length === 0 && id !== holder) return false
  return (
    last.index === lastIndex(logOf(slot)) &&
    standingOf(placedOf(own).configuration, id) === 'voter' &&
    standingOf(last.configuration, id) === 'voter' &&
    standingOf(before.configuration, id) !== 'voter'
  )
}
