import type { ServerId } from '../../../core/raft/index'
import type { Side } from '../../../core/world/partition'
import type { Half } from '../../../core/world/queries'
import type { InFlight, ServerSlot } from '../../../core/world/world'
import type { Selection } from '../../../playground/store/selection-store'
import type { ActiveFault } from '../../actions/active-faults'
import type { Count } from '../../parts/server/Seats'
import type { DrawnRole } from '../../parts/server/server-view'
import type { ReadableStore } from '../../parts/use-frame-store'
import type { Link, StageLayout } from './stage-layout'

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
  readonly labelOf?: (id: ServerId, layout: StageLayout) => LabelModel
  readonly linkOf?: (link: Link) => LinkState
  /** The sides of a partition, and the two sets of voters in joint consensus. */
  readonly sides?: () => readonly Side[]
  readonly halves?: () => readonly Half[]
  readonly faults?: () => readonly ActiveFault[]
  /** The messages on their way. Earlier ones get the better places, and one that has not changed keeps its identity. */
  readonly flights?: (layout: StageLayout) => readonly RingFlight[]
  /** The messages that their link has just lost. */
  readonly lost?: () => readonly RingFlight[]
  /** The lost messages that stay in the picture. */
  readonly struck?: () => readonly RingFlight[]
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
 * What the arc around a disc shows. timeout: the part of the server's election timeout that is left. time: the same
 * as a part of the longest timeout, so that arcs can be compared. lease: what is left of a leader's lease.
 */
export type Arc = 'timeout' | 'time' | 'lease'

/** The words beside a server. */
export interface LabelModel {
  /** Its role; empty if the disc says enough. */
  readonly word: string
  readonly counts?: readonly Count[]
  readonly lines: readonly string[]
}

/** there, back: only that direction is cut. off: one end is down. */
export type LinkState = 'ok' | 'off' | 'lossy' | 'cut' | 'there' | 'back'

/** A message on its link. */
export interface RingFlight extends Pick<InFlight, 'from' | 'to' | 'sentAt' | 'due' | 'place'> {
  readonly id: string
  readonly type: string
  /** Null for a client's message too. */
  readonly term: number | null
  readonly isReply: boolean
  /** What is written in it, or null for a dot. While the stage has too little room, all messages take their next tag. */
  readonly tags: readonly (Tag | null)[]
  /** Its accessible name, and the words that a pointer shows. */
  readonly spoken: string
  readonly tip: string
  /** Whether its first tag names it, so that it needs no tip. */
  readonly isNamed?: boolean
  /** In a run without times: the part of its lane at which it stands. */
  readonly part?: number
  /** The part of its way at which it meets a cut, or a server that is down. */
  readonly lostAt?: number
  /** Its part in a verdict, and the number by which the verdict names it. */
  readonly mark?: 'forbidden' | 'proof' | 'current' | null
  readonly number?: number | null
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
