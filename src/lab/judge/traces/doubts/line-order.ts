import { label } from '../rules/citations'
import { absenceRules, type Doubt } from '../doubt'
import type { Knowledge } from '../rules/knowledge'
import { isReply, type TraceEvent } from '../trace'

/** Fewer messages than this may well have gone unanswered, or have passed between two servers only. */
export const manyMessages = 20

/** Joined logs have at most one fall of the time for each server, or one in this many lines. More falls are jitter. */
const linesPerFall = 20
/** A fall of the time is deep if this many lines after it are all earlier than as many before it. */
const deepFallLines = 3
/** A run with a smaller share of delivered messages has lost most of them. */
const minDeliveredShare = 1 / 4

export const oneObserver =
  'A trace needs the messages of all servers, in the order in which one observer saw them. Let all processes append to one file.'

/** Looks for signs that the lines of a run are one server's log, or several logs one after another. */
export class LineOrder {
  /** The first line whose time is before that of the line above it. */
  firstFall: number | null = null
  private falls = 0
  private lastId = -Infinity
  private hasIdFallen = false
  private timedLines = 0
  private messages = 0
  private deliveries = 0
  /** The latest times with their lines, enough to see a deep fall. */
  private readonly recent: { readonly t: number; readonly line: number }[] = []
  /** The line of the first deep fall. */
  private deepFall: number | null = null
  /** The servers that take part in every line since the last fall. In one server's log, that server does. */
  private owners: readonly string[] | null = null
  /** False once the lines between two falls have no owner. */
  private mayBeLogs = true
  /** Each sender with the line of its first message, in that order. */
  private readonly senders = new Map<string, number>()
  private lastSender: string | null = null
  /** True once a server sends again after another has sent. */
  private takeTurns = false
  private readonly ends = new Set<string>()
  /** The servers that send or get every message. */
  private hubs: readonly string[] | null = null
  /** By server: the highest time of its own lines. One clock wrote those, so they can be compared. */
  private readonly latest = new Map<string, { readonly t: number; readonly line: number }>()
  private accused: { readonly node: string; readonly t: number; readonly line: number } | null =
    null
  /** A line whose time puts it on the other side of the finding. */
  private misplaced: number | null = null
  /** The servers that send anything to another, also if it can't be read. */
  private readonly speakers = new Set<string>()
  /** A line shows that a server has got a message. */
  private hasReceived = false
  /** A line was unreadable before any message arrived, so send lines may be there. */
  private beginsWithGap = false

  take(event: TraceEvent): void {
    const { t, line } = event
    if (event.ev === 'send' && event.sent.message.kind !== 'client') {
      this.speakers.add(event.sent.src)
      this.hasReceived ||= isReply(event.sent.message)
    }
    if (event.ev === 'gap' && event.lacksSend) this.hasReceived = true
    const isMessage = event.ev === 'send' || event.ev === 'recv'
    const parties = partiesOf(event)
    if (parties === null) return
    // Boot lines at the top belong to no server's log.
    if (this.messages === 0 && !isMessage) return
    const { sender, receiver } = parties
    if (event.ev === 'recv') this.deliveries++
    if (event.ev === 'send') {
      this.takeMessage(sender, receiver, line)
      if (typeof event.id === 'number') {
        this.hasIdFallen ||= event.id < this.lastId
        this.lastId = event.id
      }
    }
    if (t === null) return
    this.takeTime(t, line, [receiver, sender])
    const actor = event.ev === 'send' ? sender : receiver
    const latest = this.latest.get(actor)
    if (latest === undefined || t >= latest.t) this.latest.set(actor, { t, line })
    // Without recv lines, a message reaches its receiver when it is sent.
    const reachesReceiver = event.ev !== 'send' || this.deliveries === 0
    const { accused } = this
    if (reachesReceiver && receiver === accused?.node && t < accused.t) this.misplaced ??= line
  }

  takeGap(): void {
    this.beginsWithGap ||= !this.hasReceived
  }

  /** The event that was just taken has a finding that depends on the order. Only the run's first is watched. */
  accuse(node: string, t: number | null, line: number): void {
    if (this.accused !== null) return
    this.accused = { node, t: t ?? -Infinity, line }
    const latest = this.latest.get(node)
    if (t !== null && latest !== undefined && latest.t > t) this.misplaced = latest.line
  }

  doubts(run: Knowledge): Doubt[] {
    const servers = Math.max(run.members.size, run.servers.size)
    const wasCandidate = (run.servers.get(this.accused?.node ?? '')?.candidacies.size ?? 0) > 0
    const doubts = [this.doubtOrder(servers), this.doubtOneView(servers, wasCandidate)]
    return doubts.filter((doubt) => doubt !== null)
  }

  /** No second server sends, although the first gets messages, or leads. */
  doubtOwnLog({ hasGap, isSimulated, late, leaders }: Knowledge): Doubt[] {
    const [server, second] = this.speakers
    const leads = leaders.size > 0 && (this.messages >= manyMessages || !late)
    if (second !== undefined || isSimulated || !(leads || (hasGap && this.hasReceived))) return []
    if (server === undefined && this.beginsWithGap) return []
    const sign =
      server === undefined
        ? 'the messages that it gets have no send line'
        : `only ${label(server)} sends`
    const text = `It seems to be one server's own log: ${sign}. ${oneObserver}`
    return [{ text, undermines: 'no-missing-lines', allowsPass: hasGap && !this.hasReceived }]
  }

  private doubtOrder(servers: number): Doubt | null {
    const { accused, senders, misplaced } = this
    const isSortedBySender = senders.size > 1 && !this.takeTurns
    const hasFewFalls = this.falls <= Math.max(servers, this.timedLines / linesPerFall)
    let joinedAt: number | null = null
    if (isSortedBySender) joinedAt = this.firstFall
    else if (this.mayBeLogs && hasFewFalls) joinedAt = this.deepFall
    if (joinedAt !== null)
      return {
        text: `Line ${joinedAt}: the time goes back, as if the logs of several servers were joined. ${oneObserver}`,
        undermines: 'lines-in-order',
      }
    if (misplaced !== null)
      return {
        text: `Line ${misplaced}: by its time, it belongs on the other side of line ${accused?.line}, and the verdict depends on that. ${oneObserver} If the lines are in that order, write "vouches": ["lines-in-order"] in the start line.`,
        unlessVouched: 'lines-in-order',
        undermines: 'lines-in-order',
        allowsPass: true,
      }
    // Without times, only the order of the senders can show that logs were joined.
    if (!isSortedBySender || this.timedLines > 0) return null
    const isLong = this.messages >= manyMessages
    if (!isLong && this.deliveries > 0) return null
    const [, secondSenderLine] = senders.values()
    return {
      text: `Line ${secondSenderLine}: each server's messages follow the last one's, as if their logs were joined. ${oneObserver}`,
      undermines: 'lines-in-order',
      unlessVouched: isLong ? undefined : 'lines-in-order',
      allowsPass: !isLong,
    }
  }

  /** The trace may be the log of another server than the accused one. */
  private doubtOneView(servers: number, wasCandidate: boolean): Doubt | null {
    const { accused } = this
    const hub = this.hubs?.find((each) => each !== accused?.node)
    // With two servers, the log of one has all messages.
    if (hub === undefined || servers <= 2) return null
    // A server's own log doesn't show the messages that were lost on their way to it.
    const isMostLost = this.deliveries > 0 && this.deliveries < this.messages * minDeliveredShare
    if (isMostLost) return null
    const mayHideVotes = wasCandidate && this.ends.size > 2
    if (this.messages < manyMessages && !mayHideVotes) return null
    return {
      text: `Line ${accused?.line}: the verdict depends on what ${label(accused?.node ?? '')} got from other servers, but every message is from or to ${label(hub)}, as in its own log. ${oneObserver}`,
      undermines: absenceRules,
      unlessVouched: 'no-missing-lines',
      allowsPass: true,
    }
  }

  private takeMessage(src: string, dest: string, line: number): void {
    this.messages++
    if (!this.senders.has(src)) this.senders.set(src, line)
    else if (src !== this.lastSender) this.takeTurns = true
    this.lastSender = src
    if (this.hubs?.length === 0) return
    this.ends.add(src).add(dest)
    this.hubs = (this.hubs ?? [dest, src]).filter((hub) => hub === src || hub === dest)
  }

  private takeTime(t: number, line: number, ends: readonly string[]): void {
    const { recent } = this
    this.timedLines++
    if (t < (recent.at(-1)?.t ?? t)) {
      this.falls++
      this.firstFall ??= line
      this.owners = null
    }
    if (this.mayBeLogs) {
      this.owners = (this.owners ?? ends).filter((each) => ends.includes(each))
      this.mayBeLogs = this.owners.length > 0
    }
    const window = 2 * deepFallLines
    recent.push({ t, line })
    if (recent.length > window) recent.shift()
    if (this.falls === 0 || recent.length < window) return
    const times = recent.map((each) => each.t)
    const earliestBefore = Math.min(...times.slice(0, deepFallLines))
    const latestAfter = Math.max(...times.slice(deepFallLines))
    if (latestAfter >= earliestBefore) return
    const fall = recent[deepFallLines]?.line ?? line
    this.deepFall ??= fall
    if (!this.hasIdFallen) this.forgetTimesBefore(fall)
  }

  /** The ids go on rising, so the clock has stepped back, as at midnight. Times can't be compared across that. */
  private forgetTimesBefore(fall: number): void {
    const { accused, misplaced } = this
    this.latest.clear()
    if (accused === null) return
    if (Math.max(accused.line, misplaced ?? 0) >= fall) this.misplaced = null
    if (accused.line < fall) this.accused = { ...accused, t: -Infinity }
  }
}

/** The two ends of one of Raft's messages. For an event at one server, that server is both. Null for other events. */
function partiesOf(event: TraceEvent): { sender: string; receiver: string } | null {
  if (event.ev === 'send' || event.ev === 'recv') {
    const { src, dest, message } = event.sent
    return 'term' in message ? { sender: src, receiver: dest } : null
  }
  return 'node' in event ? { sender: event.node, receiver: event.node } : null
}
