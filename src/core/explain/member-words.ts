import { isJoint, type AdminRefusal, type Configuration, type AdminRequest } from '../raft/index'
import { phrase, type DecisionOf, type DecisionWords, type Phrase } from './phrase'

/** Membership changes, leadership transfers, and admin requests. */
export const memberWords = {
  asked({ ask, outcome }) {
    if (outcome.type === 'ok')
      return phrase(`agrees to ${describeAdminRequest(ask)}`, sectionOf(ask))
    const { because } = outcome
    const why = `is asked to ${describeAdminRequest(ask)} and refuses: ${describeRefusal(because)}`
    return phrase(why, because === 'noCommittedEntryInTerm' ? 'thesis §4.1, 2015' : sectionOf(ask))
  },
  configurationTaken,
  transferStarted: ({ to, matchIndex }) =>
    phrase(
      `transfers its leadership to ${to}, which has all entries up to index ${matchIndex}`,
      'thesis §3.10',
    ),
  timeoutNowSent: ({ to, lastIndex }) =>
    phrase(
      `asks ${to} to start an election at once: both logs end at index ${lastIndex}`,
      'thesis §3.10',
    ),
  transferGivenUp: ({ to }) =>
    phrase(`gives up transferring its leadership to ${to}`, 'thesis §3.10'),
  timeoutNowTaken: ({ from, term }) =>
    phrase(
      `starts an election at once, as ${from}, the leader of term ${term}, has asked`,
      'thesis §3.10',
    ),
} satisfies Partial<DecisionWords>

/** `S1, S2, S3`; `S3, S4, S5 (new) and S1, S2, S3 (old)`. Learners come last. */
export function describeConfiguration(configuration: Configuration): string {
  const { voters, outgoing, learners } = configuration
  const deciding = isJoint(configuration)
    ? `${list(voters)} (new) and ${list(outgoing)} (old)`
    : list(voters)
  return learners.length === 0
    ? deciding
    : `${deciding}, with ${list(learners)} as ${learners.length === 1 ? 'learner' : 'learners'}`
}

export function describeAdminRequest(ask: AdminRequest): string {
  switch (ask.type) {
    case 'transfer':
      return `transfer its leadership to ${ask.to}`
    case 'changeVoters':
      return `make ${list(ask.voters)} the ${ask.voters.length === 1 ? 'only voter' : 'voters'}${ask.how === 'joint' ? ' by joint consensus' : ''}`
    case 'addServer':
      return `add ${ask.server} as ${ask.as}`
    case 'removeServer':
      return `remove ${ask.server}`
    case 'setConfiguration':
      return `begin with ${describeConfiguration(ask.configuration)}`
  }
}

/** Why an admin request is refused. */
export function describeRefusal(because: AdminRefusal): string {
  return refusals[because]
}

const refusals: Readonly<Record<AdminRefusal, string>> = {
  joint: 'joint consensus must end first',
  notJoint: 'there is no joint consensus to leave',
  noVotersYet: 'there are no voters yet to agree',
  noVotersLeft: 'there would be no voters left',
  severalVoters: 'more than one voter would change, so two majorities might not meet',
  notLeader: 'it does not lead',
  inProgress: 'the last change is still under way',
  noCommittedEntryInTerm: 'it has not committed an entry of its own term yet',
  transferring: 'it is transferring its leadership',
  notMember: 'that server is not a member',
  alreadyMember: 'that server is a member already',
  notEligible: 'that server leads already, or does not vote',
  unchanged: 'nothing would change',
}

function sectionOf({ type }: AdminRequest): string | null {
  if (type === 'setConfiguration') return null
  return type === 'transfer' ? 'thesis §3.10' : '§6'
}

function configurationTaken({
  index,
  configuration,
  because,
}: DecisionOf<'configurationTaken'>): Phrase {
  const deciding = describeConfiguration(configuration)
  switch (because) {
    case 'appended':
      return phrase(
        `uses the configuration ${deciding} from index ${index} on, committed or not`,
        '§6',
      )
    case 'cutOff':
      return phrase(
        `uses the configuration ${deciding} again: the later configuration was removed from its log`,
        '§6',
      )
    case 'snapshot':
      return phrase(`uses the configuration ${deciding} from the snapshot`, '§7')
    case 'byHand':
      return phrase(`is set by hand to the configuration ${deciding}`, null)
  }
}

function list(servers: readonly string[]): string {
  return servers.length === 0 ? 'nobody' : servers.join(', ')
}
