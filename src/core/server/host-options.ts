import type { Boot } from './boot'
import type { Disk, Persist } from './disk'
import type { DiskSetting } from './disk-fault'
import type { LinkRules, Posted } from './links'
import type { OwnClock } from './own-clock'
import type { Clock, Network, Storage } from './ports'
import type { BootReport, ServerReport } from './report'
import type { Server } from './server'
import type { Step } from './step'

/** The result of a step, with its messages as they were sent. */
export interface DoneStep extends Step {
  readonly posted: Posted
}

/** The state that a host starts its server with. */
export interface HostOptions extends Omit<Boot, 'disk' | 'now' | 'links'> {
  readonly links: LinkRules
  /** The seed of the run, which decides about loss, copies and delays of messages. */
  readonly runSeed: number
  readonly ratePerMille: number
  /** Whether the run already knows the content of this server's disk. */
  readonly isDiskKnown: boolean
  /** If false, the host waits for `setRunning`. */
  readonly isRunning: boolean
  /** If true, writes wait for `complete`. */
  readonly isHolding: boolean
  /** What to write to the disk first, if the run is a fork; null if the disk already has its content. */
  readonly firstDisk: Disk | null
  /** The state to continue from, instead of starting from the disk; null for an ordinary start. */
  readonly image: HostImage | null
}

/** A running server to continue with. */
export interface HostImage {
  readonly server: Server
  /** The write that was in progress. The server has not been told about its completion. */
  readonly write: Persist | null
  readonly clock: OwnClock
  readonly isFrozen: boolean
  /** For the owner of the disk, who sets it once the server has started. */
  readonly diskSetting?: DiskSetting | undefined
}

export interface HostPorts {
  readonly storage: Storage
  readonly servers: Network
  readonly clients: Network
  readonly clock: Clock
  /**
   * Sends reports to the recorder, in order. An urgent report has effects, so it must be posted before this
   * returns: then the recorder has the cause of everything that others can observe. The rest may wait a
   * moment.
   *
   * `done` is the result of the step that the last report describes. A simulator in the same thread folds it,
   * instead of running the step again.
   */
  readonly report: (reports: readonly ServerReport[], isUrgent: boolean, done?: DoneStep) => void
}

/**
 * Reports that a server has started from its disk. Includes the content of the disk only if the run doesn't
 * know it yet.
 */
export function bootReport(
  { id, incarnation, voters, seed, isDiskKnown, options, rules }: HostOptions,
  disk: Disk,
  moment: Pick<BootReport, 'at' | 'now' | 'ratePerMille' | 'links'>,
): BootReport {
  return {
    type: 'boot',
    server: id,
    incarnation,
    voters,
    seed,
    serial: disk.serial,
    disk: isDiskKnown ? null : disk,
    options,
    rules,
    ...moment,
  }
}
