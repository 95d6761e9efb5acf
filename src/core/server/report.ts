import type { Micros, ServerId } from '../raft/index'
import type { Boot } from './boot'
import type { Disk } from './disk'
import type { MessageId } from './messages'
import type { Order } from './server'

/**
 * The recorded form of an input. A message is recorded by its id only, since its content follows from the
 * sender's step.
 */
export type RecordedInput = Order | { readonly type: 'receive'; readonly message: MessageId }

/**
 * One step of a server. It is posted before the effects of the step, so that a cause is always recorded
 * before its effects.
 */
export interface StepReport {
  readonly type: 'step'
  readonly server: ServerId
  readonly incarnation: number
  /** Counted from 1 in each incarnation. */
  readonly n: number
  /** World time. */
  readonly at: Micros
  /** The time on the server's own clock. */
  readonly now: Micros
  readonly inputs: readonly RecordedInput[]
}

/** A server started from its disk. */
export interface BootReport extends Omit<Boot, 'id' | 'disk'> {
  readonly type: 'boot'
  readonly server: ServerId
  readonly at: Micros
  /** The rate of its own clock; 1000 is normal. */
  readonly ratePerMille: number
  /** The last write found on the disk. */
  readonly serial: number
  /** The content of the disk, if the run doesn't know it yet: at a server's first start in a run. */
  readonly disk: Disk | null
  /** What recovery dropped, in sentences; absent if it kept everything. */
  readonly dropped?: string
}

/** A server did not start, because its disk is damaged or can't be opened. */
interface RefusedReport {
  readonly type: 'refused'
  readonly server: ServerId
  readonly incarnation: number
  readonly at: Micros
  readonly reason: string
}

export type DiscardReason =
  'cut' | 'down' | 'byHand' | 'olderIncarnation' | 'malformed' | 'overloaded'

/** A message that will not be received. */
export interface DiscardReport {
  readonly type: 'discard'
  readonly message: MessageId
  readonly at: Micros
  readonly reason: DiscardReason
}

/** The digest of a server's whole state after step n. The fold must have the same digest. */
export interface HashReport {
  readonly type: 'hash'
  readonly server: ServerId
  readonly incarnation: number
  readonly n: number
  readonly hash: number
}

/** The server receives nothing and no timer fires; messages wait in its inbox. */
interface FreezeReport {
  readonly type: 'freeze' | 'thaw'
  readonly server: ServerId
  readonly at: Micros
}

/** The rate of the server's own clock changed. */
interface ClockReport {
  readonly type: 'clock'
  readonly server: ServerId
  readonly at: Micros
  /** The time on its own clock at that moment. */
  readonly now: Micros
  readonly ratePerMille: number
}

/** All reports of a server's host. They arrive in order on a port of their own. */
export type ServerReport =
  StepReport | BootReport | RefusedReport | DiscardReport | HashReport | FreezeReport | ClockReport
