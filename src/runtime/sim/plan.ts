import type { Operation } from '../../core/kv/operation'
import type { AdminRequest, RaftOptions, ReadMode, ServerId, Timer } from '../../core/raft/index'
import type { DiskFault } from '../../core/server/disk-fault'
import type { LinkRule } from '../../core/server/links'
import type { ClientId } from '../../core/server/messages'
import type { CrashPoint } from './crash-point'
import type { Shape } from './partition'
import type { SimulationOptions } from './simulation'
import type { Target } from './target'
import type { FaultKind } from './fault-kinds'

/** A whole run as plain data, before it begins: the cluster, and all actions. */
export interface Plan extends Omit<SimulationOptions, 'isJudged' | 'watch' | 'onDeath'> {
  readonly spares: readonly ServerId[]
  /** The kinds of faults in this run. Each run has only some. */
  readonly faultKinds: readonly FaultKind[]
  /** How clients read. */
  readonly modes: readonly (ReadMode | null)[]
  /** How long the phase of faults lasts, in milliseconds of world time. */
  readonly faultsMs: number
  /** Sorted by time. */
  readonly actions: readonly TimedAction[]
}

/**
 * A change from outside to a simulated cluster. Actions are plain data, drawn before the run begins, so that
 * a run can be printed, repeated and shortened.
 */
export type Action =
  | {
      readonly type: 'submit'
      readonly client: ClientId
      readonly operation: Operation
      readonly server: ServerId | null
      readonly mode: ReadMode | null
    }
  | {
      readonly type: 'crash'
      readonly server: Target
      readonly point: CrashPoint
      readonly downMs: number
    }
  /** A disk fault that Raft doesn't survive, for tests that expect the damage. */
  | {
      readonly type: 'corrupt'
      readonly server: Target
      readonly fault: DiskFault
      readonly downMs: number
    }
  | { readonly type: 'partition'; readonly shape: Shape }
  | { readonly type: 'heal' }
  | { readonly type: 'linkFaults'; readonly servers: LinkRule; readonly clients: LinkRule }
  | { readonly type: 'freeze'; readonly server: Target; readonly ms: number }
  | { readonly type: 'skew'; readonly server: Target; readonly ratePerMille: number }
  | { readonly type: 'timeout'; readonly server: Target; readonly timer: Timer }
  | {
      readonly type: 'slowDisk'
      readonly server: Target
      readonly delayMs: number
      readonly ms: number
    }
  | { readonly type: 'fullDisk'; readonly server: Target; readonly ms: number }
  | { readonly type: 'snapshot'; readonly server: Target }
  | { readonly type: 'configure'; readonly options: Partial<RaftOptions> }
  /** Asks the leader. If it refuses, nothing happens. */
  | { readonly type: 'transfer'; readonly to: ServerId }
  | { readonly type: 'add'; readonly server: ServerId; readonly as: 'voter' | 'learner' }
  | { readonly type: 'remove'; readonly server: Target }
  | Extract<AdminRequest, { readonly type: 'changeVoters' }>
  /** If the leader has removed the server, it is gone for good, together with its disk. */
  | { readonly type: 'retire'; readonly server: ServerId }

export interface TimedAction {
  readonly atMs: number
  readonly action: Action
}
