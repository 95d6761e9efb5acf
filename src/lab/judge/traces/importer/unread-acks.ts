import { printable } from '../../../../core/lib/printable'
import { holdingRules } from '../doubt'
import { label } from '../rules/citations'
import { endOf, termOf } from '../rules/delivery'
import { type Knowledge, put, type Sighting, type Transit } from '../rules/knowledge'
import { isMoreUpToDate } from '../../../../core/lib/log-order'
import type { JsonObject, Position, Sent } from '../trace'
import type { Finding, RuleName } from '../verdict'
import { integer, isRoutingKey, leavesOf } from './fields'
import type { ImportedEvent } from './imported-event'
import type { Mapping } from './mapping'

/** A number in a reply that was not read, and that may acknowledge up to `index` in the leader's `term`. */
interface UnreadAck extends Sighting {
  readonly path: string
  readonly meaning: 'matchIndex' | 'nextIndex'
}

const commitRules: readonly RuleName[] = [
  'commit-without-majority',
  'commit-of-older-term',
  'applies-uncommitted',
]
const promiseRules: readonly RuleName[] = [...holdingRules, 'unsaved']
const advice =
  'Name it in a mapping. If the leader does not use it so, write "matchIndex": null there.'

/** Doubts a finding if a reply may say how far its follower is, in a field that is not read. */
export class UnreadAcks {
  /** The replies that may acknowledge more than their request. */
  private readonly further = new Map<Sent, UnreadAck>()
  /** By leader and follower: the highest of those that has arrived. */
  private readonly arrived = new Map<string, Map<string, UnreadAck>>()
  /** By line: the replies that may acknowledge only a part of their request. */
  private readonly partial = new Map<number, UnreadAck>()

  /** Takes an event that the rules have seen, with their findings in it. */
  take(event: ImportedEvent, findings: readonly Finding[], run: Knowledge, mapping: Mapping): void {
    if (mapping.fields.has('matchIndex')) return
    const transit = 'sent' in event ? run.transits[event.sent.serial] : null
    if (transit && event.ev === 'send') {
      const further = findFurtherAck(run, transit, event.body)
      const partial = findPartialAck(transit, event.body)
      if (further !== null) this.further.set(event.sent, further)
      if (partial !== null) this.partial.set(event.line, partial)
    }
    if (transit?.deliveredLine != null) this.deliver(transit.sent)
    for (const finding of findings) {
      if (promiseRules.includes(finding.rule)) this.doubtPromise(run, finding)
      if (!commitRules.includes(finding.rule)) continue
      const term = transit ? termOf(transit.message) : run.server(finding.node).highestSent?.term
      this.doubtCommit(run, finding, term ?? 0)
    }
  }

  private deliver(sent: Sent): void {
    const ack = this.further.get(sent)
    if (ack === undefined) return
    const acks =
      this.arrived.get(sent.dest) ?? put(this.arrived, sent.dest, new Map<string, UnreadAck>())
    if (!isMoreUpToDate(acks.get(sent.src) ?? ack, ack)) acks.set(sent.src, ack)
  }

  /** The unread numbers may give the leader a majority for an entry of its term. */
  private doubtCommit(run: Knowledge, { node, index: commit }: Finding, leaderTerm: number): void {
    const allowsCommit = ([, { term, index }]: [string, Position]): boolean =>
      term === leaderTerm &&
      index >= (commit ?? 0) &&
      (run.termInLeaderLog(term, index) ?? term) === term
    const read = new Map([...(run.server(node).acks.get(leaderTerm) ?? [])].filter(allowsCommit))
    const unread = [...(this.arrived.get(node) ?? [])]
      .filter(allowsCommit)
      .filter(([follower]) => !read.has(follower))
    const copies = 1 + read.size + unread.length
    if (unread[0] === undefined || copies < (run.majority ?? 0)) return
    const [follower, { line, path, index, meaning }] = unread[0]
    run.report.doubt('unread-ack', {
      text: `the commit depends on "${printable(path, 60)}" in line ${line}, which is not read. It may say that ${label(follower)} has the entries up to ${index}. ${advice}`,
      undermines: commitRules,
      allowsPass: true,
      draft: { [meaning]: `<${path}>` },
    })
  }

  /** The finding holds a follower to a whole request, but one of its lines may acknowledge only a part. */
  private doubtPromise(run: Knowledge, finding: Finding): void {
    const [ack] = [finding, ...finding.proof].flatMap(({ line }) => this.partial.get(line) ?? [])
    if (ack === undefined) return
    const { line, path, index, meaning } = ack
    run.report.doubt('partial-ack', {
      text: `the verdict may depend on "${printable(path, 60)}" in line ${line}, which is not read. It may acknowledge only the entries up to ${index}. ${advice}`,
      undermines: promiseRules,
      allowsPass: true,
      draft: { [meaning]: `<${path}>` },
    })
  }
}

const isNoIndex = (key: string): boolean => isRoutingKey(key) || /term$|^(me|round|seq)$/.test(key)

/**
 * A reply to a heartbeat or to an overtaken request may say how far the follower really is, in a field that is not read.
 * Finds a number that goes beyond what the reply is known to acknowledge, but not beyond what the follower was sent.
 */
function findFurtherAck(
  run: Knowledge,
  { sent, message, credits }: Transit,
  body: JsonObject,
): UnreadAck | null {
  if (message.kind === 'RequestVoteReply') return null
  if (credits !== null && 'matchIndex' in message && message.matchIndex !== null) return null
  if (credits === null && message.kind !== 'HeartbeatReply') return null
  const known = credits?.[0] ?? { term: termOf(message) ?? 0, index: 0 }
  const delivered = run.server(sent.src).delivered.get(known.term)?.highestEnd ?? -1
  if (delivered <= known.index) return null
  let best: UnreadAck | null = null
  for (const { key, path, value } of leavesOf(body)) {
    const number = integer(value)
    if (number === null || isNoIndex(key)) continue
    const isNext = key.includes('next') || number > delivered
    const index = isNext ? number - 1 : number
    if (index > delivered || index <= (best ?? known).index) continue
    const meaning = isNext ? 'nextIndex' : 'matchIndex'
    best = { term: known.term, index, line: sent.line, path, meaning }
  }
  return best
}

/** A follower may take only a part of a request. Finds a number that lies within the request. */
function findPartialAck({ sent, message, request }: Transit, body: JsonObject): UnreadAck | null {
  const append = request?.message
  if (message.kind !== 'AppendEntriesReply' || append?.kind !== 'AppendEntries') return null
  if (!message.success || message.matchIndex !== null || append.entryCount < 2) return null
  for (const { key, path, value } of leavesOf(body).toReversed()) {
    const number = integer(value)
    if (!number || isNoIndex(key) || /commit|appl|conflict|prev|count|entries/.test(key)) continue
    const meaning = key.includes('next') ? 'nextIndex' : 'matchIndex'
    const index = meaning === 'nextIndex' ? number - 1 : number
    if (index > append.prevLogIndex && index < endOf(append))
      return { term: append.term, index, line: sent.line, path, meaning }
  }
  return null
}
