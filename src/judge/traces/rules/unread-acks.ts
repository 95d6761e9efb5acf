import { printable } from '../../../core/lib/printable'
import { label } from '../citations'
import { termOf } from '../delivery'
import { integer, isRoutingKey, leavesOf } from '../fields'
import type { Knowledge, Leader, Transit, UnreadAck } from '../knowledge'
import type { Mapping } from '../mapping'
import type { JsonObject } from '../trace'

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
    if (number === null || isRoutingKey(key) || /term$|^(me|round|seq)$/.test(key)) continue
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
