import {
  electionRules,
  hasQuorum,
  isUpToDate,
  isVoter,
  lastPosition,
  mayCampaign,
  votersOf,
  type Position,
  type Rules,
  type ServerId,
} from '../raft/index'
import { logOf, placedOf } from '../world/queries'
import type { ServerSlot, World } from '../world/world'

/** How an election would end for one server, in a term that is higher than all others. */
export interface Candidacy {
  readonly server: ServerId
  readonly canWin: boolean
  /** Each voter's answer, the candidate's own included. */
  readonly ballots: readonly Ballot[]
}

export interface Ballot {
  readonly voter: ServerId
  readonly isGranted: boolean
  readonly reason: keyof typeof isGrantedFor
}

const isGrantedFor = {
  itself: true,
  /** The voter's log ends in an older term. */
  olderTerm: true,
  /** Both logs end in the same term, and the voter's is not longer. */
  notLonger: true,
  /** The voter's log ends in a newer term. */
  newerTerm: false,
  /** The voter's log is longer. */
  longerLog: false,
  /** The voter does not run. */
  down: false,
  /** Only with `voteOnlyForUpToDateLog` off: the voter doesn't look at the logs. */
  notCompared: true,
  /** Only with `compareLastTermFirst` off: the voter's log is shorter. */
  shorterLog: true,
  /** Only with `equalLogIsUpToDate` off: both logs end in the same entry. */
  equalLog: false,
} as const

/**
 * One candidacy for each running server that may stand for election, by the voters that it knows of. Cut links and
 * frozen servers don't count, because they only delay an answer.
 */
export function whoCanWin(world: World): readonly Candidacy[] {
  return Object.values(world.servers)
    .filter((slot) => isRunning(slot) && mayStand(slot))
    .map((candidate) => {
      const { configuration } = placedOf(candidate)
      const ballots = votersOf(configuration).map((voter): Ballot => {
        const reason = reasonOf(world.servers[voter], candidate, world.rules)
        return { voter, isGranted: isGrantedFor[reason], reason }
      })
      const grants = (id: ServerId) => ballots.some((each) => each.voter === id && each.isGranted)
      const canWin = hasQuorum(configuration, grants, electionRules(world.rules))
      return { server: candidate.id, canWin, ballots }
    })
}

function isRunning({ server, status }: ServerSlot): boolean {
  return status === 'starting' || (server !== null && server.failure === null)
}

function mayStand(slot: ServerSlot): boolean {
  const { id, server } = slot
  return server === null ? isVoter(placedOf(slot).configuration, id) : mayCampaign(server.raft)
}

function reasonOf(
  voter: ServerSlot | undefined,
  candidate: ServerSlot,
  rules: Rules,
): Ballot['reason'] {
  if (voter === candidate) return 'itself'
  if (voter === undefined || !isRunning(voter)) return 'down'
  if (!rules.voteOnlyForUpToDateLog) return 'notCompared'
  return compareLogs(lastPosition(logOf(candidate)), lastPosition(logOf(voter)), rules)
}

/** The core decides, and this only names what has decided. */
function compareLogs(candidate: Position, voter: Position, rules: Rules): Ballot['reason'] {
  const isGranted = isUpToDate(candidate, voter, rules)
  const isSameLength = candidate.index === voter.index
  if (candidate.term === voter.term) {
    if (isGranted) return 'notLonger'
    return isSameLength ? 'equalLog' : 'longerLog'
  }
  if (rules.compareLastTermFirst || isSameLength) return isGranted ? 'olderTerm' : 'newerTerm'
  return isGranted ? 'shorterLog' : 'longerLog'
}
