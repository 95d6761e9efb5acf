import { entries, get } from '../../../core/lib/persistent-map'
import { isServer } from '../../../core/server/links'
import { originOf, type Message, type MessageId, type Peer } from '../../../core/server/messages'
import type { DiscardReason } from '../../../core/server/report'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { InFlight, World } from '../../../core/world/world'

/** What happened to a message, as far as the given steps show it. */
type Fate =
  | { readonly type: 'delivered'; readonly event: number }
  /** Received too late: its term was over, or its sender had crashed. */
  | { readonly type: 'late'; readonly event: number; readonly because: 'oldTerm' | 'senderDied' }
  /** Lost when it was sent, or in a later event. Null if no event recorded the loss. */
  | {
      readonly type: 'dropped'
      readonly event: number | null
      readonly because: DiscardReason | 'lost' | 'nobody'
    }
  | { readonly type: 'onItsWay' }
  | { readonly type: 'held' }

/** The lane of the changes that the user makes, and of the copies of messages. */
export const pageLane = 'page'

/** A message between two events. An end is null if it is outside the given steps. */
export interface MessageLine {
  readonly id: MessageId
  readonly to: Peer
  readonly fromLane: string
  readonly toLane: string
  readonly sent: number | null
  readonly received: number | null
  /** Whether it is a heartbeat, or a successful response to nothing but heartbeats. */
  readonly isHeartbeat: boolean
  readonly fate: Fate
}

/** All messages that were sent, received or lost in these steps, in the order of sending. */
export function messageLines(steps: readonly RecordedStep[]): readonly MessageLine[] {
  const book: Book = new Map()
  let before: World | null = null
  for (const step of steps) {
    noteTaken(book, step, before)
    noteSent(book, step)
    before = step.applied.world
  }
  const end = before
  if (end === null) return []
  // Adds messages that have been held since before the first step, because no step mentions them.
  for (const [, flying] of entries(end.inFlight)) if (flying.isHeld) begin(book, flying, null)
  return [...book.values()].map(({ fate: known, ...draft }) => {
    const fate = known ?? atTheEnd(draft, end)
    const received = fate.type === 'delivered' || fate.type === 'late' ? fate.event : null
    return { ...draft, fate, received }
  })
}

/** A message has no fate until a step shows it. */
type Draft = Omit<MessageLine, 'fate' | 'received'> & { fate?: Fate }
type Book = Map<MessageId, Draft>

function noteTaken(book: Book, { record, applied, event }: RecordedStep, before: World | null) {
  const slot = record.type === 'step' ? before?.servers[record.server] : undefined
  let term = slot?.server?.raft.currentTerm ?? 0
  for (const flying of applied.taken) {
    begin(book, flying, null).fate =
      record.type === 'discard'
        ? { type: 'dropped', event, because: record.reason }
        : arrival(flying, event, term, applied.world)
    term = Math.max(term, heardIn(flying.message))
  }
}

function noteSent(book: Book, { record, applied, event }: RecordedStep) {
  const beats = beatsOf(applied.taken)
  for (const flying of applied.sent) begin(book, flying, event, beats)
  for (const flying of applied.lost)
    begin(book, flying, event, beats).fate = { type: 'dropped', event, because: 'lost' }
  if (record.type !== 'duplicate') return
  const copy = get(applied.world.inFlight, record.copy)
  if (copy !== undefined) begin(book, copy, event, null)
}

/**
 * Returns a message's entry, and adds it if it is new. `beats` are the servers from which the sending step received
 * only heartbeats. Null if no step sent the message.
 */
function begin(
  book: Book,
  { id, message, from, to }: InFlight,
  sent: number | null,
  beats: ReadonlySet<Peer> | null = null,
): Draft {
  const fromLane = sent !== null && beats === null ? pageLane : from
  const isHeartbeat = isBeatOrAnswer(message, beats)
  const draft = book.get(id) ?? { id, to, fromLane, toLane: to, sent, isHeartbeat }
  book.set(id, draft)
  return draft
}

/** Whether a received message was still relevant. `term` is the receiver's term at that time. */
function arrival(flying: InFlight, event: number, term: number, world: World): Fate {
  const { id, message } = flying
  const { sender, incarnation } = originOf(id)
  const slot = isServer(sender) ? world.servers[sender] : undefined
  const hasDied = slot !== undefined && (slot.server === null || slot.incarnation !== incarnation)
  if ('term' in message && message.term < term) return { type: 'late', event, because: 'oldTerm' }
  return hasDied ? { type: 'late', event, because: 'senderDied' } : { type: 'delivered', event }
}

/**
 * What happened to a message that no step received. If it is no longer in flight, its receiver was down or
 * missing.
 */
function atTheEnd({ id, to }: Draft, world: World): Fate {
  const flying = get(world.inFlight, id)
  if (flying === undefined)
    return { type: 'dropped', event: null, because: isServer(to) ? 'down' : 'nobody' }
  if (flying.isHeld) return { type: 'held' }
  return flying.isStray ? { type: 'dropped', event: null, because: 'down' } : { type: 'onItsWay' }
}

/**
 * The term that the receiver has at least, after reading the message. The term of a pre-vote doesn't count,
 * because no server has entered it yet (thesis §9.6).
 */
function heardIn(message: Message): number {
  const isAsked = message.type === 'PreVote' || message.type === 'PreVoteResponse'
  return 'term' in message && !isAsked ? message.term : 0
}

/** The servers that sent this step a heartbeat and no entries. */
function beatsOf(taken: readonly InFlight[]): ReadonlySet<Peer> {
  const appends = taken.filter(({ message }) => message.type === 'AppendEntries')
  const full = appends.filter(({ message }) => !isBeatOrAnswer(message, null))
  const busy = new Set(full.map(({ from }) => from))
  return new Set(appends.map(({ from }) => from).filter((from) => !busy.has(from)))
}

/** A successful response counts as a heartbeat if it answers nothing but heartbeats. */
function isBeatOrAnswer(message: Message, beats: ReadonlySet<Peer> | null): boolean {
  if (message.type === 'AppendEntries') return message.entries.length === 0
  const isAnswer = message.type === 'AppendEntriesResponse' && message.success
  return isAnswer && beats !== null && beats.has(message.to)
}
