import { describeConfiguration } from '../../../core/explain/member-words'
import { messageName, type MessageOf } from '../../../core/explain/messages'
import { entryNames } from '../../../core/explain/operation-words'
import type { DecisionOf } from '../../../core/explain/phrase'
import { allSentencesOf } from '../../../core/explain/sentences'
import { peerName } from '../../../core/explain/words'
import { digest } from '../../../core/lib/digest'
import {
  currentConfiguration,
  lastIndex,
  termAt,
  type Position,
  type RaftNode,
} from '../../../core/raft/index'
import { ruleWords, type RuleName } from '../../../core/raft/rule-table'
import type { Message } from '../../../core/server/messages'
import type { ServerDecision } from '../../../core/server/server'
import { currentTermOf, leadersOf, logOf } from '../../../core/world/queries'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { ServerSlot, World } from '../../../core/world/world'
import type { Mistake } from '../debugger'
import { withRule } from './mistake'

export interface MistakeWords {
  /** The row in the story: "S2 votes for S3". */
  readonly title: string
  /** One sentence: what the server did, and what it should have done. */
  readonly decision: string
  /** The rule that is off, or what Raft assumes of a disk. */
  readonly reason: string
  /** The broken rule whose reason `decision` gives, if it breaks at the mistake's own event. */
  readonly explains?: string | undefined
}

/** Tells a mistake. `before` is the world before its event. */
export function mistakeWords(mistake: Mistake, before: World, step: RecordedStep): MistakeWords {
  const { rule } = mistake
  const server = 'server' in step.record ? step.record.server : 'A server'
  if (rule === null) {
    const crash = allSentencesOf(step).map(({ text }) => text)
    return {
      title: `${server}’s disk is damaged`,
      decision: `${server} ${crash.join()}; the disk should have kept everything.`,
      reason: 'Raft needs a disk to keep what it has confirmed.',
    }
  }
  const scene = sceneOf(mistake, before, step)
  const lapse = scene && lapses[rule]?.(scene)
  const [act, flaw, duty] = lapse ?? unseenLapse
  return {
    title: `${server} ${act}`,
    decision: `${server} ${act}${flaw}; it should have ${duty}.`,
    reason: `This rule is off: “${ruleWords[rule].text}” (${ruleWords[rule].section}).`,
    explains: lapse && explainedBy[rule],
  }
}

const explainedBy: Partial<Record<RuleName, string>> = {
  oneVotePerTerm: 'Terms and Votes',
  keepVoteWithinTerm: 'Terms and Votes',
  rememberVote: 'Terms and Votes',
  rememberTerm: 'Terms and Votes',
  majorityCommits: 'Durability',
  countOwnCopyWhenDurable: 'Durability',
  answerWhenDurable: 'Durability',
  matchOnlyGrows: 'Monotonic Indexes',
  executeOnce: 'Exactly Once',
}

/** The parts of "S2 votes for S3" ", although it has voted for S1" "; it should have" "refused". */
type Lapse = readonly [act: string, flaw: string, duty: string]

/** Some invariants break as soon as a server lacks a rule, before it decides anything by it. */
const unseenLapse: Lapse = ['goes on without a safety rule', '', 'kept the rule on']

type Decided = <Type extends ServerDecision['type']>(type: Type) => DecisionOf<Type> | undefined

/** The event of a mistake, as its server has seen it. */
interface MistakeEvent {
  readonly mistake: Mistake
  readonly step: RecordedStep
  /** The server before the event. */
  readonly was: ServerSlot
  readonly raft: RaftNode
  /** Its decision of a type. Of several, the first that the rule would change. */
  readonly did: Decided
  /** The same with the rule on. */
  readonly would: Decided
  /** The first message of a type that it has received. */
  readonly got: <Type extends Message['type']>(type: Type) => MessageOf<Type> | undefined
}

function sceneOf(mistake: Mistake, before: World, step: RecordedStep): MistakeEvent | undefined {
  if (mistake.rule === null || !('server' in step.record)) return undefined
  const was = before.servers[step.record.server]
  const raft = step.applied.world.servers[step.record.server]?.server?.raft
  if (was === undefined || raft === undefined) return undefined
  const mended = withRule(mistake.rule, before, step)?.applied.decisions ?? []
  const { decisions } = step.applied
  const messages = step.applied.taken.map(({ message }) => message)
  return {
    mistake,
    step,
    was,
    raft,
    did: (type) => firstOf(differingFirst(decisions, mended), type),
    would: (type) => firstOf(differingFirst(mended, decisions), type),
    got: (type) => firstOf(messages, type),
  }
}

function differingFirst(own: readonly ServerDecision[], others: readonly ServerDecision[]) {
  const shared = new Set(others.map((each) => digest(each)))
  return [...own.filter((each) => !shared.has(digest(each))), ...own]
}

function firstOf<Item extends { readonly type: string }, Type extends Item['type']>(
  items: readonly Item[],
  type: Type,
) {
  return items.find((item): item is Extract<Item, { readonly type: Type }> => item.type === type)
}

/** Each gives undefined if the event lacks the decision that its rule is about. */
type Lapses = Record<RuleName, ((scene: MistakeEvent) => Lapse | undefined) | null>

const elections = {
  oneVotePerTerm({ would, raft }) {
    const { to, because } = would('voteRefused') ?? {}
    if (because?.type !== 'voted') return undefined
    const flaw = `, although it has voted for ${because.votedFor} in term ${raft.currentTerm}`
    return [`votes for ${to}`, flaw, 'refused']
  },
  voteOnlyForUpToDateLog({ did, raft }) {
    const vote = did('voteGranted')
    if (vote === undefined) return undefined
    const { to, mine, theirs } = vote
    const flaw =
      mine.term === theirs.term
        ? `lacks ${entryNames(raft.log, theirs.index + 1, mine.index)}`
        : endsEarlier(theirs, mine)
    return [`votes for ${to}`, `, whose log ${flaw}`, 'refused a log that is behind its own']
  },
  compareLastTermFirst({ did }) {
    const [vote, refusal] = [did('voteGranted'), did('voteRefused')]
    if (vote === undefined) {
      const duty = 'seen that this log is newer, because it ends in a later term'
      return refusal && [`refuses ${refusal.to}`, ' for its shorter log', duty]
    }
    return [
      `votes for ${vote.to}`,
      ` by log length alone`,
      `refused, because ${vote.to}’s log ${endsEarlier(vote.theirs, vote.mine)}`,
    ]
  },
  stepDownOnHigherTerm: ({ raft, was }) => [
    was.server?.raft.role.type === 'leader' ? 'goes on leading' : 'goes on asking for votes',
    ` in term ${raft.currentTerm}, although it has only heard of that term from another server`,
    'become a follower',
  ],
  keepVoteWithinTerm: ({ raft }) => [
    'forgets its vote',
    ` of term ${raft.currentTerm} when it accepts the leader of that term`,
    'kept the vote, so that it cannot vote twice',
  ],
  countOwnTermsVotesOnly({ would, raft }) {
    const vote = would('voteIgnored')
    const flaw = ` of term ${vote?.term} for the election of term ${raft.currentTerm}`
    return vote && [`counts ${vote.from}’s old vote`, flaw, 'ignored it']
  },
  majorityElects({ did }) {
    const count = did('becameLeader') ?? did('voteCounted')
    const act = did('becameLeader') ? 'leads' : 'goes ahead'
    const duty = 'waited for a majority'
    return count && [`${act} with only ${count.votes} of ${count.voters} votes`, '', duty]
  },
} satisfies Partial<Lapses>

function endsEarlier(theirs: Position, mine: Position): string {
  return `ends in term ${theirs.term} and its own in term ${mine.term}`
}

const replication = {
  refuseOlderTerms({ step, raft, did, was }) {
    const old = step.applied.taken
      .map(({ message }) => message)
      .find((message) => 'term' in message && message.term < raft.currentTerm)
    if (old === undefined || !('term' in old)) return undefined
    const cut = did('truncated')
    const loss = cut ? ` and loses ${entryNames(logOf(was), cut.fromIndex, cut.toIndex)}` : ''
    const flaw = ` of term ${old.term}${loss}, although it is in term ${raft.currentTerm}`
    return [`accepts ${old.from}’s old message`, flaw, 'refused the message']
  },
  checkPreviousEntry({ would }) {
    const { from, because } = would('appendRefused') ?? {}
    if (because?.type !== 'termDiffers') return undefined
    const flaw = `, although their logs differ at index ${because.prevLogIndex}, the message’s prevLogIndex`
    return [`accepts ${from}’s message`, flaw, 'refused it']
  },
  truncateOnlyOnConflict({ did, was }) {
    const cut = did('truncated')
    if (cut === undefined) return undefined
    const act = `deletes ${entryNames(logOf(was), cut.fromIndex, cut.toIndex)}`
    return [act, ', although nothing in the leader’s message conflicts', 'kept its log']
  },
  acknowledgeOnlyMatched({ got, raft }) {
    const sent = got('AppendEntries')
    if (sent === undefined) return undefined
    const matched = sent.prevLogIndex + sent.entries.length
    return [
      'acknowledges its whole log',
      `, up to index ${lastIndex(raft.log)}`,
      `stopped at index ${matched}, where ${sent.from}’s message ends`,
    ]
  },
  commitOnlyMatched({ did, would, raft }) {
    const learned = did('commitLearned')
    if (learned === undefined) return undefined
    const from = (would('commitLearned')?.toIndex ?? learned.fromIndex - 1) + 1
    return [
      `takes ${entryNames(raft.log, from, learned.toIndex)} as committed`,
      `, although ${learned.from}’s message does not show that their logs match that far`,
      'committed only what matches',
    ]
  },
  commitOnlyOwnTerm: (scene) =>
    commitLapse(scene, ({ toIndex }) => [
      ` of the earlier term ${termAt(scene.raft.log, toIndex)} by counting copies`,
      `waited until a majority has an entry of its own term ${scene.raft.currentTerm}`,
    ]),
  majorityCommits: (scene) =>
    commitLapse(scene, ({ stored, voters }) => [
      ` with copies on only ${stored} of ${voters} servers`,
      'waited for a majority',
    ]),
  matchOnlyGrows({ would, was, raft }) {
    const late = would('answerIgnored')?.from
    const commitIndex = was.server?.raft.commitIndex ?? 0
    if (raft.commitIndex < commitIndex) {
      const why =
        late === undefined
          ? 'it now counts too few copies'
          : `a late answer from ${late} acknowledges fewer entries`
      return [
        `takes back the commit of ${entryNames(raft.log, raft.commitIndex + 1, commitIndex)}`,
        `, because ${why}`,
        'kept its commitIndex',
      ]
    }
    if (late === undefined) return undefined
    return [
      `lowers ${late}’s matchIndex`,
      ', because a late answer acknowledges fewer entries',
      'ignored that answer, and trusted the newer one',
    ]
  },
} satisfies Partial<Lapses>

function commitLapse(
  { did, raft }: MistakeEvent,
  wordsOf: (commit: DecisionOf<'committed'>) => readonly [flaw: string, duty: string],
): Lapse | undefined {
  const commit = did('committed')
  if (commit === undefined) return undefined
  return [`commits ${entryNames(raft.log, commit.fromIndex, commit.toIndex)}`, ...wordsOf(commit)]
}

const durability = {
  countOwnCopyWhenDurable: (scene) =>
    commitLapse(scene, () => [
      ', counting its own copy that is not on its disk yet',
      'waited for its disk',
    ]),
  answerWhenDurable({ did, step, raft }) {
    const duty = 'waited for its disk'
    const [vote, append] = [did('voteGranted'), did('appended')]
    if (vote?.isPreVote === false)
      return [`sends ${vote.to} its vote`, ' before the vote is on its disk', duty]
    if (append !== undefined && append.added > 0) {
      const names = entryNames(raft.log, append.lastIndex - append.added + 1, append.lastIndex)
      return [
        `tells ${append.from} that it has stored ${names}`,
        ' before its disk has finished the write',
        duty,
      ]
    }
    const [first] = [...step.applied.sent, ...step.applied.lost]
    const act = first && `sends ${peerName(first.to)} its ${messageName(first.message)}`
    return [act ?? 'answers', ' before its last change is on its disk', duty]
  },
  // A write that was in progress at the crash may have reached the disk.
  rememberVote({ was, step }) {
    const { votedFor, currentTerm } = (step.applied.world.servers[was.id] ?? was).disk
    const rest = ` for ${votedFor} in term ${currentTerm} when it restarts`
    return ['forgets its vote', rest, 'read the vote from its disk']
  },
  rememberTerm({ was, step }) {
    const { currentTerm } = (step.applied.world.servers[was.id] ?? was).disk
    return [
      'forgets its term',
      ', and restarts in term 0',
      `read term ${currentTerm} from its disk`,
    ]
  },
} satisfies Partial<Lapses>

const snapshots = {
  ignoreStaleSnapshots: (scene) =>
    installLapse(
      scene,
      ` up to index ${scene.did('snapshotInstalled')?.lastIncludedIndex}, although it has committed up to index ${scene.was.server?.raft.commitIndex}`,
      'ignored the snapshot',
    ),
  dropConflictingLog: (scene) =>
    installLapse(scene, ', and keeps a log that conflicts with it', 'dropped that log'),
  keepMatchingSuffix: (scene) =>
    installLapse(
      scene,
      ', and drops the entries after it, although its log matches the snapshot',
      'kept them',
    ),
  snapshotCarriesSessions({ did }) {
    const from = did('snapshotInstalled')?.from
    const act = from === undefined ? 'loads its own snapshot' : `installs ${from}’s snapshot`
    return [
      act,
      ' without the clients’ sessions',
      'restored them, to tell new commands from retries',
    ]
  },
  snapshotCarriesConfiguration: (scene) =>
    installLapse(
      scene,
      `, but keeps its old members ${membersOf(scene.raft)}`,
      'taken the members from the snapshot',
    ),
} satisfies Partial<Lapses>

function installLapse({ did }: MistakeEvent, flaw: string, duty: string): Lapse | undefined {
  const install = did('snapshotInstalled')
  return install && [`installs ${install.from}’s snapshot`, flaw, duty]
}

const reads = {
  confirmReads: (scene) => [
    'allows a read without asking anyone',
    newerLeader(scene),
    'had a majority confirm that it still leads',
  ],
  readAfterOwnTermCommit: ({ raft }) => [
    'trusts its commitIndex for a read too early',
    '',
    `held the read until it has committed an entry of its own term ${raft.currentTerm}`,
  ],
  confirmByNewRounds: () => [
    'trusts the answer to an old heartbeat',
    ' as proof that it still leads',
    'counted only answers to heartbeats sent after the read',
  ],
  echoOnlyWithinTerm({ would }) {
    const from = would('answerIgnored')?.from
    if (from === undefined)
      return [
        'refuses a message of an earlier term',
        ' in a way that the leader can mistake for an answer to a new heartbeat',
        'made clear that it refuses an old message',
      ]
    return [
      `trusts ${from}’s answer to a message of an earlier term`,
      ' as fresh proof that it still leads',
      'ignored that answer',
    ]
  },
  readWhenApplied({ did, step, raft }) {
    const read = did('readAnswered')
    const applied = step.applied.world.servers[raft.id]?.server?.lastApplied
    return (
      read && [
        `answers ${peerName(read.client)}’s read`,
        `, although it has applied only up to index ${applied}`,
        `waited until it has applied index ${read.readIndex}`,
      ]
    )
  },
  leaseEndsWithTransfer: ({ did }) => [
    did('leaseRead') ? 'trusts its lease for a read' : 'keeps its lease',
    ', although it has begun to hand over its leadership',
    'given up the lease',
  ],
} satisfies Partial<Lapses>

function newerLeader({ step, raft }: MistakeEvent): string {
  const leader = leadersOf(step.applied.world).find(
    (each) => currentTermOf(each) > raft.currentTerm,
  )
  return leader === undefined ? '' : `, while ${leader.id} leads term ${currentTermOf(leader)}`
}

const members = {
  ignoreFormerMembers({ would }) {
    const denial = would('promiseDoubted') ?? would('promiseBroken')
    if (denial !== undefined)
      return [`ignores that ${denial.follower} has lost entries`, '', 'stopped counting them']
    const answer = would('answerIgnored')
    if (answer === undefined) return undefined
    const { from } = answer
    return [
      `trusts an old answer about ${from}’s log`,
      `, although ${from} has since been removed and added again, or has lost entries`,
      'ignored it',
    ]
  },
  changeAfterOwnTermCommit: ({ raft }) => [
    'changes the members too early',
    '',
    `refused until it has committed an entry of its own term ${raft.currentTerm}`,
  ],
  oneChangeAtATime: () => [
    'changes the members again',
    ', although the last change is still under way',
    'refused until that is committed',
  ],
  changeOneVoter: ({ raft }) => [
    'changes several voters at once',
    `, to ${membersOf(raft)}`,
    'changed one at a time, or used joint consensus',
  ],
  bothHalvesDecide: () => [
    'lets the new members decide alone',
    ' in joint consensus',
    'required a majority of the old members too',
  ],
  rollBackConfiguration: ({ raft }) => [
    'keeps the changed members',
    ` ${membersOf(raft)}, although that change is gone from its log`,
    'gone back to the earlier members',
  ],
} satisfies Partial<Lapses>

function membersOf(raft: RaftNode): string {
  return describeConfiguration(currentConfiguration(raft))
}

const clients = {
  executeOnce({ mistake: { retryIndex }, raft }) {
    if (retryIndex === undefined)
      return [
        'executes a write',
        ' without its client’s session',
        'checked it for a retry, and noted it there',
      ]
    const act = `executes ${entryNames(raft.log, retryIndex)} a second time`
    return [act, ', although it is a retry', 'repeated the first answer']
  },
  answerOwnEntry: () => [
    'answers a client with another entry’s result',
    ', because that entry has replaced the client’s own',
    'left the client to try again',
  ],
} satisfies Partial<Lapses>

const lapses: Lapses = {
  ...elections,
  ...replication,
  ...durability,
  ...snapshots,
  ...reads,
  ...members,
  ...clients,
  // A rule that only protects liveness is never the mistake.
  equalLogIsUpToDate: null,
  preVoteNamesAskedTerm: null,
  giveUpTransfer: null,
  answerOlderTerms: null,
  sendNextBatch: null,
  ignoreStaleRefusals: null,
  keepWhatFollowerNeeds: null,
  stepDownWhenRemoved: null,
}
