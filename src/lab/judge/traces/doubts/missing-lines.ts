import { label } from '../rules/citations'
import { termOf } from '../rules/delivery'
import { type Doubt, type Notice, vouchAdvice } from '../doubt'
import { type Knowledge, maxFirstTerm, put } from '../rules/knowledge'
import { isReply, type SendEvent, type TraceEvent } from '../trace'
import type { Citation } from '../verdict'

/** Fewer replies to one server may well all have been lost. */
const manyReplies = 5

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
  'unread-time': {
    text: '"t" is neither a number nor a time of day, so it was not compared with the order of the lines.',
    undermines: [],
  },
}

/** Looks for signs that lines of a run are missing, although no line that is left refers to them. */
export class MissingLines {
  /** The reader then checks each event's number, which says more than any of these signs. */
  private hasSeq = false
  private hasEvents = false
  /** The line of each id that is a number. */
  private readonly ids = new Map<number, number>()
  private lowestId = Infinity
  private firstMessage: SendEvent | null = null
  /** By the server that they were sent to. */
  private readonly replies = new Map<string, { line: number; sent: number; received: number }>()
  /** The first line of each. */
  private readonly notices = new Map<Notice, number>()

  takeNotice(notice: Notice, line: number): void {
    // The numbers show a cut or a wrong order, but neither a wrong time nor an event that never had a number.
    if (this.hasSeq && notice !== 'logfmt-event' && notice !== 'unread-time') return
    if (!this.notices.has(notice)) this.notices.set(notice, line)
  }

  take(event: TraceEvent): void {
    if (event.ev === 'start')
      this.hasSeq = event.seq !== null && event.vouches.includes('no-missing-lines')
    this.hasEvents = true
    if (this.hasSeq) return
    if (event.ev !== 'send' && event.ev !== 'recv') return
    const { line, sent } = event
    if (event.ev === 'send') {
      if (typeof event.id === 'number') {
        this.ids.set(event.id, line)
        this.lowestId = Math.min(this.lowestId, event.id)
      }
      if ('term' in sent.message) this.firstMessage ??= event
    }
    if (!isReply(sent.message)) return
    const counts =
      this.replies.get(sent.dest) ?? put(this.replies, sent.dest, { line, sent: 0, received: 0 })
    counts[event.ev === 'send' ? 'sent' : 'received']++
  }

  /** The first message whose id follows an unused one. Only the recorder's author knows whether that means a missing line. */
  firstHole(): Citation | null {
    for (const [id, line] of this.ids)
      if (id > this.lowestId && !this.ids.has(id - 1))
        return { line, text: `the ids jump at line ${line}` }
    return null
  }

  doubts(run: Knowledge): Doubt[] {
    const signs = [this.lateBeginning(run), this.undeliveredReplies(run)]
      .filter((sign) => sign !== null)
      .map((sign): Doubt => ({ ...sign, undermines: 'no-missing-lines', allowsPass: true }))
    return [...signs, ...this.doubtsFromNotices()].sort((a, b) => (a.from ?? 0) - (b.from ?? 0))
  }

  private doubtsFromNotices(): Doubt[] {
    // Text before the first start line belongs to no run.
    if (!this.hasEvents) return []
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
    const { line, sent } = this.firstMessage
    const { message } = sent
    const term = termOf(message) ?? 0
    const index = message.kind === 'AppendEntries' ? message.prevLogIndex : 0
    const hasLateIndex = index > Math.max(1, base)
    const hasLateTerm = term > maxFirstTerm && base < 0
    if (!hasLateIndex && !hasLateTerm) return null
    return {
      text: `Line ${line}: the run begins in term ${term}${hasLateIndex ? `, after index ${index}` : ''}, so its first lines seem to be missing. Add them, or write "late": true in the start line. If none is missing, ${vouchAdvice}.`,
      unlessVouched: 'no-missing-lines',
      remark: 'late-beginning',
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
