import { termOf } from '../rules/delivery'
import { fieldsOf, integer, isFilled, nameOf, valueAt } from './fields'
import { hasReplyName, type Mapping, meaningOf } from './mapping'
import { readMessage } from './read-message'
import { isAnswer, kindOfName } from './spellings'
import { isReply, type JsonObject, type Message, saysYes, type Sent } from '../trace'
import type { Reading } from './imported-event'

interface Send extends Pick<Sent, 'src' | 'dest' | 'name'> {
  readonly body: JsonObject
  readonly re: unknown
  /** The message that `re` or `in_reply_to` names, if the file has it. */
  readonly request: Sent | null
}

type Direction = 'request' | 'reply' | 'probably request' | 'probably reply'

/**
 * Reads the messages of a run. If a reply has the name and the fields of a request, and no id leads to that request,
 * only the earlier messages can tell which of the two it is.
 */
export class Directions {
  /** The latest term in which each server has asked for votes. */
  private readonly stood = new Map<string, number>()
  /** The latest term in which each server has sent a leader's request. */
  private readonly led = new Map<string, number>()
  /** How many requests have no reply yet, by kind, sender and receiver. */
  private readonly unanswered = new Map<string, number>()
  /** The latest request, by kind, sender and receiver. */
  private readonly lastRequests = new Map<string, Message>()
  private hasMarkedReply = false
  private fillsIdWithZero = false
  private hasUnmarkedReply = false

  read(send: Send, mapping: Mapping, noEntry: number): Reading {
    const { src, dest, name, body, request } = send
    const reading = readMessage(name, body, request?.message ?? null, mapping, noEntry)
    const { message } = reading
    if (this.isPairedByFiller(send, reading))
      return this.read({ ...send, request: null }, mapping, noEntry)
    this.hasMarkedReply ||= isMarkedReply(reading, request, mapping)
    if (message.kind === 'unreadable' && request === null)
      return this.readAsReply(send, reading, mapping) ?? reading
    if (!('term' in message) || message.term === null || isReply(message)) return reading
    const isOpen = request === null && mayBeReply(reading, send, mapping)
    const direction = isOpen ? this.directionOf(send, reading, message.term) : 'request'
    const isRequest = direction === 'request' || direction === 'probably request'
    if (isRequest) {
      this.lastRequests.set(keyOf(message.kind, src, dest), message)
      const terms = message.kind === 'RequestVote' ? this.stood : this.led
      if (message.term > (terms.get(src) ?? -1)) terms.set(src, message.term)
    } else this.hasUnmarkedReply = true
    if (!isOpen) return reading
    const key = isRequest ? keyOf(message.kind, src, dest) : keyOf(message.kind, dest, src)
    this.unanswered.set(key, Math.max(0, (this.unanswered.get(key) ?? 0) + (isRequest ? 1 : -1)))
    // The fields that the reply repeats stand in for its request.
    const read = isRequest ? reading : readMessage(name, body, message, mapping, noEntry)
    return direction === 'request' || direction === 'reply'
      ? read
      : { ...read, isDirectionGuessed: true }
  }

  /** A reply whose answer is not found is taken for a request that lacks its position. What it really lacks is the answer. */
  private readAsReply(
    { src, dest, name, body }: Send,
    { states, body: inner }: Reading,
    mapping: Mapping,
  ): Reading | null {
    const isVote = states.lastLogTerm === 'absent'
    if (!isVote && states.prevLogTerm !== 'absent') return null
    const request = this.lastRequests.get(
      keyOf(isVote ? 'RequestVote' : 'AppendEntries', dest, src),
    )
    if (request === undefined || termOf(request) !== integer(fieldsOf(inner, mapping).term))
      return null
    const reply = readMessage(name, body, request, mapping)
    return reply.missing.some(isAnswer) ? { ...reply, seemsReply: true } : null
  }

  /** Where requests have a reply id of 0 and ids count from 0, a request of a later term seems to refuse message 0. */
  private isPairedByFiller({ re, body, request }: Send, { message }: Reading): boolean {
    if ((re ?? body.in_reply_to) !== 0) return false
    if (request === null) this.fillsIdWithZero = true
    if (request === null || !this.fillsIdWithZero || saysYes(message)) return false
    if (message.kind === 'unreadable') return this.hasMarkedReply
    return (termOf(message) ?? 0) > (termOf(request.message) ?? 0) && this.hasMarkedReply
  }

  private directionOf({ src, dest, re, body }: Send, reading: Reading, term: number): Direction {
    const { message, answerInRequest: answer } = reading
    const isVote = message.kind === 'RequestVote'
    const claims = (server: string): boolean =>
      this.stood.get(server) === term || this.led.get(server) === term
    const isToLeader = this.led.get(dest) === term
    if (isId(re) || (re === 0 && answer === true)) return 'reply'
    // A request may have `in_reply_to` too.
    if (isId(body.in_reply_to) && (answer !== null || isToLeader || !claims(src))) return 'reply'
    // Only the replies of another RPC may be marked, and a yes to the leader is no request.
    if (this.hasMarkedReply) return answer === true && !isVote && claims(dest) ? 'reply' : 'request'
    const isAsked = (this.unanswered.get(keyOf(message.kind, dest, src)) ?? 0) > 0
    if (isToLeader && answer !== true && reading.entries.length > 0) return 'probably request'
    // A candidate that has lost answers the leader. If nothing is left to answer, it may be a second leader.
    if (!isVote && answer !== true && isToLeader && claims(src))
      return isAsked ? 'probably reply' : 'probably request'
    if (answer === null) {
      if (isVote) return isAsked && this.hasUnmarkedReply ? 'probably request' : 'request'
      if (isToLeader || (claims(dest) && !claims(src))) return 'probably reply'
      return this.hasUnmarkedReply && !claims(src) ? 'probably reply' : 'request'
    }
    const author = valueAt(reading.body, [isVote ? 'candidateId' : 'leaderId'])
    if (isFilled(author) && nameOf(author) === dest) return 'reply'
    if (answer)
      return isAsked || claims(dest) || !isVote || this.hasUnmarkedReply
        ? 'reply'
        : 'probably request'
    if (isVote) {
      if (isAsked && this.hasUnmarkedReply) return 'probably reply'
      return isAsked || claims(dest) ? 'probably request' : 'request'
    }
    if (!claims(src) && isAsked) return 'reply'
    if (isToLeader) return 'probably reply'
    if (claims(src))
      return isAsked || (claims(dest) && this.led.get(src) !== term)
        ? 'probably request'
        : 'request'
    return claims(dest) ? 'probably reply' : 'probably request'
  }
}

/** Whether a reply has an id or a name that shows what it is. The trace's other replies then have one too. */
export function isMarkedReply(
  { message, name }: Reading,
  request: Sent | null,
  mapping: Mapping,
): boolean {
  return isReply(message) && (request !== null || kindOfName(meaningOf(name, mapping)).isReply)
}

/** Whether a message that was read as a request has all that a reply needs. */
function mayBeReply(
  { message, name, answerInRequest, isEtcd }: Reading,
  { re }: Send,
  mapping: Mapping,
): boolean {
  const needsNoAnswer =
    mapping.omitsZero || message.kind === 'InstallSnapshot' || message.kind === 'Heartbeat'
  return (
    (needsNoAnswer || answerInRequest !== null || isId(re)) &&
    !isEtcd &&
    !hasReplyName(name, mapping)
  )
}

/** A request may fill the field with 0, -1 or ''. */
const isId = (value: unknown): boolean => isFilled(value) && integer(value) !== -1

const keyOf = (kind: Message['kind'], src: string, dest: string): string =>
  `${kind}\n${src}\n${dest}`
