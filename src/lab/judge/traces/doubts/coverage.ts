import { label } from '../rules/citations'
import { absenceRules, countingRules, type Doubt, holdingRules } from '../doubt'
import type { Knowledge } from '../rules/knowledge'
import { manyMessages, oneObserver } from './line-order'
import type { RuleName, Verdict } from '../verdict'

/** Whether the exemption applies to this run, the rules that it limits, and the reason. */
type Exemption = readonly [boolean, readonly RuleName[], string]

/** The rules that could not be applied to a run, or only to a part of it, each with the reason. */
export function rulesNotApplied(run: Knowledge): Verdict['notApplied'] {
  const { counts } = run
  // Without a list of the members, a restart looks like a new server, or like the first line of a late trace.
  const orUnlisted = run.listedMembers.size > 0 ? '' : ', or the start line lacks "nodes"'
  const showsDisk = [...run.servers.values()].some(({ saved }) => saved !== null)
  const ofDisk: readonly RuleName[] = showsDisk ? ['unsaved'] : []
  const cases: readonly Exemption[] = [
    [run.members.size === 0, absenceRules, 'no start or boot line names the members'],
    [run.membersChange, countingRules, `the members change${orUnlisted}`],
    [run.late, absenceRules, `the beginning is missing${orUnlisted}`],
    [
      run.hasGap,
      [...absenceRules, ...holdingRules, 'term-falls', 'applies-out-of-order'],
      'after a gap in the trace',
    ],
    [
      run.hasUnknownDelivery,
      holdingRules,
      'across terms, since messages from before the beginning arrive',
    ],
    [
      run.compacts && !run.hasBeginning,
      ['forgets-entries'],
      'to refusals, since any entry may have been compacted',
    ],
    [
      counts.unmatchedReplies > 0,
      [
        'two-votes',
        'accepts-older-term',
        'term-falls',
        'accepts-mismatch',
        ...holdingRules,
        ...ofDisk,
      ],
      `to ${counts.matchedReplies > counts.unmatchedReplies ? 'some' : 'most'} replies, since no unique id says which request they answer`,
    ],
    [
      counts.repliesWithoutTerm > 0,
      ['accepts-older-term', 'term-falls', 'forgets-entries'],
      'to replies in which no term was found; a mapping can name it',
    ],
    [
      counts.entries > 0 && counts.withCommands === 0,
      ['entry-differs'],
      'to commands, since none was found; a mapping can name entryCommand',
    ],
    ...applyExemptions(run),
  ]
  return cases.filter(([applies]) => applies).map(([, rules, reason]) => ({ rules, reason }))
}

function applyExemptions(run: Knowledge): readonly Exemption[] {
  const { counts } = run
  const suspectLines = [...run.suspectApplies.values()].map(({ line }) => line)
  const uncomparedLine = Math.min(run.otherFormLine ?? Infinity, ...suspectLines)
  return [
    [
      counts.applies > 0 && counts.appliedCommands === 0,
      ['applies-differently', 'applies-wrong-entry'],
      'to commands, since no apply line has one',
    ],
    [
      counts.applies > 0 && !run.mayCompareApplies,
      ['applies-uncommitted', 'applies-wrong-entry'],
      'entries count from 0, but apply lines may count from 1',
    ],
    [
      run.appliesBeforeLog,
      ['applies-uncommitted', 'applies-wrong-entry'],
      'to exact indexes, since apply lines begin before the first entry and may count differently',
    ],
    [
      counts.appliesWithoutEntry > 0 && counts.appliedCommands > 0,
      ['applies-wrong-entry'],
      'to apply lines that lack a command, or whose committed entry the messages do not show',
    ],
    [
      uncomparedLine < Infinity,
      ['applies-wrong-entry'],
      `to commands that differ from their entry's, as at line ${uncomparedLine}, since they may just be written in another form than the log uses; if they are not, add "applies-as-logged" to "vouches" in the start line`,
    ],
  ]
}

/** The parts of a run that no rule can check. A passing verdict lists them. */
export function uncheckedParts(run: Knowledge): readonly string[] {
  const servers = [...run.servers.values()]
  const parts = ['timers, progress and data races']
  if (run.hasSnapshots || run.namesSnapshot) parts.push('the content of snapshots')
  if (servers.every(({ state }) => state === null))
    parts.push("a leader's matchIndex and a follower's commitIndex")
  if (servers.every(({ saved }) => saved === null))
    parts.push('whether a server saves before it sends')
  if (run.appliesOnUnreadMessage)
    parts.push(
      'whether a server knew of a commit when it applied the entry, since a message that is not read may have told it',
    )
  if (run.appliesBeforeLeader)
    parts.push('whether the entries applied before the first leader were committed')
  return parts
}

/**
 * What the recorder seems to have left out of the run that begins at `line`. Such a trace must neither pass nor be
 * accused of lacking majorities.
 */
export function missingTraffic(run: Knowledge, line: number): Doubt[] {
  const { counts } = run
  const isLong = counts.messages >= manyMessages
  const replies = counts.matchedReplies + counts.unmatchedReplies
  const hasDeliveredAppend = [...run.servers.values()].some(({ channels }) => channels.log.size > 0)
  const undelivered = (act: string, request: string): string =>
    `a server ${act}, but no reply to ${request} is ever delivered. Record replies with their send and recv lines, or write "late": true in the start line if the beginning is missing.`
  const cases: readonly (readonly [boolean, string, Omit<Doubt, 'text'>])[] = [
    [
      counts.whileDown + counts.zombies > Math.max(manyMessages, counts.messages),
      'most messages come from crashed servers. Write a boot line when a server restarts.',
      { undermines: [] },
    ],
    [
      replies > 0 && replies === counts.messages,
      `there are replies, but no requests. ${oneObserver}`,
      { undermines: [] },
    ],
    [
      run.leaders.size === 0 && counts.appendRepliesDelivered > 0 && (isLong || !run.late),
      'there are replies to AppendEntries, but no such request. Name it under "types" in a mapping.',
      { undermines: [] },
    ],
    [
      isLong && replies === 0,
      'there are requests, but no replies: the servers never answer, or their replies are not recorded.',
      { undermines: 'no-missing-lines' },
    ],
    [
      isLong && counts.voteRepliesDelivered === 0,
      undelivered('leads', 'RequestVote'),
      { undermines: ['leads-unelected'], unlessVouched: 'no-missing-lines', allowsPass: true },
    ],
    [
      isLong && hasDeliveredAppend && counts.appendRepliesDelivered === 0,
      undelivered('commits', 'AppendEntries'),
      {
        undermines: ['commit-without-majority', 'applies-uncommitted'],
        unlessVouched: 'no-missing-lines',
        allowsPass: true,
      },
    ],
  ]
  return cases
    .filter(([applies]) => applies)
    .map(([, text, doubt]) => ({ text: `In the run from line ${line}, ${text}`, ...doubt }))
}

/** From these counts on, a run without a commit gets a remark. */
const remarkable = { leaders: 5, refusals: 10 } as const

/** Remarks that may explain why a run has committed nothing. */
export function progressRemarks(run: Knowledge): Verdict['remarks'] {
  const servers = [...run.servers.values()]
  const terms = new Set(servers.flatMap(({ candidacies }) => [...candidacies.keys()]))
  const leaderless = [...terms].filter((term) => !run.leaders.has(term)).length
  let why = ''
  if (run.leaders.size === 0) why = ': no server ever led'
  else if (run.counts.entries === 0) why = ': no leader sent an entry'
  const remarks = [{ name: 'no-commit', text: `No entry was announced as committed${why}.` }]
  if (leaderless > 0)
    remarks.push({
      name: 'no-leader',
      text: `Terms with a candidate but without a leader: ${leaderless} of ${terms.size}.`,
    })
  if (run.leaders.size >= remarkable.leaders)
    remarks.push({ name: 'many-leaders', text: `A leader was elected ${run.leaders.size} times.` })
  for (const { name, refusals } of servers)
    if (refusals >= remarkable.refusals)
      remarks.push({
        name: 'refusals',
        text: `${label(name)} refused AppendEntries ${refusals} times.`,
      })
  return remarks
}

/** What may be missing from a run that passes: deliveries, or a member that may also have been down. */
export function blindSpots(run: Knowledge): Verdict['remarks'] {
  const silent = [...run.members]
    .filter((name) => run.servers.get(name)?.highestSent == null && run.counts.whileDown === 0)
    .map((name) => ({ name: 'silent', text: `${label(name)} never sent a message of Raft's.` }))
  const text = 'There are no recv lines, so every message counts as delivered.'
  return run.hasRecv ? silent : [...silent, { name: 'no-recv', text }]
}
