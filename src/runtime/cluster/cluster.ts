import type { BranchDisks } from './reload/branch-disks'
import type { Choice } from './reload/settings'
import type { NamedCommand } from '../../core/invariants/checker'
import type { DiskDump } from '../adapters/disk/disk-dump'
import type { ClientResult } from '../../core/client/client'
import type { ServerId } from '../../core/raft/index'
import type { WorldRecord } from '../../core/world/record'
import type { RecordedStep } from '../../core/world/recorded-step'
import type { Request } from '../../core/world/request'
import type { World } from '../../core/world/world'

export type { DiskDump, DiskRow } from '../adapters/disk/disk-dump'
export type { RecordedStep } from '../../core/world/recorded-step'

/** What a cluster reports to its subscribers. */
export type ClusterEvent =
  /**
   * A run began, or the subscriber fell behind. This is the world now; the events before it are not
   * reported.
   */
  | { readonly type: 'world'; readonly world: World; readonly isNewRun: boolean }
  /** New records in order, each with its result. */
  | { readonly type: 'records'; readonly steps: readonly RecordedStep[]; readonly world: World }
  /**
   * The screen shows another moment of the past, or the present again (null). Only a debugger sends
   * this.
   */
  | { readonly type: 'moment'; readonly moment: ShownMoment | null }
  /** The recorder compared hashes or judged invariants. */
  | { readonly type: 'audit'; readonly audit: Audit }
  /** One sentence for the user. */
  | { readonly type: 'notice'; readonly notice: Notice }
  /** Why some servers take long to start; null once they have started. */
  | { readonly type: 'slowStart'; readonly text: string | null }
  | { readonly type: 'storage'; readonly kind: StorageKind }

/** A past world, and the steps before it, newest last. */
interface ShownMoment {
  readonly world: World
  readonly recent: readonly RecordedStep[]
}

export interface Notice {
  readonly id: number
  readonly kind: 'info' | 'problem'
  readonly text: string
  readonly server: ServerId | null
  /** It says why the user's last attempt had no effect, so the next attempt ends it. */
  readonly isRefusal?: boolean
}

/**
 * indexedDb survives a reload. With memory, the recorder keeps the disks and a reload loses
 * everything.
 */
export type StorageKind = 'indexedDb' | 'memory'

/** What the recorder has checked so far. */
export interface Audit {
  readonly records: number
  readonly hashesCompared: number
  /** The first place where the fold and a server disagreed; null while they agree. */
  readonly divergence: string | null
  /** The invariants that broke, each once. */
  readonly violations: readonly {
    readonly invariant: string
    readonly detail: string
    readonly command?: NamedCommand
    readonly event: number
  }[]
  readonly keptRecords: number
  readonly spilledRecords: number
  /** The first event that can still be read. */
  readonly earliest: number
}

/** The result of a request. A refused request rejects with a `RequestError` of one sentence. */
export type RequestResult = { readonly type: 'accepted' } | ClientResult

/** A live, simulated or replayed cluster: the interface that the screen and the tests use. */
export interface Cluster {
  request(request: Request): Promise<RequestResult>
  /**
   * Calls the listener with the current world, then with every event. Returns a function that
   * unsubscribes.
   */
  subscribe(listener: (event: ClusterEvent) => void): () => void
  /**
   * Begins a new run from this world, paused. Its servers continue from the state that they have in
   * it, on disks with the same content. Events are numbered on from those of the image. With
   * `isOwn`, the new run becomes the user's own cluster, and the one before it is deleted.
   */
  load(image: World, isOwn?: boolean): Promise<void>
  /**
   * Goes back to the user's own cluster, as it was when it was left: the one that was opened, or
   * the latest new one. Does nothing while that cluster runs.
   */
  backToOwn(): Promise<void>
  /**
   * Makes the run that is under way the user's own cluster. Rejects if its disks are not whole. The former disks are
   * deleted, unless they belong to another `branch` than this run: then they stay among `branchDisks`.
   */
  makeOwn(branch?: string): Promise<void>
  /**
   * Says that the user has made this request, which the cluster has taken, so that `newCluster` keeps it. Missing if
   * the cluster can't begin a new one.
   */
  readonly keepChoice?: (choice: Choice) => void
  /** Missing if the disks are in memory. */
  readonly branchDisks?: BranchDisks | undefined
  /**
   * Reads at most `count` records of one of this cluster's runs, beginning at event `first`, as far
   * as they are kept. Earlier runs are kept until a new cluster begins.
   */
  readRecords(run: string, first: number, count: number): Promise<readonly WorldRecord[]>
  /** The current world time. It also advances between events. */
  worldNow(): number
  /** Reads the rows of a server's database. */
  readDisk(server: ServerId): Promise<DiskDump>
  /** True if the servers have no threads and no databases of their own. */
  readonly isSimulated?: boolean | undefined
  /** Resolves once subscribers have received everything that has happened by now. */
  caughtUp(): Promise<void>
  /** Asks every server for its hash now, and resolves when all are compared. */
  verify(): Promise<Audit>
  close(): Promise<void>
}
