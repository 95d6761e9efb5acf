import { label } from './citations'
import { absenceRules, type Doubt, orderRules } from './doubt'
import { nameOf } from './fields'
import { put } from './knowledge'
import type { SendEvent, TraceEvent } from './trace'

/** Fewer messages than this may well have gone unanswered, or have passed between two servers only. */
export const manyMessages = 20

export const oneObserver =
  'A trace needs the messages of all servers, in the order in which one observer saw them.'

/** Looks for signs that the lines of a run are one server's log, several logs one after another, or several groups. */
export class LineOrder {
  /** The first line whose time is before that of the line above it. */
  firstFall: number | null = null
  private falls = 0
  private lines = 0
  private messages = 0
  private deliveries = 0
  /** The last six times with their lines. */
  private readonly recent: { readonly t: number; readonly line: number }[] = []
  /** Where three lines in a row are all earlier than the three above them. */
  private deepFall: number | null = null
  /** The servers that every line since the last fall is about. One server's log has one. */
  private owners: readonly string[] | null = null
  private mayBeLogs = true
  /** In the order of their first messages, with the lines of those. */
  private readonly senders = new Map<string, number>()
  private lastSender: string | null = null
  private takeTurns = false
  private readonly ends = new Set<string>()
  /** The servers that send or get every message. */
  private hubs: readonly string[] | null = null
  /** The highest time of each server's own lines, which one clock wrote. */
  private readonly latest = new Map<string, { readonly t: number; readonly line: number }>()
  private accused: { readonly node: string; readonly t: number; readonly line: number } | null =
    null
  /** A line whose time puts it on the other side of the finding. */
  private misplaced: number | null = null

  private readonly groups = new Map<string, string>()
  private secondGroup: Doubt | null = null

  take(event: TraceEvent): void {
    const { t, line } = event
    const isMessage = event.ev === 'send' || event.ev === 'recv'
    if (isMessage ? !('term' in event.sent.message) : !('node' in event)) return
    // Boot lines at the top belong to no server's log.
    if (this.messages === 0 && !isMessage) return
    if (event.ev === 'recv') this.deliveries++
    if (event.ev === 'send') this.takeMessage(event.sent.src, event.sent.dest, line)
    if (event.ev === 'send' && event.body !== event.reading.body) this.takeGroup(event)
    if (t === null) return
    const receiver = isMessage ? event.sent.dest : 'node' in event ? event.node : ''
    const actor = event.ev === 'send' ? event.sent.src : receiver
    this.takeTime(t, line, [receiver, isMessage ? event.sent.src : receiver])
    if (t >= (this.latest.get(actor)?.t ?? t)) this.latest.set(actor, { t, line })
    const isInput = event.ev !== 'send' || this.deliveries === 0
    if (isInput && receiver === this.accused?.node && t < this.accused.t) this.misplaced ??= line
  }

  /** The event that was just taken has the run's finding. */
  accuse(node: string, t: number | null, line: number): void {
    this.accused = { node, t: t ?? -Infinity, line }
    const latest = this.latest.get(node)
    if (t !== null && latest !== undefined && latest.t > t) this.misplaced = latest.line
  }

  /** `stood` says that the accused server has asked for votes. */
  doubts(servers: number, stood: boolean): Doubt[] {
    const doubts = this.secondGroup === null ? [] : [this.secondGroup]
    const { accused, senders, misplaced } = this
    const isGrouped = senders.size > 1 && !this.takeTurns
    const areLogs = this.mayBeLogs && this.falls <= Math.max(servers, this.lines / 20)
    const joinedAt = isGrouped ? this.firstFall : areLogs ? this.deepFall : null
    const isLong = this.messages >= manyMessages
    if (joinedAt !== null)
      doubts.push({
        text: `Line ${joinedAt}: the time goes back, as if the logs of several servers were joined. ${oneObserver}`,
        undermines: orderRules,
      })
    else if (misplaced !== null)
      doubts.push({
        text: `Line ${misplaced}: by its time, it belongs on the other side of line ${accused?.line}, and the verdict depends on that. ${oneObserver} If the lines are in that order, leave out the times.`,
        undermines: orderRules,
        allowsPass: true,
      })
    else if (isGrouped && this.lines === 0 && (isLong || this.deliveries === 0))
      doubts.push({
        text: `Line ${[...senders.values()][1]}: each server's messages follow the last one's, as if their logs were joined. ${oneObserver}`,
        undermines: orderRules,
        allowsPass: !isLong,
      })
    // A server's own log doesn't show the messages that were lost on their way to it.
    const isMostLost = this.deliveries > 0 && this.deliveries < this.messages / 4
    const hub = this.hubs?.find((each) => each !== accused?.node)
    const mayHide = servers > 2 && !isMostLost && (isLong || (stood && this.ends.size > 2))
    if (hub !== undefined && mayHide)
      doubts.push({
        text: `Line ${accused?.line}: the verdict depends on what ${label(accused?.node ?? '')} got from other servers, but every message is from or to ${label(hub)}, as in its own log. ${oneObserver}`,
        undermines: absenceRules,
        allowsPass: true,
      })
    return doubts
  }

  /** The only server that sends, if there is just one. */
  get loneSender(): string | undefined {
    return this.senders.size === 1 ? (this.lastSender ?? undefined) : undefined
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

  /** An envelope may say which of a store's Raft groups the message belongs to, as TinyKV's does. */
  private takeGroup({ sent: { src, line }, body }: SendEvent): void {
    const key = Object.keys(body).find((each) => /^(region|group|shard|range)_?id$/i.test(each))
    const group = key === undefined ? undefined : nameOf(body[key])?.slice(0, 100)
    if (group === undefined) return
    if (group !== (this.groups.get(src) ?? put(this.groups, src, group)))
      this.secondGroup ??= {
        text: `Line ${line}: ${label(src)} sends with a second ${key}. Give each Raft group a trace of its own.`,
        undermines: 'all',
        from: line,
      }
  }

  private takeTime(t: number, line: number, ends: readonly string[]): void {
    const { recent } = this
    this.lines++
    if (t < (recent.at(-1)?.t ?? t)) {
      this.falls++
      this.firstFall ??= line
      this.owners = null
    }
    if (this.mayBeLogs) this.owners = (this.owners ?? ends).filter((each) => ends.includes(each))
    this.mayBeLogs &&= this.owners?.length !== 0
    if (recent.push({ t, line }) > 6) recent.shift()
    if (this.falls === 0 || this.deepFall !== null || recent.length < 6) return
    const times = recent.map((each) => each.t)
    if (Math.max(...times.slice(3)) < Math.min(...times.slice(0, 3)))
      this.deepFall = recent[3]?.line ?? line
  }
}
