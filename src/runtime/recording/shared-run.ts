import type { LogIndex, ServerId } from '../../core/raft/index'
import type { MessageId, Peer } from '../../core/server/messages'
import type { WorldRecord } from '../../core/world/record'
import type { Recorded } from '../../core/world/replay'
import type { SetBreakpoint } from './breakpoint'

/** The view in the middle of the page: servers in a ring, lanes of events, or two branches. */
export type StageView = 'ring' | 'space' | 'history' | 'compare'

/** A run as links and files contain it: all its inputs, and the moment and view to open it with. */
export interface SharedRun extends Recorded {
  /** The branch's name; null if it is shared alone and only has a numbered one. */
  readonly name: string | null
  /** The branch that it is compared with; null if it is shared alone. */
  readonly beside: BesideBranch | null
  /** The event that is shown. */
  readonly moment: number
  /** The hash of the world at that moment when the run was shared: see `core/world/hash.ts`. */
  readonly hash: number
  readonly selection: Selection | null
  readonly stage: StageView
  readonly breakpoints: readonly SetBreakpoint[]
  /** In a file: what its author says about the run. A link has these in fields of their own. */
  readonly title?: string
  readonly note?: string
  /** In a fuzzer's file: what failed and how to repeat it. Records alone can't show a lack of progress. */
  readonly failure?: string
  /** In the run of a Playwright test: what the test did, in order. */
  readonly testSteps?: readonly TestStepLine[]
}

/** A line of a test, such as `counter.spec.ts:12  put x 1`, and the last event before it. */
export interface TestStepLine {
  readonly event: number
  readonly text: string
}

export const maxTestSteps = 200

/** A branch that is shared with a run. Both have the same events up to the parting. */
export interface BesideBranch {
  readonly name: string | null
  /** The last event that both have. */
  readonly parting: number
  /** Its own records after the parting. */
  readonly records: readonly WorldRecord[]
  readonly stood: readonly number[]
  /** Whether the moment that is shown belongs to this branch. */
  readonly isShown: boolean
  /** Whether this branch is on the left in the comparison. */
  readonly isFirst: boolean
  /** Whether the comparison shows each branch at its end, and not both at the same time. */
  readonly showsEnds?: boolean
  /** The hash of the last world of the branch that is not shown; NaN if it is unknown. */
  readonly hash: number
}

/** The most characters in a title and in a note. */
export const longest = { title: 80, note: 300 } as const

/** A title and a note as a run has them. One that is empty, or is no text, is left out. */
export function readWords(
  words: Readonly<Partial<Record<keyof typeof longest, unknown>>>,
): Pick<SharedRun, keyof typeof longest> {
  const title = readName(words.title, longest.title)
  const note = readName(words.note, longest.note)
  return { ...(title !== null && { title }), ...(note !== null && { note }) }
}

/** The most characters in a branch's name. */
export const maxNameLength = 40

/**
 * A name as a user may type it: without invisible characters, and shortened if it is too long; null
 * if nothing is left.
 */
export function readName(value: unknown, most = maxNameLength): string | null {
  if (typeof value !== 'string') return null
  // A link may contain any text.
  const seen = value.slice(0, 1000).replaceAll(/\s+/gu, ' ').replaceAll(/\p{C}/gu, '').trim()
  const name = Array.from(seen).slice(0, most).join('').trim()
  return name === '' ? null : name
}

/** The last event of a branch beside a run. */
export function lastOf({ parting, records }: Pick<BesideBranch, 'parting' | 'records'>): number {
  return parting + records.length
}

/** The result of opening a run from a link or a file. */
export type Opened =
  | {
      readonly type: 'opened'
      readonly run: SharedRun
      /** One sentence for each damaged part that was left out. */
      readonly complaints: readonly string[]
      /** The run came without a hash, so nothing shows that it replays as it was recorded. */
      readonly lacksHash?: true
    }
  /** Nothing in it could be opened. The reason is one sentence. */
  | { readonly type: 'refused'; readonly refusal: string }

/** The progress of a long task, from 0 to 1. */
export type Progress = number

export function refused(refusal: string): Opened {
  return { type: 'refused', refusal }
}

/** Runs a task in slices to its end at once. */
export function finish<T>(work: Generator<Progress, T>): T {
  for (;;) {
    const next = work.next()
    if (next.done === true) return next.value
  }
}

/** The event after which a run begins: that of its image, if it has one. */
export function firstEventOf({ image }: SharedRun['header']): number {
  return image?.count ?? 0
}

/**
 * What the user has selected. Stage, space-time, logs, feed and inspector all show the same
 * selection.
 */
export type Selection =
  | { readonly type: 'server'; readonly server: ServerId }
  | { readonly type: 'link'; readonly a: Peer; readonly b: Peer }
  | { readonly type: 'message'; readonly id: MessageId }
  | { readonly type: 'entry'; readonly server: ServerId; readonly index: LogIndex }
  /** With `serial`, one of its commands. */
  | { readonly type: 'client'; readonly client: string; readonly serial?: number }
  /** One record of the run that is shown, by its number. */
  | { readonly type: 'event'; readonly event: number }

/** The view of a run in which nobody has chosen anything. */
export const defaultView = { selection: null, stage: 'ring', breakpoints: [] } as const
