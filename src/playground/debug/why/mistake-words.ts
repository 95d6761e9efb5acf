import { describeConfiguration } from '../../../core/explain/member-words'
import type { MessageOf } from '../../../core/explain/messages'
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
import { entryNames } from './entry-names'
import { withRule } from './mistake'

export interface MistakeWords {
  /** The row in the story: "S2 votes for S3". */
  readonly title: string
  /** One sentence: what the server did, and what it should have done. */
  readonly decision: string
  /** The rule that is off, or what Raft assumes of a disk. */
  readonly reason: string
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
  const [act, flaw, duty] = (scene && lapses[rule]?.(scene)) ?? unseenLapse
  return {
    title: `${server} ${act}`,
    decision: `${server} ${act}${flaw}; it should have ${duty}.`,
    reason: `This rule is off: “${ruleWords[rule].text}” (${ruleWords[rule].section}).`,
  }
}

/** The parts of "S2 votes for S3" ", although it has voted for S1" "; it should have" "refused". */
type Lapse = readonly [act: string, flaw: string, duty: string]

/** Some invariants break as soon as a server lacks a rule, before it decides anything by it. */
const unseenLapse: Lapse = ['goes on without a safety rule', '', 'kept the rule on']

type Decided = <Type extends ServerDecision['type']>(type: Type) => DecisionOf<Type> | undefined

/** The event of a mistake, as its server has seen it. */
interface Scene {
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

function sceneOf(mistake: Mistake, before: World, step: RecordedStep): Scene | undefined {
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
type Lapses = Record<RuleName, ((scene: Scene) => Lapse | undefined) | null>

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
    const duty = 'compared the last terms before the lengths'
    if (vote === undefined)
      return refusal && [`refuses ${refusal.to}`, ' for its shorter log', duty]
    const flaw = `, whose log is long enough but ${endsEarlier(vote.theirs, vote.mine)}`
    return [`votes for ${vote.to}`, flaw, duty]
  },
  stepDownOnHigherTerm: ({ raft, was }) => [
    was.server?.raft.role.type === 'leader' ? 'goes on leading' : 'goes on asking for votes',
    `, although it hears of the later term ${raft.currentTerm}`,
    'become a follower',
  ],
  keepVoteWithinTerm: ({ raft }) => [
    'forgets its vote',
    ` when it gives up its candidacy in term ${raft.currentTerm}`,
    'kept the vote until the term ends',
  ],
  countOwnTermsVotesOnly({ would, raft }) {
    const vote = would('voteIgnored')
    const flaw = ` of term ${vote?.term} in term ${raft.currentTerm}`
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
  return `ends in term ${theirs.term}, not ${mine.term}`
}

const replication = {
  refuseOlderTerms({ step, raft }) {
    const old = step.applied.taken
      .map(({ message }) => message)
      .find((message) => 'term' in message && message.term < raft.currentTerm)
    if (old === undefined || !('term' in old)) return undefined
    const flaw = ` of term ${old.term}, although it is in term ${raft.currentTerm}`
    return [`accepts ${old.from}’s old message`, flaw, 'refused it']
  },
  checkPreviousEntry({ would }) {
    const { from, because } = would('appendRefused') ?? {}
    if (because?.type !== 'termDiffers') return undefined
    const flaw = `, although their logs differ just before it, at index ${because.prevLogIndex}`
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
  matchOnlyGrows({ did, was, raft }) {
    const answer = did('matchAdvanced')
    const commitIndex = was.server?.raft.commitIndex ?? 0
    if (raft.commitIndex < commitIndex) {
      const cause = answer === undefined ? '' : ` after an answer from ${answer.follower}`
      const flaw = ` from ${commitIndex} to ${raft.commitIndex}${cause}`
      return ['lowers its commitIndex', flaw, 'let it only grow']
    }
    const flaw = ` to ${answer?.matchIndex} after a late answer`
    return answer && [`lowers ${answer.follower}’s matchIndex`, flaw, 'ignored that answer']
  },
} satisfies Partial<Lapses>

function commitLapse(
  { did, raft }: Scene,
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
  answerWhenDurable({ step }) {
    const [first] = [...step.applied.sent, ...step.applied.lost]
    const act = `sends ${peerName(first?.to ?? 'others')} a promise`
    return [act, ' that is not on its disk yet', 'waited for its disk']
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
    return [act, ' without the clients’ sessions', 'restored them with the values']
  },
  snapshotCarriesConfiguration: (scene) =>
    installLapse(
      scene,
      `, but keeps its old members ${membersOf(scene.raft)}`,
      'taken the members from the snapshot',
    ),
} satisfies Partial<Lapses>

function installLapse({ did }: Scene, flaw: string, duty: string): Lapse | undefined {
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
    'trusts its commitIndex for a read',
    `, although it has committed nothing in its term ${raft.currentTerm}`,
    'held the read until it has',
  ],
  confirmByNewRounds: () => [
    'takes an old answer as proof that it leads',
    '',
    'counted only answers to heartbeats that it sent after the read arrived',
  ],
  echoOnlyWithinTerm({ would }) {
    const from = would('answerIgnored')?.from
    if (from === undefined)
      return [
        'refuses a message of an earlier term',
        ', but confirms its round',
        'confirmed no round',
      ]
    return [
      `takes ${from}’s refusal as proof that it leads`,
      `, although ${from} refused a message of an earlier term`,
      'ignored the refusal',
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

function newerLeader({ step, raft }: Scene): string {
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
    const flaw = ` from before ${answer?.from} was added again or lost entries`
    return answer && [`counts ${answer.from}’s old answer`, flaw, 'ignored it']
  },
  changeAfterOwnTermCommit: ({ raft }) => [
    'changes the members',
    `, although it has committed nothing in its term ${raft.currentTerm}`,
    'refused until it has',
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
    ` ${membersOf(raft)}, although their entry is replaced`,
    'gone back to the members before them',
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
    ', because that entry has taken the index of the client’s own',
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
