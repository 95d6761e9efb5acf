import type { ClientResult } from '../../../core/client/client'
import type { Contact } from '../../../core/explain/contact'
import type { Operation, Reply } from '../../../core/kv/operation'
import type {
  Configuration,
  Position,
  ReadMode,
  ServerId,
  StepDown,
  VoteRefusal,
} from '../../../core/raft/index'
import type { DiskSetting, DiskFault } from '../../../core/server/disk-fault'
import type { LinkRules } from '../../../core/server/links'
import type { Message } from '../../../core/server/messages'
import type { WorldRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'

/** The facts of one step of the story, without words. They describe the world at `event`. */
export type Episode = Span & Facts
export type EpisodeOf<Type extends Facts['type']> = Extract<Episode, { readonly type: Type }>

interface Span {
  /** Stays the same while the episode grows. */
  readonly key: string
  readonly from: number
  readonly event: number
}

export type Facts =
  | CommandFacts
  | ElectionFacts
  | SumFacts
  | LinksFacts
  /** Servers ask for votes, but reach too few voters to win. */
  | {
      readonly type: 'stuck'
      readonly servers: readonly ServerId[]
      readonly isPreVote: boolean
      readonly reach: ServerReach
    }
  /** A new server starts during a partition, with links to all of its sides. */
  | { readonly type: 'bridge'; readonly server: ServerId; readonly sides: number }
  | ({ readonly type: 'stepDown' } & Resignation)
  | {
      readonly type: 'crash'
      readonly servers: readonly ServerId[]
      readonly leader: ServerId | null
      readonly failure: string | null
      readonly fault: DiskFault | null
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
  | ({
      readonly type: 'disk'
      readonly server: ServerId
      readonly isFrozen: boolean
    } & DiskSetting)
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
      readonly isByHand: boolean
      /** Whether a snapshot that was sent has entries that its receivers lacked. */
      readonly isNeeded: boolean
      /** Null if the servers' snapshots differ in their index or in what they keep. */
      readonly index: number | null
      /** How many of the entries in the snapshot also stay in the log. */
      readonly kept: number
      /** The uncommitted part of the old log, which a snapshot that was sent has replaced. */
      readonly discarded: { readonly writes: Writes; readonly hasMembers: boolean } | null
    }
  | {
      readonly type: 'members'
      readonly server: ServerId
      /** The index of the entry; null if the configuration was set by hand. */
      readonly index: number | null
      readonly before: Configuration
      readonly after: Configuration
      /** The leader's reach, if that is too small to commit the change. */
      readonly obstacle: ServerReach | null
      /** Whether a rule is off, so that fewer servers than a majority decide. */
      readonly isQuorumWeak: boolean
    }

export type Settings = Pick<World, 'options' | 'rules'>

/** What the leader of a term has committed, although no majority has the last entry on disk. */
export interface MinorityCommit {
  readonly server: ServerId
  readonly term: number
  readonly fromIndex: number
  readonly last: Position
}

/** If this invariant is found broken at this event, a commit on a minority is the cause. */
export interface ViolationCause extends Pick<MinorityCommit, 'server' | 'term'> {
  readonly event: number
  readonly invariant: string
}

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

export interface Resignation {
  readonly server: ServerId
  readonly term: number
  readonly because: StepDown
  readonly sender: ServerId
}

interface LinksFacts {
  readonly type: 'links'
  readonly before: LinkRules
  readonly after: LinkRules
  /** The sides, if the cuts are exactly a partition. */
  readonly sides: readonly (readonly ServerId[])[]
  readonly leader: { readonly server: ServerId; readonly reach: ServerReach } | null
  /** The event of the last change. */
  readonly changedAt: number
  /** The leader that stepped down once the links were repaired. */
  readonly resignation: Resignation | null
}

/** How far a client's command has come. */
export interface Command {
  /** The client and the serial number. */
  readonly id: string
  /** The event at which it was sent. */
  readonly from: number
  readonly operation: Operation
  /** How a get is to be answered; null for other commands. */
  readonly mode: ReadMode | null
  /** The server that handles it, or the only one that the client asks; null while there is none. */
  readonly server: ServerId | null
  /** The server that the client asks; null while it opens its session. It need not be the leader. */
  readonly asked: ServerId | null
  readonly entry: Position | null
  /** The voters whose logs hold the entry. */
  readonly copies: Copies | null
  /** Whether each of those has the committed entry on its disk too. */
  readonly isWritten: boolean
  /** The confirmed copies on disks at the moment of the commit, if they were no majority. */
  readonly tooFew: Reach | null
  readonly obstacle: Obstacle | null
  /** The event at which a leader committed the entry. */
  readonly committedAt: number | null
  /** What came of executing the entry, whether or not the client knows. */
  readonly reply: Reply | null
  /** Whether the session had executed the command before. */
  readonly isRepeat: boolean
  readonly isReplaced: boolean
  /** Whether another server had stored it before the one that has it now. */
  readonly isSentAgain: boolean
  /** Whether a rule is off, so that the commit does not wait for the disks of a majority. */
  readonly isCommitWeak: boolean
  /** Whether the entry is of an earlier term, and so was committed only by a later entry (§5.4.2). */
  readonly isInherited: boolean
  /** What each server's reply to a read relied on, or null if that is not known. A lease read falls back to a round of messages. */
  readonly readBy: Readonly<Partial<Record<ServerId, ReadBasis | null>>>
  /** The server whose reply ended the command. A client that retries may get several. */
  readonly answeredBy: ServerId | null
  /** A write that has replaced a read's value, and was committed after the read was sent. */
  readonly overlapping: Operation | null
  /** What the client was told, or why it gave up. */
  readonly result: ClientResult | null
}

/** unconfirmed: a rule is off, so the leader has not asked whether it still leads. */
export type ReadBasis = ReadMode | 'unconfirmed'

/** Why a command waits. */
export type Obstacle = 'noLeader' | 'noMajority' | 'down' | 'frozen'

interface CommandFacts {
  readonly type: 'command'
  readonly command: Command
  /** Whether an earlier episode told that the command was sent. */
  readonly isOutcome: boolean
  /** Another write that waits meanwhile. */
  readonly waiting: Operation | null
}

interface ElectionFacts {
  readonly type: 'election'
  readonly firstTerm: number
  /** The highest term that had a leader before, or may have had one. A server that is behind may ask for votes in it. */
  readonly ledTerm: number
  /** The latest ones, oldest first. */
  readonly candidacies: readonly Candidacy[]
  /** The same at the episode's moment, without the answers that came later. */
  readonly shown: readonly Candidacy[]
  readonly handOvers: readonly HandOver[]
  /** The leader that stepped down for a candidate's term. */
  readonly deposed: { readonly server: ServerId; readonly term: number } | null
  /** Null while the election goes on. */
  readonly end:
    | {
        readonly type: 'won'
        readonly server: ServerId
        readonly term: number
        readonly votes: number
        readonly voters: number
        /** Without some rules, fewer votes than a majority win. */
        readonly isMajority: boolean
        /** A leader of an older term that still leads. */
        readonly oldLeader: { readonly server: ServerId; readonly isFrozen: boolean } | null
      }
    | { readonly type: 'needless'; readonly leader: ServerId }
    /** The votes were split or refused, or a leader has stepped down, and the next term is an episode of its own. */
    | { readonly type: 'failed' }
    | null
}

/** A successor campaigns for this term because a leader has asked it to. */
export interface HandOver {
  readonly from: ServerId
  readonly to: ServerId
  readonly term: number
  /** Whether the leader has given up, or has chosen another successor, by the election's moment. */
  readonly isLate: boolean
}

/** One server's attempt to win one term, with what became of its request to each voter. */
export interface Candidacy {
  readonly server: ServerId
  readonly term: number
  readonly isPreVote: boolean
  /** Whether a committed configuration has left the server out, whether or not it knows. */
  readonly isOutside: boolean
  readonly ballots: Readonly<Record<string, Ballot>>
  /** In how many terms in a row, up to this one, the server got these answers. */
  readonly tries: number
}

export type Ballot =
  | VoteRefusal
  /** granted: the vote is given, but the candidate has not counted it. */
  | { readonly type: 'counted' | 'granted' | 'unanswered' | 'down' | 'requestLost' | 'voteLost' }

/** Many things, only counted. */
interface SumFacts {
  readonly type: 'sum'
  readonly counts: Counts
}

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
