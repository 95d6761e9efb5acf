import type { ClientResult } from '../../../core/client/client'
import type { Operation } from '../../../core/kv/operation'
import { reasonOf } from '../../../core/lib/reason-of'
import type { ReadMode, ServerId } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import type { ExplainedHistory } from '../../../linearizability/explain-history'
import type { WrongAnswer } from '../../../linearizability/wrong-answers'
import type { ReadableStore } from '../../parts/use-frame-store'

/** Reads what takes the whole run to know. The picture asks only for what it draws, and the answers come later. */
export interface RunReader {
  /** Loads the function that reads the commands of the page's clients that matter in a world of the shown branch. */
  readonly loadCommandReader: () => Promise<(world: World) => Promise<readonly CommandState[]>>
  /** The answers that are not linearizable, earliest first. The first subscriber starts the check. */
  readonly wrongAnswers: ReadableStore<readonly WrongAnswer[]>
  /** Reports the judged history now and after each change, until the returned function is called. */
  readonly followHistory: (
    wanted: WantedHistory,
    onRead: (history: BranchHistory | null) => void,
  ) => () => void
}

/** What is known of a command at one moment, whether a scenario or the page has sent it. */
export interface CommandState {
  readonly client: string
  readonly serial: number
  /** Null if the client asks for a session. */
  readonly operation: Operation | null
  /** Null for a write. */
  readonly readMode: ReadMode | null
  /** The story's number for a read that overlaps with equal ones. */
  readonly ordinal?: number
  /** What keeps its server from answering, in brief. */
  readonly obstacle: string | null
  /** The server that it goes to. */
  readonly server: ServerId | null
  /** Null while the client waits. */
  readonly result: ClientResult | null
  /** The index at which it is committed. */
  readonly index: number | null
  /** Whether its entry was replaced, and no log has another. */
  readonly isReplaced: boolean
  /** Whether the result is unknown although the last try was refused. */
  readonly isRetryRefused?: boolean
  /** Whether it was confirmed, and another entry is committed in its place. Known only in scenarios. */
  readonly isLost?: boolean
  /** The event of the answer, where a serial number may be answered twice. */
  readonly event: number | null
  /** The event at which the client stopped waiting. */
  readonly endEvent: number | null
}

export interface WantedHistory {
  /** `asDrawn` also ends at the moment, and is judged without the old values that puts return, which no bar shows. */
  readonly extent: 'branch' | 'upToMoment' | 'asDrawn'
  /** A browser that prints waits for no thread, so the history is then judged once, in the page. */
  readonly isPrinting: boolean
}

export interface BranchHistory {
  readonly branch: string
  readonly history: ExplainedHistory
  readonly bands: readonly Band[]
  /** The events that it covers, in words; null if these are all. */
  readonly range: string | null
}

/** A leadership or a fault, from one event to another. Either may be infinite. */
export interface Band {
  readonly label: string
  /** A leader's term; null for a fault. */
  readonly term: number | null
  readonly start: number
  readonly end: number
}

/** Stands for a history that could not be read. */
export function unknownHistory(branch: string, error: unknown): BranchHistory {
  const history: ExplainedHistory = {
    verdict: 'unknown',
    sentence: `Not known: ${reasonOf(error)}`,
    operations: [],
    orders: [],
    contradiction: [],
  }
  return { branch, history, bands: [], range: null }
}
