import type { DiskDump } from '../../adapters/disk/disk-dump'
import type { Micros, RaftOptions, Rules, ServerId } from '../../../core/raft/index'
import type { DiskFault } from '../../../core/server/disk-fault'
import type { HostOrder } from '../../../core/server/host-order'
import type { LinkRules } from '../../../core/server/links'
import type { Envelope } from '../../../core/server/ports'
import type { PageRecord, RunHeader, WorldRecord } from '../../../core/world/record'
import type { Audit, StorageKind } from '../cluster'
import type { HostStart } from '../host-start'
import type { Batch } from '../recorder/recorder'
import type { LiveClients } from './live-clients'
import type { LiveServer } from './live-server'
import type { Threads } from './live-threads'

/** One run of a live cluster: its recorder, its servers' threads, its clients and its clock. */
export interface LiveRun {
  readonly header: RunHeader
  readonly clients: LiveClients
  now(): Micros
  /** Starts a server on its disk, once all reports of its last incarnation are recorded. */
  boot(server: ServerId, how: HowToBoot): Promise<void>
  /**
   * Ends a server's thread. Resolves when the crash is recorded and the fault has been applied to
   * its disk.
   */
  crash(server: ServerId, failure: string | null, fault?: DiskFault | null): Promise<void>
  /** Registers a new server, which can then be booted. */
  addServer(server: ServerId): void
  /**
   * Sends an order to a running server. Resolves when it is done; while time is paused, also everything that
   * follows from it.
   */
  order(server: ServerId, order: HostOrder): Promise<void>
  /** Resolves once no running server has work under way. */
  idle(): Promise<void>
  record(record: PageRecord): void
  /** The latest time that any clock of the run shows, once all threads have started. */
  latestShown(): Promise<Micros>
  /** Sets the world's clock, which must be paused. */
  setTime(at: Micros): void
  /** Resolves once a server's thread has started and its state is loaded. */
  ready(server: ServerId): Promise<void>
  /** Ends the thread of a server that refused to start. Nothing is recorded. */
  retire(server: ServerId): void
  /** The running server, or null while it is down. */
  live(server: ServerId): LiveServer | null
  /** Whether time is paused. */
  isPaused(): boolean
  setSpeed(perMille: number): void
  /** Sets the rate of a server's own clock, now and after each restart. */
  setRate(server: ServerId, ratePerMille: number): Promise<void>
  links(): LinkRules
  setLinks(links: LinkRules): void
  configure(options: RaftOptions, rules: Rules): void
  /**
   * Uses these rules for the clients and for servers that start later. Running servers are not
   * told, and nothing is recorded.
   */
  keepLinks(links: LinkRules): void
  keepOptions(options: RaftOptions, rules: Rules): void
  /** The number of the last event, once everything that has happened by now is recorded. */
  lastEvent(): Promise<number>
  next(): Promise<Batch>
  /** Reads records of this run, or of an earlier one that it continues. */
  readRecords(run: string, first: number, count: number): Promise<readonly WorldRecord[]>
  /** Reads the rows of a disk that the recorder keeps. */
  readDisk(server: ServerId): Promise<DiskDump>
  /** Makes every running server report its hash, and resolves when all are compared. */
  verify(): Promise<Audit>
  /**
   * Ends everything at once. Operations end with an unknown result; all other answers reject. With
   * `isLeaving`, the threads are kept for the next run.
   */
  close(why: string, isLeaving?: boolean): void
}

export interface HowToBoot {
  readonly isDiskKnown: boolean
  readonly start: HostStart
  readonly inbox: readonly Envelope[]
}

export interface LiveRunOptions {
  readonly header: RunHeader
  readonly cluster: string
  /** The name under which the recorder spills records, for this run and those that it continues. */
  readonly spill: string
  readonly storage: StorageKind
  readonly perMille: number
  readonly threads: Threads
  /** The thread of a server or of the recorder threw. */
  readonly onFailure: (server: ServerId | null, reason: string) => void
}
