import { decodeCommand } from '../kv/command'
import { unreachable } from '../lib/assert'
import type { Proposal } from '../raft/index'
import {
  addressOf,
  type ClientRead,
  type ClientRequest,
  type ClientResponse,
  type Refusal,
} from './messages'
import type { Waiting, ClientRefusal, ServerDecision } from './server'

/**
 * Whether a request holds a valid command that belongs to a session of its sender and has the same serial
 * number.
 */
export function isWellFormed({ from, serial, command: text }: ClientRequest): boolean {
  const command = decodeCommand(text)
  if (command === null || command.serial !== serial) return false
  return (command.type === 'register' ? command.client : addressOf(command.client)) === from
}

/** Refuses a client's request, with an answer and a decision. */
export function refuse(
  request: Pick<ClientRequest, 'from' | 'to' | 'serial'>,
  outcome: Refusal,
): { readonly answer: ClientResponse; readonly decision: ServerDecision } {
  const { from: client, to: from, serial } = request
  const because = reasonOf(outcome)
  return {
    answer: { type: 'ClientResponse', from, to: client, serial, outcome },
    decision: { type: 'clientRefused', client, serial, because },
  }
}

/** The answer to a client whose command Raft did not accept. */
export function outcomeOf(proposal: Exclude<Proposal, { readonly type: 'accepted' }>): Refusal {
  switch (proposal.type) {
    case 'overloaded':
      return { type: 'overloaded' }
    case 'transferring':
      return { type: 'failed', because: 'transferring' }
    case 'notLeader':
      return { type: 'redirect', leaderId: proposal.leaderId }
    default:
      return unreachable(proposal)
  }
}

/** The entry that a client waits for. */
export function waitingFor(
  request: ClientRequest | ClientRead,
  proposal: Extract<Proposal, { readonly type: 'accepted' }>,
): Waiting {
  const { index, term } = proposal
  return { index, term, client: request.from, serial: request.serial }
}

function reasonOf(outcome: Refusal): ClientRefusal {
  if (outcome.type === 'redirect') return 'notLeader'
  return outcome.type === 'failed' ? outcome.because : outcome.type
}
