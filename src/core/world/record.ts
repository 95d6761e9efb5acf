import type { ClientReport } from '../client/report'
import type { Micros, RaftNode, RaftOptions, Rules, ServerId } from '../raft/index'
import type { Disk } from '../server/disk'
import type { DiskFault, DiskSetting } from '../server/disk-fault'
import type { LinkRules } from '../server/links'
import type { MessageId } from '../server/messages'
import type { DiscardReport, ServerReport } from '../server/report'

export type { RunHeader } from './world'

/** The server's thread was terminated. */
export interface CrashRecord {
  readonly type: 'crash'
  readonly server: ServerId
  readonly incarnation: number
  /** The last valid step of this incarnation. Messages from later steps are discarded. */
  readonly lastN: number
  readonly at: Micros
  /** null if the user ended it; otherwise a sentence that says what went wrong. */
  readonly failure: string | null
  /** The fault of its disk. */
  readonly fault: DiskFault | null
}

/** A server was added that waits to become a member. */
interface NewServerRecord {
  readonly type: 'newServer'
  readonly server: ServerId
  readonly at: Micros
}

/** The user did something to a message in flight while time was paused. */
export interface HandledRecord {
  readonly type: 'hold' | 'release'
  readonly message: MessageId
  readonly at: Micros
}

export interface DuplicateRecord {
  readonly type: 'duplicate'
  readonly message: MessageId
  /** The id of the copy. */
  readonly copy: MessageId
  readonly at: Micros
}

/** World time advanced while it was stopped. */
interface AdvanceRecord {
  readonly type: 'advance'
  readonly at: Micros
}

/** From here on, each write waits until the user releases it, or no longer does. */
interface DiskModeRecord {
  readonly type: 'setDisk'
  readonly disk: 'auto' | 'hand'
  readonly at: Micros
}

/** A running server's disk was made slow, full or normal. */
export interface DiskRecord extends DiskSetting {
  readonly type: 'disk'
  readonly server: ServerId
  readonly at: Micros
}

export type HardState = Pick<Disk, 'serial' | 'currentTerm' | 'votedFor'>

/** What a stretch that is left out has changed of a server. */
export interface SkippedServer extends Pick<RaftNode, 'role' | 'random'> {
  readonly id: ServerId
  readonly n: number
  /** Its last write, if it has taken part in elections. */
  readonly hardState?: HardState
}

/**
 * Stands for a stretch that was left out: heartbeats, and elections in a minority. It has only what these change, so it
 * can't hide a change of a leader, a log or a value.
 */
export interface SkipRecord {
  readonly type: 'skip'
  /** The end of the stretch. */
  readonly at: Micros
  /** The running servers at that time. */
  readonly servers: readonly SkippedServer[]
  /** As in `World`. */
  readonly placed: number
  /** The hash of all servers and their disks at that time, in the whole run. */
  readonly hash: number
}

export interface LinksRecord {
  readonly type: 'links'
  readonly links: LinkRules
  readonly at: Micros
}

/** World time runs at `perMille` thousandths of real time from here on; 0 means that it is paused. */
export interface SpeedRecord {
  readonly type: 'speed'
  readonly perMille: number
  readonly at: Micros
}

/** Options and rules changed. Each server adopts them with an input of its own, `configure`. */
export interface OptionsRecord {
  readonly type: 'options'
  readonly options: RaftOptions
  readonly rules: Rules
  readonly at: Micros
}

/** Changes that the page itself makes to the world. */
export type PageRecord =
  | AdvanceRecord
  | CrashRecord
  | DiscardReport
  | DiskModeRecord
  | DiskRecord
  | DuplicateRecord
  | HandledRecord
  | LinksRecord
  | NewServerRecord
  | OptionsRecord
  | SkipRecord
  | SpeedRecord

/**
 * One event of a run. Records are in causal order: every message is sent before it is received. `at` is only
 * for display.
 */
export type WorldRecord = ServerReport | ClientReport | PageRecord
