import { digest } from '../../../core/lib/digest'
import { isJoint } from '../../../core/raft/index'
import type { Fact, FactOf, Incident } from '../facts/fact'
import { changeOf } from '../facts/faults'
import {
  begin,
  countsOf,
  grow,
  isSameAct,
  lastTold,
  tally,
  total,
  without,
  type Episode,
  type Episodes,
} from './episodes'
import { tellCommand } from './tell-commands'
import { tellDeposition, tellElection } from './tell-elections'

/**
 * Chooses the steps of the story: returns the episodes with one more fact. It sees nothing but facts.
 *
 * Invariant: once the user has acted after an episode, its moment and its sentence stay, until it is summed up.
 */
export function tell(episodes: Episodes, fact: Fact): Episodes {
  switch (fact.type) {
    case 'command':
      return tellCommand(episodes, fact)
    case 'vote':
      return tellElection(episodes, fact)
    case 'stepDown':
      return tellDeposition(episodes, fact) ?? begin(episodes, fact, fact)
    case 'members':
      return tellMembers(episodes, fact)
    case 'replacement':
      return tellReplacement(episodes, fact)
    case 'detail':
      return fact.detail.type === 'matchSent' ? tellMatch(episodes, fact) : episodes
    case 'sum':
      return tally(episodes, fact, fact.counts)
    case 'load': {
      const own = episodes.filter(
        (each) => each.type === 'command' && each.command.from >= fact.from,
      )
      return tally(without(episodes, own), fact, total(own.map(countsOf)))
    }
    default: {
      const last = lastTold(episodes)
      const both =
        last && (!fact.isAct || isSameAct(last.event, fact.event)) && together(last, fact)
      return both ? grow(episodes, fact, last, both) : begin(episodes, fact, fact)
    }
  }
}

/** A follower's answer joins the trail of its repair. The step's moment stays where the log has changed. */
function tellMatch(episodes: Episodes, fact: FactOf<'detail'>): Episodes {
  const last = episodes.at(-1)
  const isOwn = last?.trail.some((each) => each.type === 'detail' && each.subject === fact.subject)
  return last && isOwn ? episodes.with(-1, { ...last, trail: [...last.trail, fact] }) : episodes
}

/** A change's step grows until its commit is known to all, unless it waits or something else is told meanwhile. */
function tellMembers(episodes: Episodes, fact: FactOf<'members'>): Episodes {
  const last = lastTold(episodes)
  const isOwn =
    last?.type === 'members' &&
    last.index === fact.index &&
    last.obstacle === null &&
    digest(last.after) === digest(fact.after)
  if (isOwn && (fact.stage === 'committed' || fact.stage === 'learned'))
    return grow(episodes, fact, last, fact)
  return fact.stage === 'learned' ? episodes : begin(episodes, fact, fact)
}

/** Servers that replace the same entries are one step. The old leader may step down between two of them. */
function tellReplacement(episodes: Episodes, fact: FactOf<'replacement'>): Episodes {
  const last = episodes.findLast(({ type }) => !['sum', 'stepDown', 'catchUp'].includes(type))
  const isSame =
    last?.type === 'replacement' &&
    last.fromIndex === fact.fromIndex &&
    last.oldTerm === fact.oldTerm &&
    last.wasCommitted === fact.wasCommitted &&
    last.isDeleted === fact.isDeleted &&
    last.writes.count === fact.writes.count
  if (!isSame) return begin(episodes, fact, fact)
  const undone = last.undone ?? fact.undone
  return grow(episodes, fact, last, { ...fact, undone, servers: serversOf(last, fact) })
}

/** An episode and a fact as one, if they are the same thing on several servers, links or messages. */
function together(last: Episode, fact: Fact & Incident): Incident | null {
  if (last.type === 'crash' && fact.type === 'crash') {
    const arePlain = [last, fact].every(({ fault, failure }) => fault === null && failure === null)
    const leader = fact.leader ?? last.leader
    return arePlain ? { ...fact, leader, servers: serversOf(last, fact) } : null
  }
  if (last.type === 'restart' && fact.type === 'restart') {
    const arePlain = [last, fact].every(({ fault, isDropped }) => fault === null && !isDropped)
    return arePlain ? { ...last, servers: serversOf(last, fact) } : null
  }
  if (last.type === 'links' && fact.type === 'links') {
    const change = changeOf(fact.before, fact.after)
    const isSame = [last, fact].every(({ after }) => changeOf(last.before, after) === change)
    return isSame ? { ...fact, before: last.before } : null
  }
  if (last.type === 'options' && fact.type === 'options')
    return digest(last.before) === digest(fact.after) ? null : { ...fact, before: last.before }
  if (last.type === 'byHand' && fact.type === 'byHand')
    return last.action === fact.action ? { ...last, count: last.count + 1 } : null
  if (last.type === 'stuck' && fact.type === 'stuck') {
    const [a, b] = [last, fact].map(({ isPreVote, isOutdated, isQuorumWeak, reach }) =>
      digest([
        isPreVote,
        isOutdated,
        isQuorumWeak,
        reach.configuration,
        reach.contact,
        reach.voters.length,
      ]),
    )
    const isAlike = a === b && isOther(last, fact) && !isJoint(fact.reach.configuration)
    const minority = [...new Set([...last.minority, ...fact.minority])]
    return isAlike ? { ...last, minority, servers: serversOf(last, fact) } : null
  }
  if (last.type === 'catchUp' && fact.type === 'catchUp') {
    const isSame = last.leader === fact.leader && last.term === fact.term && isOther(last, fact)
    const most = fact.writes.count > last.writes.count ? fact : last
    return isSame ? { ...most, servers: serversOf(last, fact) } : null
  }
  if (last.type === 'lateEntries' && fact.type === 'lateEntries') {
    const [a, b] = [last, fact].map(({ leader, term, currentTerm, writes }) =>
      digest([leader, term, currentTerm, writes]),
    )
    return a === b ? { ...last, servers: serversOf(last, fact) } : null
  }
  if (last.type === 'snapshot' && fact.type === 'snapshot') {
    const [a, b] = [last, fact].map(({ sender, isNeeded, kept, discarded, index }) =>
      digest([sender, isNeeded, Math.min(kept, 2), discarded, sender && index]),
    )
    const index = last.index === fact.index && last.kept === fact.kept ? last.index : null
    const isAlike = a === b && isOther(last, fact) && fact.isAct === (last.act !== null)
    return isAlike ? { ...last, index, servers: serversOf(last, fact) } : null
  }
  return null
}

type OfServers = Pick<FactOf<'crash'>, 'servers'>

function serversOf(last: OfServers, fact: OfServers): OfServers['servers'] {
  return [...new Set([...last.servers, ...fact.servers])]
}

function isOther(last: OfServers, fact: OfServers): boolean {
  return serversOf(last, fact).length > last.servers.length
}
