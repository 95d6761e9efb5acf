import type { Client } from '../client/client'
import type { PersistentMap } from '../lib/persistent-map'
import type { Micros, Position, RaftOptions, Rules, ServerId } from '../raft/index'
import type { Disk } from '../server/disk'
import type { DiskFault, DiskSetting } from '../server/disk-fault'
import type { LinkRules } from '../server/links'
import type { Message, MessageId, Peer } from '../server/messages'
import type { OwnClock } from '../server/own-clock'
import type { Server } from '../server/server'

/** Everything known about one server: its thread, its disk and its clock. */
export interface ServerSlot {
  readonly id: ServerId
  /** The voters before the first entry; empty for a server that waits to be added. */
  readonly voters: readonly ServerId[]
  /** 0 before the first start. */
  readonly incarnation: number
  /** down: it has crashed. refused: it did not start, and `failure` says why. */
  readonly status: 'starting' | 'up' | 'frozen' | 'down' | 'refused'
  /** null unless the server is up or frozen. */
  readonly server: Server | null
  /** The content that is certainly durable. */
  readonly disk: Disk
  /** The content after the write in progress; null if there is none. */
  readonly writing: Disk | null
  readonly clock: OwnClock
  readonly failure: string | null
  /** The fault of its disk since it went down. */
  readonly fault: DiskFault | null
  /** Absent unless the disk is slow or full. That lasts until the server crashes. */
  readonly diskSetting?: DiskSetting
  /** The latest start at which recovery dropped a write, and what it said; absent if there was none. */
  readonly dropped?: { readonly incarnation: number; readonly text: string }
}

export interface InFlight {
  readonly id: MessageId
  readonly message: Message
  readonly from: Peer
  readonly to: Peer
  readonly sentAt: Micros
  readonly due: Micros
  /**
   * The receiver was down, so the message is lost, unless it arrived just as the new thread opened its
   * channel. Its content is kept for a while for that case.
   */
  readonly isStray: boolean
  /** Whether the message stays in flight until the user releases it. */
  readonly isHeld: boolean
  /** The position in the queue. Messages added later have higher numbers. */
  readonly place: number
  /**
   * Used instead of the content when the world is hashed. A message's id and its sender's state determine its
   * content.
   */
  readonly digest: number
}

/**
 * Everything at one moment as a single value, folded from the records of a run. Live, simulated and replayed
 * runs differ only in where the next record comes from.
 */
export interface World {
  readonly header: RunHeader
  /** The number of records applied so far. */
  readonly count: number
  /** The world time of the latest record. */
  readonly at: Micros
  readonly servers: Readonly<Record<ServerId, ServerSlot>>
  readonly clients: Readonly<Record<string, Client>>
  /** How many messages were ever added to the queue, which is the place of the next one. */
  readonly placed: number
  /** By message id. */
  readonly inFlight: PersistentMap<InFlight>
  /** The last entry that any server has known to be committed, even if that server is down now. */
  readonly committed: Position
  readonly links: LinkRules
  /** Old versions of the link rules that a sender may still use. */
  readonly linkHistory: Readonly<Record<number, LinkRules>>
  /** The current options; a server that starts uses them. */
  readonly options: RaftOptions
  readonly rules: Rules
  /** Whether writes complete by themselves, or wait for the user. */
  readonly disk: 'auto' | 'hand'
  /** The speed of world time in thousandths of real time; 0 while paused. */
  readonly perMille: number
}

/** The world while a record is applied to it. */
export type DraftWorld = { -readonly [K in keyof World]: World[K] }

/**
 * A copy for the next record. Listing the fields is ten times as fast in V8 as a spread, and this runs for
 * every record.
 */
export function draftOf(world: World): DraftWorld {
  return {
    header: world.header,
    count: world.count,
    at: world.at,
    servers: world.servers,
    clients: world.clients,
    placed: world.placed,
    inFlight: world.inFlight,
    committed: world.committed,
    links: world.links,
    linkHistory: world.linkHistory,
    options: world.options,
    rules: world.rules,
    disk: world.disk,
    perMille: world.perMille,
  }
}

/** Everything needed to read the records of a run. */
export interface RunHeader {
  /** The version of the recording's format. */
  readonly format: 1
  /** The build that made the recording. */
  readonly build: string
  readonly run: string
  readonly parent: { readonly run: string; readonly event: number; readonly hash: number } | null
  readonly seed: number
  /** The voters of the first configuration. */
  readonly servers: readonly ServerId[]
  /** Servers that run from the beginning but wait to be added. */
  readonly spares: readonly ServerId[]
  readonly options: RaftOptions
  readonly rules: Rules
  readonly links: LinkRules
  /** The world that the run begins with; null if the servers start from their disks. */
  readonly image: World | null
}

/** A message that will not arrive, with the event at which it was lost. */
export interface LostMessage {
  readonly flight: InFlight
  readonly event: number
  /** Whether its link lost it when it was sent. */
  readonly isRandom: boolean
  /** Whether its link was cut when it was due. A message with neither flag was dropped by hand. */
  readonly isCutOff: boolean
}
