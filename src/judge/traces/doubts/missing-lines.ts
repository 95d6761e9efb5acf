import { label } from '../rules/citations'
import { termOf } from '../rules/delivery'
import { type Doubt, type Notice, vouchAdvice } from '../doubt'
import { type Knowledge, maxFirstTerm, put } from '../rules/knowledge'
import { isReply, type SendEvent, type TraceEvent } from '../trace'

/** Ids are taken for a counter if at least this share of them follow each other. */
const minCountingShare = 1 / 3
/** Fewer replies to one server may well all have been lost. */
const manyReplies = 5
const roundId = 1000

const noticeDoubts: Readonly<Record<Notice, Doubt>> = {
  'lines-cut': {
    text: 'the file says that lines were left out. Judge the whole file. If no event is missing, remove this line.',
    undermines: 'no-missing-lines',
  },
  // It may be a debug line about an event that has its JSON too.
  'logfmt-event': {
    text: 'this looks like an event in logfmt, and is not read. If it is one, write it as JSON.',
    undermines: [],
  },
  // A node may also log the messages that it gets.
  'headless-event': {
    text: 'this message has no "ev", so it counts as other output. If it is an event, write it as one.',
    undermines: [],
  },
  'distant-echo': {
    text: 'this dict comes again as JSON after other events, so its place is not known. Write each event once.',
    undermines: 'lines-in-order',
  },
}

/** A message's id, with its line and its place among the run's events. */
interface NumberedMessage {
  readonly id: number
  readonly sender: string
  readonly line: number
  readonly event: number
}

/** Looks for signs that lines of a run are missing, although no line that is left refers to them. */
export class MissingLines {
  /** The reader then checks each event's number, which says more than any of these signs. */
  private hasSeq = false
  private events = 0
  private readonly numbered: NumberedMessage[] = []
  private firstMessage: SendEvent | null = null
  /** By the server that they were sent to. */
  private readonly replies = new Map<string, { line: number; sent: number; received: number }>()
  /** The first line of each. */
  private readonly notices = new Map<Notice, number>()

  takeNotice(notice: Notice, line: number): void {
    // The numbers show a cut or a wrong order, but not an event that never had a number.
    if (this.hasSeq && notice !== 'logfmt-event') return
    if (!this.notices.has(notice)) this.notices.set(notice, line)
  }

  take(event: TraceEvent): void {
    if (event.ev === 'start')
      this.hasSeq = event.seq !== null && event.vouches.includes('no-missing-lines')
    this.events++
    if (this.hasSeq) return
    if (event.ev !== 'send' && event.ev !== 'recv') return
    const { line, sent } = event
    if (event.ev === 'send') {
      if (typeof event.id === 'number')
        this.numbered.push({ id: event.id, sender: sent.src, line, event: this.events })
      if ('term' in sent.message) this.firstMessage ??= event
    }
    if (!isReply(sent.message)) return
    const counts =
      this.replies.get(sent.dest) ?? put(this.replies, sent.dest, { line, sent: 0, received: 0 })
    counts[event.ev === 'send' ? 'sent' : 'received']++
  }

  doubts(run: Knowledge): Doubt[] {
    const signs = [this.lateBeginning(run), this.jumpOfIds(), this.undeliveredReplies(run)]
      .filter((sign) => sign !== null)
      .map((sign): Doubt => ({ ...sign, undermines: 'no-missing-lines', allowsPass: true }))
    return [...signs, ...this.doubtsFromNotices()].sort((a, b) => (a.from ?? 0) - (b.from ?? 0))
  }

  private doubtsFromNotices(): Doubt[] {
    // Text before the first start line belongs to no run.
    if (this.events === 0) return []
    return [...this.notices].map(([notice, line]) => ({
      ...noticeDoubts[notice],
      text: `Line ${line}: ${noticeDoubts[notice].text}`,
      from: line,
      remark: notice,
      allowsPass: true,
    }))
  }

  private lateBeginning({ late, base }: Knowledge): Sign | null {
    if (this.firstMessage === null || late) return null
    const { line, id, sent } = this.firstMessage
    const { message } = sent
    const term = termOf(message) ?? 0
    const index = message.kind === 'AppendEntries' ? message.prevLogIndex : 0
    const hasLateIndex = index > Math.max(1, base)
    const hasLateTerm = term > maxFirstTerm && base < 0
    if (!hasLateIndex && !hasLateTerm) return null
    const hasLateId = typeof id === 'number' && id > line
    return {
      text: `Line ${line}: the run begins in term ${term}${hasLateIndex ? `, after index ${index}` : ''}, so its first lines seem to be missing. Add them, or write "late": true in the start line. If none is missing, ${hasLateId ? 'count the ids from 1, and ' : ''}${vouchAdvice}.`,
      unlessVouched: hasLateId ? undefined : 'no-missing-lines',
      remark: 'late-beginning',
    }
  }

  /** Ids may count the messages, count all events, or count nothing. Threads may write them slightly out of order. */
  private jumpOfIds(): Sign | null {
    const sorted = this.numbered.sort((a, b) => a.id - b.id)
    if (hasOneStep(sorted)) return null
    const ofMessages = fitCounter(sorted, () => 1)
    const ofEvents = fitCounter(sorted, (before, after) => after.event - before.event)
    const { fits, jump } = ofEvents.fits > ofMessages.fits ? ofEvents : ofMessages
    if (jump === null || fits < (sorted.length - 1) * minCountingShare) return null
    const [before, after] = jump
    return {
      text: `Line ${after.line}: the ids jump from ${before.id} to ${after.id}, so messages seem to be missing. Record every message, heartbeats too. If none is missing, count the ids up by one, or write them like "m${after.id}".`,
      from: before.line + 1,
      remark: 'ids-jump',
      tellsFinding: true,
    }
  }

  private undeliveredReplies({ hasRecv, leaders }: Knowledge): Sign | null {
    for (const { node } of hasRecv ? leaders.values() : []) {
      const counts = this.replies.get(node)
      if (counts === undefined || counts.received > 0 || counts.sent < manyReplies) continue
      return {
        text: `Line ${counts.line}: none of the ${counts.sent} replies to ${label(node)} has a recv line. Record them. If all were lost, ${vouchAdvice}.`,
        from: counts.line,
        unlessVouched: 'no-missing-lines',
      }
    }
    return null
  }
}

type Sign = Omit<Doubt, 'undermines'>

/** A counter may rise by more than one. */
function hasOneStep(sorted: readonly NumberedMessage[]): boolean {
  const [first, second] = sorted
  if (first === undefined || second === undefined) return true
  return sorted.every(({ id }, at) => id === first.id + at * (second.id - first.id))
}

/** How many ids rise by the expected step, and the first two between which they rise by more. */
function fitCounter(
  sorted: readonly NumberedMessage[],
  expectedStep: (before: NumberedMessage, after: NumberedMessage) => number,
): { fits: number; jump: readonly [NumberedMessage, NumberedMessage] | null } {
  // If each server has a range of ids of its own, the step from one range to the next is no jump.
  const senderChanges = sorted.filter(({ sender }, at) => sender !== sorted[at - 1]?.sender)
  const hasRanges = new Set(senderChanges.map(({ sender }) => sender)).size === senderChanges.length
  let fits = 0
  let jump: readonly [NumberedMessage, NumberedMessage] | null = null
  for (const [at, after] of sorted.entries()) {
    const before = sorted[at - 1]
    if (before === undefined) continue
    const excess = after.id - before.id - expectedStep(before, after)
    if (excess === 0) fits++
    // An id such as term * 1000 + n begins a new range in each term.
    const isRound = after.id % roundId <= 1 && excess > roundId / 2
    const isNextRange = isRound || (hasRanges && after.sender !== before.sender)
    const isJump = excess > 0 && after.event > before.event && !isNextRange
    if (isJump && before.line < (jump?.[0].line ?? Infinity)) jump = [before, after]
  }
  return { fits, jump }
}
