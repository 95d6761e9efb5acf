import type { ServerId } from '../../../core/raft/index'
import type { Side } from '../../../core/world/partition'
import type { Half } from '../../../core/world/queries'
import type { InFlight, ServerSlot } from '../../../core/world/world'
import type { Selection } from '../../../runtime/recording/shared-run'
import type { DrawnRole } from '../../parts/server/server-view'
import type { ReadableStore } from '../../parts/use-frame-store'
import type { Link } from './stage-layout'

/**
 * All that a stage draws of one moment. `worldRing` makes it from a world, and `traceRing` from a step of a trace. Null
 * means that a value is unknown or that there is none, and a missing field is not drawn. A cluster may have a new moment
 * in every frame, so each part is a function that only its drawing calls.
 */
export interface RingModel {
  readonly servers: readonly ServerId[]
  /** The run's time in microseconds, and its speed on the screen. Both are 0 in a run without times. */
  readonly now: () => number
  readonly perMille: number
  /** Null for a server that has just been removed. */
  readonly discOf: (id: ServerId) => DiscModel | null
  /** The part of a server's arc that is left. */
  readonly timeLeft?: (id: ServerId, arc: Arc, now: number) => number
  /** The short word beside a server, for a ring that has no rows beside it. */
  readonly captionOf?: (id: ServerId) => string
  readonly linkOf?: (link: Link) => LinkState
  /** The sides of a partition, and the two sets of voters in joint consensus. */
  readonly sides?: () => readonly Side[]
  readonly halves?: () => readonly Half[]
  /** The messages on their way. Earlier ones keep their words first, and one that has not changed keeps its identity. */
  readonly flights?: () => readonly RingFlight[]
  /** Whether recorded events are being played, so that messages move although time stands still. */
  readonly isPlayed?: () => boolean
  /** The messages that their link has just lost. */
  readonly lost?: () => readonly RingFlight[]
  /** The messages that are over but stay in the picture of their step: lost ones, and those that decided it. */
  readonly ended?: () => readonly RingMessage[]
  readonly selection?: Selection | null
  /** Takes a click on a server or a link. Without it, they are only pictures. */
  readonly onPick?: (picked: Selection, isSelected: boolean) => void
}

export type RingStore = ReadableStore<RingModel>

/** All fields are primitive values, so that React draws a server again only if one has changed. */
export interface DiscModel {
  /** What is written in the disc, and its accessible name. */
  readonly name: string
  readonly spoken: string
  readonly role: DrawnRole | null
  readonly status: ServerSlot['status']
  readonly term: number | null
  readonly arc?: Arc | null
  /** Whether it has just become a voter, restarted or stepped down. */
  readonly isChanged?: boolean
  /** Whether the learner has marked it for an answer. */
  readonly isMarked?: boolean
}

/**
 * What the arc around a disc shows. time: what is left of the election timeout, as a part of the longest one, so that
 * arcs can be compared. lease: what is left of a leader's lease.
 */
export type Arc = 'time' | 'lease'

/** there, back: only that direction is cut. off: one end is down. */
export type LinkState = 'ok' | 'off' | 'lossy' | 'cut' | 'there' | 'back'

/** A message between two ends. */
export interface RingMessage extends Pick<InFlight, 'from' | 'to'> {
  readonly id: string
  /** Null for a client's message too. */
  readonly term: number | null
  readonly isReply: boolean
  /** What is written in it, the longest first. It takes the first that has room. Without any, it is a dot. */
  readonly tags: readonly Tag[]
  /** Its accessible name. */
  readonly spoken: string
  /** Why it doesn't arrive. */
  readonly loss?: 'cut' | 'down' | 'dropped' | null
  /** Its part in a verdict, and the number by which the verdict names it. */
  readonly mark?: 'forbidden' | 'proof' | 'current' | null
  readonly number?: number | null
}

/** A message on its way. */
export interface RingFlight extends RingMessage, Pick<InFlight, 'sentAt' | 'due' | 'place'> {
  readonly type: string
  /** The words that a pointer shows. */
  readonly tip: string
  readonly onPick: (isSelected: boolean) => void
}

/** What is written in a message. With no text, mark or entry, it is a dot. */
export interface Tag {
  readonly title: string
  /** The second line. */
  readonly detail: string
  /** Of a reply: whether it agrees. */
  readonly isYes: boolean | null
  /** The first entries, each with its own term, and the number of the others. */
  readonly cells: readonly { readonly term: number; readonly text: string }[]
  readonly more: number
  /** Whether each entry's term is written in its cell. */
  readonly hasCellTerms?: boolean
}
