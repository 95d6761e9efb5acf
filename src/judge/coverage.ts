import { label } from './citations'
import type { Knowledge } from './knowledge'
import type { Mapping } from './mapping'
import type { RuleName, Verdict } from './verdict'

const counting: readonly RuleName[] = [
  'leads-unelected',
  'commit-without-majority',
  'commit-of-older-term',
  'acks-too-much',
]
const fromAbsence: readonly RuleName[] = [...counting, 'accepts-mismatch']
const fromHoldings: readonly RuleName[] = ['vote-for-stale-log', 'forgets-entries']

/** The rules that a run gave no chance, or only a partial one, each with the reason. */
export function rulesNotApplied(run: Knowledge): Verdict['notApplied'] {
  const { counts } = run
  const cases: readonly (readonly [boolean, readonly RuleName[], string])[] = [
    [run.members.size === 0, fromAbsence, 'no start or boot line names the members'],
    [run.membersChange, counting, 'the members change'],
    [run.late, fromAbsence, 'the beginning is missing'],
    [
      run.hasGap,
      [...fromAbsence, ...fromHoldings, 'applies-out-of-order'],
      'after a gap in the trace',
    ],
    [
      run.hasUnknownDelivery,
      fromHoldings,
      'across terms, since messages from before the beginning arrive',
    ],
    [
      run.compacts && !run.isComplete && !run.hasGap,
      ['forgets-entries'],
      'to refusals, since any entry may have been compacted',
    ],
    [
      counts.unmatchedReplies > 0,
      ['two-votes', 'accepts-older-term', 'term-falls', 'accepts-mismatch', ...fromHoldings],
      `to ${counts.matchedReplies > counts.unmatchedReplies ? 'some' : 'most'} replies, since no id says which request they answer`,
    ],
    [
      counts.entries > 0 && counts.withCommands === 0,
      ['entry-differs'],
      'to commands, since none was found; a mapping can name entryCommand',
    ],
    [
      counts.applies > 0 && counts.appliedCommands === 0,
      ['applies-differently'],
      'to commands, since no apply line has one',
    ],
  ]
  return cases.filter(([applies]) => applies).map(([, rules, reason]) => ({ rules, reason }))
}

/** Fewer messages than this may well have gone unanswered. */
const manyMessages = 20

/**
 * Says what the recorder seems to have left out altogether, or null. Such a trace must neither pass nor be
 * accused of lacking majorities. `rule` is that of the run's first finding.
 */
export function missingTraffic(run: Knowledge, rule: RuleName | null): string | null {
  const { counts } = run
  const isLong = counts.messages >= manyMessages
  const replies = counts.matchedReplies + counts.unmatchedReplies
  const isCommitRule = rule === 'commit-without-majority'
  if (rule !== null && rule !== 'leads-unelected' && !isCommitRule) return null
  if (rule === null && counts.whileDown > Math.max(manyMessages, counts.messages))
    return 'Most messages come from crashed servers. Write a boot line when a server restarts.'
  if (rule === null && replies > 0 && replies === counts.messages)
    return 'The trace has replies, but no requests.'
  if (
    rule === null &&
    run.leaders.size === 0 &&
    counts.appendRepliesDelivered > 0 &&
    (isLong || !run.late)
  )
    return 'The trace has replies to AppendEntries, but no such request. Name it under "types" in a mapping.'
  if (rule === null)
    return isLong && replies === 0
      ? 'The trace has requests, but no replies: the servers never answer, or their replies are not recorded.'
      : null
  const senders = [...run.servers.values()].filter(({ highestSent }) => highestSent !== null)
  if (isLong && senders.length === 1)
    return 'Only one server sends. A trace needs the messages of all servers.'
  const delivered = isCommitRule ? counts.appendRepliesDelivered : counts.voteRepliesDelivered
  const wasAsked = [...run.servers.values()].some(({ channels }) => channels.log.size > 0)
  if (isCommitRule && !wasAsked) return null
  if (delivered > 0 || !(isLong || counts.otherMessages > 0)) return null
  return `A server ${isCommitRule ? 'commits, but no reply to AppendEntries' : 'leads, but no reply to RequestVote'} is ever delivered. Record replies with their send and recv lines, or write "late": true in the start line if the beginning is missing.`
}

/** A wrong `yes` in a mapping turns every answer into a refusal, and no leader would have its majority. */
export function unseenYes(run: Knowledge, rule: RuleName | null, mapping: Mapping): string | null {
  if (rule !== 'leads-unelected' && rule !== 'commit-without-majority') return null
  const [field, tally] =
    rule === 'leads-unelected'
      ? (['voteGranted', 'votes'] as const)
      : (['success', 'acks'] as const)
  if (!mapping.fields.has(field) && !mapping.omitsZero) return null
  if ([...run.servers.values()].some((server) => server[tally].size > 0)) return null
  return `With this mapping, no reply's ${field} is ever a yes. Check its field and the value of "yes".`
}

/** What a run shows in which nothing was committed. */
export function progressRemarks(run: Knowledge): Verdict['remarks'] {
  const servers = [...run.servers.values()]
  const terms = new Set(servers.flatMap(({ candidacies }) => [...candidacies.keys()]))
  const leaderless = [...terms].filter((term) => !run.leaders.has(term)).length
  const why =
    run.leaders.size === 0
      ? ': no server ever led'
      : run.counts.entries === 0
        ? ': no leader sent an entry'
        : ''
  const remarks = [{ name: 'no-commit', text: `No entry was announced as committed${why}.` }]
  if (leaderless > 0)
    remarks.push({
      name: 'no-leader',
      text: `Terms with a candidate but without a leader: ${leaderless} of ${terms.size}.`,
    })
  if (run.leaders.size >= 5)
    remarks.push({ name: 'many-leaders', text: `A leader was elected ${run.leaders.size} times.` })
  for (const { name, refusals } of servers)
    if (refusals >= 10)
      remarks.push({
        name: 'refusals',
        text: `${label(name)} refused AppendEntries ${refusals} times.`,
      })
  for (const name of run.members)
    if (run.servers.get(name)?.highestSent == null)
      remarks.push({ name: 'silent', text: `${label(name)} never sent a message of Raft's.` })
  return remarks
}
