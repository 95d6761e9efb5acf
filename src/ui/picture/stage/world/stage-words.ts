import { contactOf, isInContact } from '../../../../core/explain/contact'
import { sidesText } from '../../../../core/explain/network-words'
import { count, counts, listed } from '../../../../core/explain/words'
import {
  hasQuorum,
  lastPosition,
  isJoint,
  term,
  votersOf,
  type ServerId,
  type Term,
} from '../../../../core/raft/index'
import { isCut } from '../../../../core/server/links'
import { partitionOf } from '../../../../core/world/partition'
import {
  configurationIn,
  currentTermOf,
  halvesOf,
  leaderOf,
  leadersOf,
  membersOf,
  placedOf,
  serversOf,
  standingOf,
} from '../../../../core/world/queries'
import { countText, quorumText } from '../../../../core/world/quorum-texts'
import type { ServerSlot, World } from '../../../../core/world/world'

/** The headline above the stage: who leads, and what is wrong with the cluster. At most two sentences. */
export interface Headline {
  readonly sentence: string
  readonly detail: string
}

export function headlineOf(world: World | null): Headline {
  if (world === null) return { sentence: 'The servers are starting.', detail: '' }
  return {
    sentence: leadership(world),
    detail: [upOf(world), membersNote(world), cutsOf(world)].filter(Boolean).join(', '),
  }
}

function leadership(world: World): string {
  const leaders = leadersOf(world)
  if (leaders.length > 1) return severalLeaders(world, leaders)
  const leader = leaderOf(world)
  // A leader counts by its own log, even if it was replaced.
  const { configuration } = membersOf(world, leader ?? undefined)
  const voters = votersOf(configuration)
  const up = voters.filter((id) => world.servers[id]?.server != null)
  const isUp = (id: ServerId) => up.includes(id)
  if (leader !== null) {
    const term = world.servers[leader]?.server?.raft.currentTerm ?? 0
    if (world.servers[leader]?.status === 'frozen')
      return `${leader} leads term ${term} but is frozen.`
    const isHeard = (id: ServerId) => isInContact(world, leader, id)
    const heard = countText(configuration, (half) => half.voters.filter(isHeard).length)
    return hasQuorum(configuration, isHeard)
      ? `${leader} leads term ${term}.`
      : `${leader} leads term ${term} but ${contactOf(world, leader, configuration)} ${heard}.`
  }
  const isUpSoon = (id: ServerId) => isUp(id) || world.servers[id]?.status === 'starting'
  if (!hasQuorum(configuration, isUpSoon))
    return `No leader: ${quorumText(configuration)} must be running.`
  if (!hasQuorum(configuration, isUp)) return 'The servers are starting.'
  const having = (role: string) =>
    up.filter((id) => world.servers[id]?.server?.raft.role.type === role)
  const split = splitVoteIn(world)
  if (split !== null)
    return `No leader: ${listed(split.candidates, 9)} split the votes of term ${split.term}.`
  const isPreVote = having('candidate').length === 0
  const asking = having(isPreVote ? 'preCandidate' : 'candidate')
  if (asking.length === 0) return 'No leader. Writes have to wait.'
  const asks = `${listed(asking, 9)} ${asking.length === 1 ? 'asks' : 'ask'}`
  return `No leader. ${asks} for ${isPreVote ? 'pre-votes' : 'votes'}.`
}

/** The leader of an older term may not know of the newer one yet. Only one of them can commit entries. */
function severalLeaders(world: World, leaders: readonly ServerSlot[]): string {
  let hasMajority = false
  const parts = leaders.map((leader) => {
    const said = `${leader.id} in term ${currentTermOf(leader)}`
    if (leader.status === 'frozen') return `${said}, frozen`
    const isFollowing = (slot: ServerSlot) =>
      isInContact(world, leader.id, slot.id) && currentTermOf(slot) <= currentTermOf(leader)
    const followers = Object.values(world.servers).filter(isFollowing)
    const isIn = (id: ServerId) => followers.some((each) => each.id === id)
    const { configuration } = placedOf(leader)
    if (hasQuorum(configuration, isIn)) {
      hasMajority = true
      return `${said} with a majority`
    }
    return `${said} without${hasMajority ? '' : ' a majority'}`
  })
  return `${counts[leaders.length] ?? leaders.length} leaders: ${parts.join(', ')}.`
}

/** Both majorities during joint consensus, else the learners. */
function membersNote(world: World): string {
  const configuration = configurationIn(world)
  if (isJoint(configuration)) {
    return halvesOf(configuration)
      .map(({ name, needed, voters }) => `${name} majority ${needed} of ${voters.length}`)
      .join(', ')
  }
  const learners = serversOf(world).filter((id) => standingOf(configuration, id) === 'learner')
  if (learners.length === 0) return ''
  return `${listed(learners, 9)} ${learners.length === 1 ? 'is a learner' : 'are learners'}`
}

function upOf(world: World): string {
  const ids = serversOf(world)
  const withStatus = (status: string) => ids.filter((id) => world.servers[id]?.status === status)
  const frozen = withStatus('frozen')
  const up = withStatus('up').length + frozen.length
  const said = up === ids.length && up > 1 ? `all ${up} running` : `${up} of ${ids.length} running`
  return frozen.length === 0 ? said : `${said}, ${frozen.join(' ')} frozen`
}

/** Describes the cut links: the sides if they form a partition, else each link. */
function cutsOf(world: World): string {
  const ids = serversOf(world)
  const cuts: string[] = []
  ids.forEach((a, i) => {
    for (const b of ids.slice(i + 1)) {
      const there = isCut(world.links, a, b)
      const back = isCut(world.links, b, a)
      if (there && back) cuts.push(`${a}–${b} cut`)
      else if (there || back) cuts.push(there ? `${a}→${b} cut` : `${b}→${a} cut`)
    }
  })
  const sides = partitionOf(world)
  if (sides.length > 0) return `partitioned: ${sidesText(sides)}`
  return cuts.length <= 2 ? cuts.join(', ') : count(cuts.length, 'link is', 'links are') + ' cut'
}

/** An election that no candidate can win any more. */
interface SplitVote {
  readonly term: Term
  readonly candidates: readonly ServerId[]
}

/**
 * The split vote of the latest term: several candidates have votes, and none can still reach a majority (§5.2).
 * Null while a candidate can still win, and for a term that had a leader, even if that leader has crashed.
 */
function splitVoteIn(world: World): SplitVote | null {
  const slots = Object.values(world.servers)
  // A vote that was cast stays cast, even if a disk has lost it since.
  const stateOf = ({ server, disk }: ServerSlot) => server?.raft ?? disk
  const latest = term(Math.max(...slots.map((slot) => stateOf(slot).currentTerm)))
  const votes = new Map(
    slots.map((slot) => {
      const { currentTerm, votedFor } = stateOf(slot)
      return [slot.id, currentTerm === latest ? votedFor : null] as const
    }),
  )
  const candidates = slots.filter(({ id }) => votes.get(id) === id)
  const mayHaveLostVote = (slot: ServerSlot) =>
    votes.get(slot.id) === null &&
    slot.incarnation > 1 &&
    (slot.server !== null || [0, latest].includes(slot.disk.currentTerm))
  const canWin = (candidate: ServerSlot) => {
    const mayVote = ({ id, server }: ServerSlot) =>
      votes.get(id) === null && server !== null && candidate.server !== null
    const counted = slots.filter(
      (slot) => votes.get(slot.id) === candidate.id || mayVote(slot) || mayHaveLostVote(slot),
    )
    return hasQuorum(placedOf(candidate).configuration, (id) =>
      counted.some((slot) => slot.id === id),
    )
  }
  const hadLeader = slots.some((slot) => lastPosition(stateOf(slot).log).term === latest)
  if (hadLeader || candidates.length < 2 || candidates.some(canWin)) return null
  return { term: latest, candidates: candidates.map(({ id }) => id) }
}
