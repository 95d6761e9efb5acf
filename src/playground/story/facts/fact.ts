import type { Answer, ClientResult } from '../../../core/client/client'
import type { Contact } from '../../../core/explain/contact'
import type { DecisionOf } from '../../../core/explain/phrase'
import type { Operation, Reply } from '../../../core/kv/operation'
import type {
  AdminRefusal,
  AdminRequest,
  AppendRefusal,
  Configuration,
  Position,
  ReadMode,
  ServerId,
  VoteRefusal,
} from '../../../core/raft/index'
import type { DiskFault } from '../../../core/server/disk-fault'
import type { LinkRules } from '../../../core/server/links'
import type { Message } from '../../../core/server/messages'
import type { DiskRecord, WorldRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'

/** Something that happened at one event, without words. It describes the world at that event, and is never revised. */
export type Fact = Happening & {
  readonly event: number
  /** Whether it is an act of the user or a fault. The steps before it then stay where they are. */
  readonly isAct: boolean
  /** The events of the facts that have caused it, oldest first. Of the acts, only a timeout by hand and a command that must wait have any. */
  readonly causes: readonly number[]
}
export type FactOf<Type extends Fact['type']> = Extract<Fact, { readonly type: Type }>

export type Happening =
  | Incident
  /** A command has come one stage further. */
  | { readonly type: 'command'; readonly stage: CommandStage; readonly command: Command }
  | {
      readonly type: 'vote'
      readonly news: ElectionNews
      /** The highest term that had a leader before, or may have had one. */
      readonly ledTerm: number
      /** The terms that still have a candidate, unless it reaches too few voters. */
      readonly openTerms: readonly number[]
      readonly successors: Successors
    }
  /** A part of how a step about this subject comes about. */
  | {
      readonly type: 'detail'
      readonly subject: string
      readonly server: ServerId
      readonly detail: Detail
    }
  /** The commands since an event turn out to be the beginning of a load. */
  | { readonly type: 'load'; readonly from: number }

/** What a server does on the way to a step. With `resent`, `askedNext` and `copyLost`, it is the receiver. `appendedAgain` follows the commit. */
export type Detail =
  | { readonly type: 'requestsSent' | 'answerSent'; readonly term: number }
  | {
      readonly type:
        | 'resent'
        | 'askedNext'
        | 'appendedAgain'
        | 'appendedWhileWaiting'
        | 'copyLost'
        | 'copyStored'
        | 'readForwarded'
        | 'readNoted'
        | 'readConfirmed'
        | 'readAlone'
        | 'roundConfirmed'
        | 'refusalSent'
    }
  | { readonly type: 'roundAnswered' | 'copyMissed'; readonly leader: ServerId }
  | { readonly type: 'redirected'; readonly leaderId: ServerId | null }
  | { readonly type: 'changeCopied'; readonly index: number }
  | {
      readonly type: 'refused'
      readonly leader: ServerId
      readonly because: Exclude<AppendRefusal, { type: 'olderTerm' }>
    }
  | { readonly type: 'backtracked'; readonly follower: ServerId; readonly nextIndex: number }
  | {
      readonly type: 'entriesSent'
      readonly follower: ServerId
      /** The first index at which the follower has another entry, or without a conflict the message's first. */
      readonly index: number
      readonly isConflict: boolean
    }
  | { readonly type: 'matchSent'; readonly leader: ServerId; readonly matchIndex: number }
  | { readonly type: 'snapshotSent'; readonly follower: ServerId }

/** A fact that is a step of the story by itself. Where it lists `servers`, it has one, and a step may have more. */
export type Incident =
  /** Many things, only counted. The leaders that have stepped down among them are named. */
  | { readonly type: 'sum'; readonly counts: Counts; readonly deposed?: readonly ServerId[] }
  | LinksChange
  | Crash
  /** Servers ask for votes, but reach too few voters to win. */
  | {
      readonly type: 'stuck'
      readonly servers: readonly ServerId[]
      readonly isPreVote: boolean
      readonly reach: ServerReach
      /** They, and the voters in their reach that can't win either. No further try of these is told. */
      readonly minority: readonly ServerId[]
      /** Whether they have missed a change of the voters. */
      readonly isOutdated: boolean
      /** Whether a rule is off, so that fewer votes than a majority would win. */
      readonly isQuorumWeak: boolean
    }
  /** A new server starts during a partition, with links to all of its sides. */
  | { readonly type: 'bridge'; readonly server: ServerId; readonly sides: number }
  | ({ readonly type: 'stepDown'; readonly successors: Successors } & Resignation)
  | {
      readonly type: 'restart'
      readonly servers: readonly ServerId[]
      readonly fault: DiskFault | null
      /** Whether recovery dropped an incomplete write. */
      readonly isDropped: boolean
      readonly lostEntries: number
      readonly lostWrite: Operation | null
      /** What a server does not read from its disk, because a rule is off. With the term, it forgets the vote too. */
      readonly forgets: 'term' | 'vote' | null
    }
  /** A leader begins to hand over its leadership. If the successor campaigns at once, the election tells that. */
  | { readonly type: 'handOver'; readonly server: ServerId; readonly to: ServerId }
  | {
      readonly type: 'handOverGivenUp'
      readonly server: ServerId
      readonly to: ServerId
      /** Otherwise the successor is no longer a voter. */
      readonly isTimeout: boolean
      readonly acceptsWrites: boolean
    }
  | (DiskRecord & { readonly isFrozen: boolean })
  | { readonly type: 'diskMode'; readonly mode: World['disk'] }
  /** A record that says all that there is to tell. */
  | {
      readonly type: 'record'
      readonly record: Extract<WorldRecord, { type: 'freeze' | 'thaw' | 'clock' | 'refused' }>
    }
  | {
      readonly type: 'byHand'
      readonly action: 'discard' | 'hold' | 'release' | 'duplicate'
      /** The first message, and the number of all. */
      readonly message: Message
      readonly count: number
    }
  | { readonly type: 'options'; readonly before: Settings; readonly after: Settings }
  | {
      readonly type: 'replacement'
      readonly servers: readonly ServerId[]
      readonly fromIndex: number
      readonly oldTerm: number
      readonly writes: Writes
      /** The first change of members among the entries, which is no longer in force. */
      readonly undone: MembersChange | null
      /** Whether the log has no other entries in their place. That happens only if a rule is off. */
      readonly isDeleted: boolean
      /** The number of entries that the server appends and loses within this step, so that no picture shows them. It is 0 if it loses older ones too. */
      readonly justAppended: number
      /** Where the commands are committed as other entries, if all of them are. Clients retry. */
      readonly committedAt: readonly number[] | null
      /** Whether another copy of one of the commands is in the new log, or may have been committed. */
      readonly hasRetry: boolean
      /** Whether any server took the first entry for committed. */
      readonly wasCommitted: boolean
      /** Without some rules, a client gets a reply for an entry that was never committed. */
      readonly hasAllRules: boolean
    }
  | {
      readonly type: 'catchUp'
      readonly servers: readonly ServerId[]
      readonly leader: ServerId
      readonly term: number
      readonly writes: Writes
    }
  | {
      readonly type: 'snapshot'
      readonly servers: readonly ServerId[]
      /** The leader that sent it; null if the servers took it themselves. */
      readonly sender: ServerId | null
      /** Whether a snapshot that was sent has entries that its receivers lacked. */
      readonly isNeeded: boolean
      /** Null if the servers' snapshots differ in their index or in what they keep. */
      readonly index: number | null
      /** How many of the entries in the snapshot also stay in the log. */
      readonly kept: number
      /** The uncommitted part of the old log, which a snapshot that was sent has replaced. */
      readonly discarded: { readonly writes: Writes; readonly hasMembers: boolean } | null
    }
  | (MembersChange & {
      readonly type: 'members'
      readonly server: ServerId
      /** A configuration that is set by hand has no entry. Once a change is committed, other servers learn of that. */
      readonly stage: 'byHand' | 'appended' | 'committed' | 'learned'
      readonly index: number
      /** The leader's reach, if that is too small to commit the change. */
      readonly obstacle: ServerReach | null
      /** Whether a rule is off, so that fewer servers than a majority decide. */
      readonly isQuorumWeak: boolean
      /** Whether the server has a later change in its log already. */
      readonly isSuperseded: boolean
    })
  /** Servers refuse a message that a leader has sent in an earlier term. */
  | {
      readonly type: 'lateEntries'
      readonly servers: readonly ServerId[]
      readonly leader: ServerId
      readonly term: number
      readonly currentTerm: number
      readonly writes: Writes
    }
  /** A server refuses a change of members or a handover. */
  | {
      readonly type: 'refusal'
      readonly server: ServerId
      readonly ask: AdminRequest
      readonly because: AdminRefusal
    }
  /** A majority has an entry of an earlier term, which the leader may not commit by counting its copies (§5.4.2). */
  | {
      readonly type: 'commitWaits'
      readonly server: ServerId
      readonly entry: Position
      /** Null if the entry holds no command. */
      readonly operation: Operation | null
      readonly copies: Copies
      /** Whether an earlier leader has committed it, which this one can't know. */
      readonly isCommitted: boolean
    }

export interface Crash {
  readonly type: 'crash'
  readonly servers: readonly ServerId[]
  readonly leader: ServerId | null
  readonly failure: string | null
  /** Null unless the server has stopped itself. */
  readonly selfStop: SelfStop | null
  readonly fault: DiskFault | null
  /** A new term that the server was still writing to its disk. */
  readonly unsavedTerm: number | null
  /** The voters that still run. */
  readonly running: Reach
  /** Null if none of them can exchange messages with a majority. */
  readonly connected: Connected | null
  /** Whether no crashed server has suffered a disk fault. */
  readonly areDisksWhole: boolean
  /** The end of the log before a disk fault, to tell after the restart what is missing. */
  readonly lastIndex: number
  readonly lastWrite: Operation | null
}

/** A server stops itself when it sees something that Raft rules out: a second leader of its term, or the replacement of a committed entry. */
export type SelfStop =
  | { readonly type: 'secondLeader'; readonly leader: ServerId; readonly term: number }
  | { readonly type: 'committedEntry'; readonly leader: ServerId; readonly index: number }
  | { readonly type: 'error' }

export type Settings = Pick<World, 'options' | 'rules'>

/** Some of the voters of a configuration, and whether they are enough to decide. */
export interface Reach {
  readonly voters: readonly ServerId[]
  readonly configuration: Configuration
  /** Whether there are other servers too: learners, and those that are removed or not yet added. */
  readonly hasNonVoters: boolean
  readonly isQuorum: boolean
}

/** The voters that are known to have an entry. */
export interface Copies extends Reach {
  /** Crashed voters that had it before their disks were damaged. With any, the number of copies is not known. */
  readonly inDoubt: readonly ServerId[]
  /** Whether each of the voters has the entry on its disk too. */
  readonly isWritten: boolean
}

/** The voters that a server can exchange messages with. */
export interface ServerReach extends Reach {
  readonly contact: Contact
}

/** A voter, and the other voters that it can exchange messages with. */
export interface Connected {
  readonly server: ServerId
  readonly others: readonly ServerId[]
  /** Whether no link among those is cut either. */
  readonly isWhole: boolean
}

export interface MembersChange {
  readonly before: Configuration
  readonly after: Configuration
}

/** The distinct commands in a part of a log: their number, and the first two. */
export interface Writes {
  readonly count: number
  readonly first: readonly Operation[]
}

export interface Resignation extends Pick<DecisionOf<'becameFollower'>, 'term' | 'because'> {
  readonly server: ServerId
  readonly sender: ServerId
  /** Whether it loses entries at the same event, which the picture then shows. */
  readonly isOverwritten: boolean
}

interface LinksChange {
  readonly type: 'links'
  readonly before: LinkRules
  readonly after: LinkRules
  /** The sides, if the cuts are exactly a partition. */
  readonly sides: readonly (readonly ServerId[])[]
  readonly leader: { readonly server: ServerId; readonly reach: ServerReach } | null
}

/**
 * The life of a command. A client that gets no answer has `asked` another server. A write is `appended`, `copied`,
 * `committed` and `learned` by followers; a later copy of it is `repeated`. While it waits, its leader's count of
 * a copy is `confirmed`. A read that has to wait is `noted`.
 */
export type CommandStage =
  | 'sent'
  | 'asked'
  | 'noted'
  | 'appended'
  | 'copied'
  | 'confirmed'
  | 'committed'
  | 'learned'
  | 'repeated'
  | 'ended'

/** How far a client's command has come. */
export type Command = Write | Read

/** What the client does and gets, with either kind of command. */
interface Exchange {
  /** The client and the serial number. */
  readonly id: string
  /** The event at which it was sent. */
  readonly from: number
  readonly operation: Operation
  /** The server that handles it, or the only one that the client asks; null while there is none. */
  readonly server: ServerId | null
  /** The server that the client asks; null while it opens its session. It need not be the leader. */
  readonly asked: ServerId | null
  readonly obstacle: Obstacle | null
  /** Whether the client has sent it more than once, and whether a reply was lost before that. */
  readonly isResent: boolean
  readonly isReplyLost: boolean
  /** The event at which its request or a reply was lost, so that the client has to try again. */
  readonly lostAt: number | null
  /** When the client sent it again, and which server had not answered. Only the first such try after each entry or `lostAt` counts. */
  readonly timeout: { readonly event: number; readonly server: ServerId | null } | null
  /** The latest retry at each server. */
  readonly retriedAt: Readonly<Partial<Record<ServerId, number>>>
  /** The leader that has refused the read because it stepped down, unless that reply is lost. It may have forwarded a retry since. */
  readonly refusedBy: ServerId | null
  /** The reply that ended the command. A client that retries may get several. */
  readonly answer: Answer | null
  /** What the client was told, or why it gave up. */
  readonly result: ClientResult | null
  /** A write that a read misses, and that was committed after the read was sent. */
  readonly overlapping: Operation | null
}

/** A command that becomes an entry. A get that goes through the log is one too. */
export interface Write extends Exchange {
  readonly kind: 'write'
  readonly entry: Position | null
  /** The voters whose logs hold the entry. */
  readonly copies: Copies | null
  /** The confirmed copies on disks at the moment of the commit, if they were no majority. */
  readonly tooFew: Reach | null
  /** The events at which a leader appended the entry, and committed it. */
  readonly appendedAt: number | null
  readonly committedAt: number | null
  /** The follower whose reply has made the leader commit it. */
  readonly lastToConfirm: ServerId | null
  /** What came of executing the entry, whether or not the client knows. */
  readonly reply: Reply | null
  /**
   * What came of a second entry with this command: the session has `remembered` it, or it was `executed` again. It is
   * the `only` one that was followed if the first is from before this command was sent.
   */
  readonly repeat: 'remembered' | 'executed' | 'only' | null
  readonly isReplaced: boolean
  /** Whether the entry is from a retry, after an earlier leader's entry or a fault. */
  readonly isFromRetry: boolean
  /** Whether a rule is off, so that the commit does not wait for the disks of a majority. */
  readonly isCommitWeak: boolean
  /** How an entry of an earlier term was committed: with a later entry, or without the rule of §5.4.2, by counting its copies. */
  readonly inherited: 'withLater' | 'byCounting' | null
  /** A write that was sent to the same leader earlier, and was still in flight when this one was appended. */
  readonly overtaken: Operation | null
  /** Another write that waited at the commit. */
  readonly waiting: Operation | null
}

/** A get that a server answers from its store, without an entry. */
export interface Read extends Exchange {
  readonly kind: 'read'
  readonly mode: Exclude<ReadMode, 'log'>
  /** The number of a read among equal ones that overlap, from 1. */
  readonly ordinal: number
  /** When it was sent: the last entry applied, its key's value, and whether the write of that awaited its reply. */
  readonly latest: {
    readonly index: number
    readonly value: string | null
    readonly isPending: boolean
  } | null
  /** The leader that a follower has asked to confirm the read. */
  readonly forwardedTo: ServerId | null
  /** The id under which a follower last forwarded a read. The leader still has it if that follower crashes. */
  readonly forwardId: number | null
  /** The event of the leader's first commit, if a read has had to wait for that (§8). */
  readonly releasedAt: number | null
  /** The leader's latest round of messages that a majority has confirmed while the read waited, and when. */
  readonly round: number | null
  readonly confirmedAt: number | null
  /** The leader's commit index, if a follower has had to wait until it has applied that. */
  readonly awaited: number | null
  readonly readBy: Readonly<Partial<Record<ServerId, ReadAnswer>>>
}

interface ReadAnswer {
  /** What the reply relied on, or null if that is not known. A lease read falls back to a round of messages. */
  readonly basis: ReadBasis | null
  /** The last entry that the server had applied. */
  readonly applied: number
  /** The index that a follower had to apply before it could read. Null for other reads. */
  readonly readIndex: number | null
  readonly event: number
}

/** unconfirmed: a rule is off, so the leader has not asked whether it still leads. */
export type ReadBasis = ReadMode | 'unconfirmed'

/**
 * Why a command waits. With `ownTerm`, the leader has not committed an entry of its term yet (§8). With `noContact`, a
 * follower has forwarded a read to a leader that it can't reach. With `notApplied`, it has the leader's commit index, and
 * has not applied that far.
 */
export type Obstacle =
  'notApplied' | 'noLeader' | 'noMajority' | 'down' | 'frozen' | 'ownTerm' | 'noContact'

export type ElectionNews =
  /** `lastLeader` is the winner of the latest election. */
  | ({ readonly type: 'candidacy'; readonly lastLeader: ServerId | null } & Candidacy)
  | ({ readonly type: 'ballot'; readonly voter: ServerId; readonly ballot: Ballot } & Campaign)
  /** An answer has reached a candidate after its term. */
  | { readonly type: 'lateAnswer'; readonly term: number }
  /** All candidates have given up, and this leader stays. */
  | { readonly type: 'needless'; readonly leader: ServerId }
  | Win

export interface Win extends Omit<DecisionOf<'becameLeader'>, 'type'> {
  readonly type: 'won'
  readonly server: ServerId
  /** The servers whose votes it has counted. */
  readonly electors: readonly ServerId[]
  /** Without some rules, fewer votes than a majority win. */
  readonly isMajority: boolean
  /** A leader of an older term that still leads. */
  readonly oldLeader: { readonly server: ServerId; readonly isFrozen: boolean } | null
}

/** The successor in each server's latest handover; null if the server has given that up. */
export type Successors = Readonly<Partial<Record<ServerId, ServerId | null>>>

/** One server's attempt to win one term, with what became of its request to each voter. */
export interface Candidacy {
  readonly server: ServerId
  readonly term: number
  readonly isPreVote: boolean
  /** Whether a committed configuration has left the server out, whether or not it knows. */
  readonly isOutside: boolean
  /** Otherwise it follows from pre-votes or from a handover. */
  readonly isTimeout: boolean
  /** The leader that has asked the server to take over, or null. */
  readonly askedBy: ServerId | null
  readonly ballots: Readonly<Record<string, Ballot>>
  readonly hasWon: boolean
  /** In how many terms in a row, up to this one, the server got these answers. */
  readonly tries: number
}

export type Campaign = Pick<Candidacy, 'server' | 'term' | 'isPreVote'>

export type Ballot =
  | VoteRefusal
  /** The vote is given, but not counted yet. `log` says how the candidate's log compares with the voter's. It is null if a rule or a disk fault may have spoiled the voter's checks. */
  | { readonly type: 'granted'; readonly log: 'laterTerm' | 'upToDate' | null }
  /** The vote never arrives: the network has lost it, or its candidate has crashed. */
  | { readonly type: 'voteLost'; readonly isCandidateDown: boolean }
  | { readonly type: 'counted' | 'unanswered' | 'down' | 'requestLost' }

export type Counted =
  | 'writes'
  | 'reads'
  | 'failed'
  | 'elections'
  | 'replacements'
  | 'snapshots'
  | 'faults'
  | 'changes'
  /** Events that the page did not see. */
  | 'skipped'
export type Counts = { readonly [What in Counted]?: number }
