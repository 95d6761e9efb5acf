import { printable } from '../../../core/lib/printable'
import { label } from '../citations'
import { endOf, termOf } from '../delivery'
import { holdingRules } from '../doubt'
import { integer, isRoutingKey, leavesOf } from '../fields'
import type { Knowledge, Leader, Transit, UnreadAck } from '../knowledge'
import type { Mapping } from '../mapping'
import type { JsonObject } from '../trace'
import type { RuleName } from '../verdict'

const isNoIndex = (key: string): boolean => isRoutingKey(key) || /term$|^(me|round|seq)$/.test(key)

/**
 * A reply to a heartbeat or to an overtaken request may say how far the follower really is, in a field that is not read.
 * Finds a number that goes beyond what the reply is known to acknowledge, but not beyond what the follower was sent.
 */
export function findUnreadAck(
  run: Knowledge,
  { sent, message, credits }: Transit,
  body: JsonObject,
  mapping: Mapping,
): UnreadAck | null {
  if (message.kind === 'RequestVoteReply' || mapping.fields.has('matchIndex')) return null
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

/** Doubts a finding about a commit if the unread numbers would give the leader a majority for an entry of its term. */
export function doubtUnreadAcks(run: Knowledge, leader: Leader, commit: number): void {
  const { acks, unreadAcks } = run.server(leader.node)
  const allowsCommit = ([, { term, index }]: [string, { term: number; index: number }]): boolean =>
    term === leader.term && index >= commit && (run.termInLeaderLog(term, index) ?? term) === term
  const read = new Map([...(acks.get(leader.term) ?? [])].filter(allowsCommit))
  const unread = [...unreadAcks].filter(allowsCommit).filter(([follower]) => !read.has(follower))
  const copies = 1 + read.size + unread.length
  if (unread[0] === undefined || copies < (run.majority ?? 0)) return
  const [follower, { line, path, index, meaning }] = unread[0]
  run.report.doubt('unread-ack', {
    text: `the commit depends on "${printable(path, 60)}" in line ${line}, which is not read. It may say that ${label(follower)} has the entries up to ${index}. Name it in a mapping. If the leader does not use it so, write "matchIndex": null there.`,
    undermines: ['commit-without-majority', 'commit-of-older-term'],
    allowsPass: true,
    draft: { [meaning]: `<${path}>` },
  })
}

/** A follower may take only a part of a request, and say so in a field that is not read. Keeps a number that lies within the request. */
export function notePartialAck(
  run: Knowledge,
  { sent, message }: Transit,
  { message: append }: Transit,
  body: JsonObject,
  mapping: Mapping,
): void {
  if (message.kind !== 'AppendEntriesReply' || append.kind !== 'AppendEntries') return
  if (!message.success || message.matchIndex !== null || mapping.fields.has('matchIndex')) return
  if (append.entryCount < 2) return
  for (const { key, path, value } of leavesOf(body)) {
    const number = integer(value)
    if (!number || isNoIndex(key) || /commit|appl|conflict|prev|count|entries/.test(key)) continue
    const meaning = key.includes('next') ? 'nextIndex' : 'matchIndex'
    const index = meaning === 'nextIndex' ? number - 1 : number
    if (index > append.prevLogIndex && index < endOf(append))
      run.partialAcks.set(sent.line, { term: append.term, index, line: sent.line, path, meaning })
  }
}

const promiseRules: readonly RuleName[] = [...holdingRules, 'unsaved']

/** Doubts a finding that holds a follower to a whole request, if one of its lines may acknowledge only a part. */
export function doubtPartialAcks(run: Knowledge, rule: RuleName, lines: readonly number[]): void {
  const [ack] = lines.flatMap((line) => run.partialAcks.get(line) ?? [])
  if (ack === undefined || !promiseRules.includes(rule)) return
  const { line, path, index, meaning } = ack
  run.report.doubt('partial-ack', {
    text: `the verdict may depend on "${printable(path, 60)}" in line ${line}, which is not read. It may acknowledge only the entries up to ${index}. Name it in a mapping. If the leader does not use it so, write "matchIndex": null there.`,
    undermines: promiseRules,
    allowsPass: true,
    draft: { [meaning]: `<${path}>` },
  })
}
