import {
  currentConfiguration,
  isJoint,
  lastIndex,
  termAt,
  type AppendEntriesResponse,
  type InstallSnapshotResponse,
  type RaftNode,
  type ServerId,
  type Substep,
} from '../../raft/index'
import { neededWords } from '../election-words'
import {
  compared,
  decisionIn,
  decisionsIn,
  done,
  fails,
  holds,
  indexes,
  messagesIn,
  notReached,
  printed,
  rulesFor,
  type RuleBox,
  type RuleLine,
} from './rule-box'
import { listed } from '../words'

const heartbeats = printed(
  'Leaders 1',
  'A leader announces itself with heartbeats, and keeps sending them so that no follower’s timer runs out',
  '§5.2',
)
const commands = printed(
  'Leaders 2',
  'A client’s command becomes a new entry. The client gets its answer once that entry is applied',
  '§5.3',
)
const sends = printed(
  'Leaders 3',
  'A follower that is behind is sent the entries from its nextIndex on',
  '§5.3',
)
const sendsSnapshot = printed(
  'Leaders 3s',
  'If the entry at nextIndex was compacted, the follower is sent the snapshot',
  '§7',
)
const successful = printed(
  'Leaders 4',
  'When a follower accepts, its matchIndex and nextIndex move forward',
  '§5.3',
)
const inconsistent = printed(
  'Leaders 5',
  'When a follower’s log does not match, the leader tries again from a lower nextIndex',
  '§5.3',
)
const commits = printed(
  'Leaders 6',
  'commitIndex rises to the highest index N that a majority stores, provided that entry N is of the leader’s own term',
  '§5.3, §5.4',
)
const blank = printed('Leaders 0', 'A leader begins its term with a blank entry', '§8')

/** The leader handles a follower's response (Figure 2, Rules for Servers, Leaders). */
export function followerAnswered(
  substep: Substep,
  message: AppendEntriesResponse | InstallSnapshotResponse,
): RuleBox | null {
  const because = decisionIn(substep, 'answerIgnored')?.because
  if (message.term < substep.before.currentTerm && because !== undefined) return null
  if (substep.before.role.type !== 'leader' || because === 'notLeader') {
    return box([notReached(successful, `it does not lead ${message.from}: the answer is ignored`)])
  }
  if (substep.after.role.type !== 'leader') return null
  if (because !== undefined) {
    const isRefusal = message.type === 'AppendEntriesResponse' && !message.success
    const words = `${whyIgnored[because]}: ignored`
    return box([notReached(isRefusal ? inconsistent : successful, words), ...snapshots(substep)])
  }
  const commit = committed(substep)
  const isCommitDecided = commit.some(({ decides }) => decides)
  const progress = progressed(substep, message).map((line) => {
    return isCommitDecided ? { ...line, decides: false } : line
  })
  return box([...progress, ...snapshots(substep), ...commit])
}

const whyIgnored = {
  olderRequest: 'it answers a message of an earlier term',
  formerMember:
    'the answer is from before its sender was added again, or was asked again about its log',
  stale: 'the answer was overtaken by a later one',
}

function progressed(
  substep: Substep,
  message: AppendEntriesResponse | InstallSnapshotResponse,
): readonly RuleLine[] {
  const { from } = message
  const doubted = decisionIn(substep, 'promiseDoubted')
  if (doubted !== null) {
    const words = `${from} refused after index ${doubted.refusedAt}, which it had acknowledged: it is asked again`
    return [fails(inconsistent, words, true)]
  }
  const back = decisionIn(substep, 'backtracked')
  if (back !== null) {
    const was = progressOf(substep.before, from)?.nextIndex
    const broken = decisionIn(substep, 'promiseBroken')
    const lost = broken === null ? '' : `, and lost it: matchIndex ${broken.matchIndex} → 0`
    const refused = `${from} refused after index ${back.refusedAt}${lost}`
    const moved =
      was === undefined ? '' : `${lost === '' ? ':' : ','} nextIndex ${was} → ${back.nextIndex}`
    return [holds(inconsistent, `${refused}${moved}`, true)]
  }
  const was = progressOf(substep.before, from)
  const is = progressOf(substep.after, from)
  if (was === undefined || is === undefined) return []
  const matched =
    was.matchIndex === is.matchIndex
      ? `matchIndex stays ${is.matchIndex}`
      : `matchIndex ${was.matchIndex} → ${is.matchIndex}`
  const next =
    was.nextIndex === is.nextIndex
      ? `nextIndex stays ${is.nextIndex}`
      : `nextIndex ${was.nextIndex} → ${is.nextIndex}`
  const words = `${from}: ${matched}, ${next}`
  const isNews = decisionIn(substep, 'matchAdvanced') !== null
  return [isNews ? holds(successful, words, true) : fails(successful, words, true)]
}

/** The line about the commit index, if the leader checked it. */
function committed(substep: Substep): readonly RuleLine[] {
  const isLookedAt =
    decisionIn(substep, 'matchAdvanced') !== null ||
    substep.input.type === 'stored' ||
    !substep.before.rules.countOwnCopyWhenDurable
  const { before, after } = substep
  if (!isLookedAt || after.role.type !== 'leader' || before.role.type !== 'leader') return []
  const made = decisionIn(substep, 'committed')
  if (made !== null) {
    const { toIndex, stored, voters } = made
    const entryTerm = termAt(after.log, toIndex)
    const isOwn = entryTerm === after.currentTerm
    const rule = isOwn
      ? `log[${toIndex}].term is ${after.currentTerm}`
      : `log[${toIndex}].term is ${entryTerm ?? 'unknown'}, not ${after.currentTerm} (switched off)`
    const majority = before.rules.majorityCommits ? '' : ' (a majority: switched off)'
    const halves = isJoint(currentConfiguration(before))
      ? `, ${neededWords(before.rules, voters, true)}`
      : ''
    return [
      holds(
        commits,
        `N = ${toIndex}: ${compared(toIndex, '>', before.commitIndex)}, stored on ${stored} of ${voters}${halves}${majority}, ${rule}`,
        true,
      ),
    ]
  }
  const waits = decisionIn(substep, 'commitWaits')
  if (waits !== null) {
    const { index, entryTerm, term } = waits
    const words = `N = ${index}: a majority stores it, but log[${index}].term is ${entryTerm}, not ${term}`
    return [fails(commits, words, true)]
  }
  return after.commitIndex === before.commitIndex
    ? [fails(commits, `no N > ${before.commitIndex} is stored by a majority`)]
    : [
        fails(
          commits,
          `commitIndex ${before.commitIndex} → ${after.commitIndex} (it may fall: switched off)`,
        ),
      ]
}

/** Clients’ commands arrived at a server, which may not be the leader. */
export function commandsCame(substep: Substep): RuleBox {
  const taken = decisionsIn(substep, 'proposed')
  const refused = decisionsIn(substep, 'proposalRefused')
  const first = taken[0]
  const last = taken.at(-1)
  const lines: RuleLine[] = []
  if (first !== undefined && last !== undefined) {
    const words = `${indexes(first.index, last.index)} appended in term ${first.term}`
    lines.push(holds(commands, words, true))
  }
  for (const because of new Set(refused.map((each) => each.because))) {
    const n = refused.filter((each) => each.because === because).length
    const what = n === 1 ? 'the command is refused' : `${n} commands are refused`
    lines.push(
      because === 'notLeader'
        ? notReached(commands, `it does not lead: ${what}`)
        : fails(commands, `${whyNot[because]}: ${what}`, true),
    )
  }
  return box(lines)
}

const whyNot = {
  overloaded: 'too much is not committed',
  transferring: 'leadership is being handed over',
}

/** The server has just won its election. */
export function electedLeader(substep: Substep): RuleBox | null {
  if (decisionIn(substep, 'becameLeader') === null) return null
  const last = lastIndex(substep.after.log)
  return substep.before.options.noop
    ? box([done(blank, `index ${last} in term ${substep.after.currentTerm}`)])
    : null
}

/** What the leader sends after all inputs are handled. */
export function leaderSends(substep: Substep): RuleBox {
  const all = messagesIn(substep, 'AppendEntries')
  const empty = all.filter(({ entries }) => entries.length === 0)
  const full = all.filter(({ entries }) => entries.length > 0)
  const last = lastIndex(substep.before.log)
  const end = Math.max(last, lastIndex(substep.after.log))
  const lines: RuleLine[] = []
  if (full.length > 0) {
    const names = full.map(
      ({ to, prevLogIndex, entries }) =>
        `${to}: ${compared(end, '≥', prevLogIndex + 1)}, ${indexes(prevLogIndex + 1, prevLogIndex + entries.length)}`,
    )
    const shown = names.length > 6 ? [...names.slice(0, 5), `${names.length - 5} more`] : names
    lines.push(holds(sends, shown.join('; ')))
  }
  if (empty.length > 0)
    lines.push(done(heartbeats, `to ${listed([...new Set(empty.map(({ to }) => to))])}`))
  lines.push(...snapshots(substep))
  if (!substep.before.rules.countOwnCopyWhenDurable) lines.unshift(...committed(substep))
  return box(lines)
}

function snapshots(substep: Substep): readonly RuleLine[] {
  return decisionsIn(substep, 'snapshotSent').map(({ to, lastIncludedIndex, offset }) =>
    done(
      sendsSnapshot,
      `${to}: the snapshot of all through index ${lastIncludedIndex}, from offset ${offset} on`,
    ),
  )
}

export function ownCopyStored(substep: Substep): RuleBox {
  return box(committed(substep))
}

function progressOf({ role }: RaftNode, id: ServerId) {
  return role.type === 'leader' ? role.progress[id] : undefined
}

function box(lines: readonly RuleLine[]): RuleBox {
  return rulesFor('Leaders', lines)
}
