import { isRoutine, type ServerDecision } from '../../../core/server/server'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { Conversation } from '../debugger'

/**
 * Whether moving by message stops at an event. It stops at a message that changes something, and at what starts
 * messages or ends them: a timeout, a client's command, a fault. A conversation limits it to the messages of one link,
 * or to the messages and own events of one server.
 */
export function isMessageStop(step: RecordedStep, conversation: Conversation | null): boolean {
  return isNews(step) && (conversation === null || belongsTo(conversation, step))
}

function isNews({ record, applied }: RecordedStep): boolean {
  switch (record.type) {
    case 'step':
      return applied.decisions.some(changesSomething)
    case 'clientStep':
      return [applied.taken, applied.sent, applied.lost, applied.settled].some(
        ({ length }) => length > 0,
      )
    case 'boot':
      return record.incarnation > 1
    case 'discard':
      return record.reason === 'byHand'
    case 'advance':
    case 'clientBoot':
    case 'hash':
    case 'skip':
    case 'speed':
      return false
    default:
      return true
  }
}

function changesSomething(decision: ServerDecision): boolean {
  const { type } = decision
  return !isRoutine(decision) && type !== 'voteIgnored' && type !== 'timersRestarted'
}

function belongsTo(conversation: Conversation, { record, applied }: RecordedStep): boolean {
  const server = 'server' in record ? record.server : null
  const isOwnEvent = conversation.type === 'server' && conversation.server === server
  return isOwnEvent || applied.taken.some((flying) => isInConversation(flying, conversation))
}

/** Whether a message is to or from the selected server, or on the selected link. */
export function isInConversation(
  { from, to }: { readonly from: string; readonly to: string },
  conversation: Conversation,
): boolean {
  return peersOf(conversation).every((peer) => peer === from || peer === to)
}

export function peersOf(conversation: Conversation): readonly string[] {
  return conversation.type === 'server' ? [conversation.server] : [conversation.a, conversation.b]
}
