import type { ClockMapping } from '../adapters/clock-world'
import type { DiskDump } from '../adapters/disk/disk-dump'
import type { Micros, ServerId } from '../../core/raft/index'
import type { DiskFault } from '../../core/server/disk-fault'
import type { HostOptions } from '../../core/server/host-options'
import type { HostOrder } from '../../core/server/host-order'
import type { MessageId, Peer } from '../../core/server/messages'
import type { Envelope } from '../../core/server/ports'
import type { RunHeader } from '../../core/world/record'
import type { Audit } from './cluster'
import type { Batch } from './recorder/recorder'
import type { PostCounts } from './recorder/post-buffer'

/** What a server's worker needs to start a server. */
export interface StartServer {
  readonly host: Omit<HostOptions, 'isRunning'>
  readonly cluster: string
  /** The prefix of the run's channel names. */
  readonly network: string
  readonly clock: ClockMapping
  /** The messages that waited for the server while time was paused or it was down: see `inboxOf`. */
  readonly inbox: readonly Envelope[]
}

/** The interface of a server's worker. */
export interface ServerWorker {
  /**
   * `report` is the server's port to the recorder; `disk` is the port to its disk if there is no
   * IndexedDB.
   */
  start(
    start: StartServer,
    report: MessagePort,
    disk: MessagePort | null,
    onLate: (standsAt: Micros) => void,
  ): Promise<void>
  /** Ends the server, and keeps the thread for another one. */
  leave(): void
  setClock(mapping: ClockMapping): void
  order(order: HostOrder): void
  /**
   * Resolves once the server is idle (see `Host.whenIdle`) and has reported everything to the
   * recorder, with the number of its posts.
   */
  idle(): Promise<number>
  /** Sets the disk's delay, and whether it is full. */
  setDisk(delayMs: number, isFull: boolean): void
  setRate(ratePerMille: number): void
  discard(id: MessageId): boolean
  dropMessagesAfter(peer: Peer, incarnation: number, lastN: number): void
  /** Reports a hash. Resolves once it has been posted; false if the server has no state yet. */
  hash(): boolean
  /** The world time on this thread. */
  now(): Micros
  /** The real time on this thread. It answers before `start`, too. */
  realNow(): number
}

/** A server's worker, as the tab that started it sees it. */
export interface ServerThread extends ServerWorker {
  /** Also takes orders from this port. The server's window passes them on from the page that runs the cluster. */
  serve(port: MessagePort): void
}

/** The interface of the recorder's worker. */
export interface RecorderWorker {
  /**
   * Begins a run, and forgets what is left of an earlier one, including disks that are kept here.
   */
  begin(header: RunHeader, cluster: string, isSpilling: boolean): void
  /** Receives one source's reports on a port of its own. */
  listen(source: string, port: MessagePort): void
  /** Opens a server's disk, which is kept here if there is no IndexedDB. */
  openDisk(server: ServerId, port: MessagePort): void
  /** Reads the rows of a disk that is kept here. */
  readDisk(server: ServerId): DiskDump
  /**
   * Waits for all reports of an ended incarnation, records its crash, and resolves with the number
   * of its last step.
   */
  crash(
    server: ServerId,
    incarnation: number,
    at: Micros,
    failure: string | null,
    fault: DiskFault | null,
    lock: string,
  ): Promise<number>
  /** Applies a fault to a disk that is kept here, while its server is down. */
  faultDisk(server: ServerId, fault: DiskFault): void
  /** Reads records of this run or an earlier one, beginning at event `first`, as JSON. */
  read(run: string, first: number, count: number): Promise<string>
  /** Resolves with the next batch for the page as soon as there is one. */
  next(): Promise<Batch>
  /** The number of the last event, once these posts and all that have arrived are recorded. */
  lastEvent(posted: PostCounts): Promise<number>
  /**
   * Resolves when all reports are folded, and at least `hashes` hashes have been compared in total.
   */
  settle(hashes: number): Promise<Audit>
}

/**
 * The lock that a server's worker holds as long as the server runs, so that two incarnations never
 * overlap.
 */
export function serverLock(cluster: string, server: ServerId): string {
  return `raft/${cluster}/${server}/alive`
}

/** The channel between the servers. Those between two of them begin with its name. */
export function serversChannel(network: string): string {
  return `raft/${network}/servers`
}

/**
 * The channel between one server and its clients, so that the other servers don't have to process
 * those messages.
 */
export function clientsChannel(network: string, server: ServerId): string {
  return `raft/${network}/${server}/clients`
}
