import type { BranchSummary } from './branch-summary'

export interface BranchName {
  readonly id: string
  readonly name: string
  /** Whether the user has given the name. Releases up to 0.4.0 stored neither this nor the summary. */
  readonly isNamed?: boolean | undefined
}

/** What is stored beside a recording. It has a name only until `putName` stores one. */
export interface BranchRecord extends Omit<BranchName, 'name'> {
  readonly name?: string | undefined
  /** The number of its last event. */
  readonly length: number
  /** When its recording was taken, in milliseconds since 1970. */
  readonly at: number
  readonly summary?: BranchSummary | undefined
}

/** A stored branch as the list shows it, without its recording. */
export interface KeptBranch extends BranchRecord {
  readonly name: string
  readonly isNamed: boolean
  readonly summary: BranchSummary
  /** Whether it is a demo or a rule's run, which the site can make again. Only earlier releases stored those. */
  readonly isPrepared?: true
}
