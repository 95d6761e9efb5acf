import { listed } from '../../../core/explain/words'
import type { NamedCommand, Invariant } from '../../../core/invariants/checker'
import type { Role } from '../../../core/raft/index'
import type { WorldRecord } from '../../../core/world/record'

/** The state of one server from an event on, until the next stretch begins. */
export interface Stretch {
  readonly event: number
  readonly role: Role['type'] | 'down'
  readonly term: number
}

/** A notable event in a run. */
export type TimelineMark =
  /**
   * A server took this role. A candidate means an election, `down` a crash. A candidate may become
   * one again.
   */
  | {
      readonly type: 'role'
      readonly event: number
      readonly server: string
      readonly role: Stretch['role']
      readonly was: Stretch['role']
      readonly term: number
    }
  | { readonly type: 'cut' | 'heal'; readonly event: number }
  /** Entries were removed from a log to make room for others. */
  | { readonly type: 'truncation'; readonly event: number; readonly server: string }
  /** Another change by the user: options, disks, a clock, a link, a message, the members. */
  | {
      readonly type: 'note'
      readonly event: number
      readonly text: string
      readonly kind?: WorldRecord['type']
    }
  /** A leader advanced its commit index. */
  | { readonly type: 'commit'; readonly event: number }
  | Violation

export interface Violation {
  readonly type: 'violation'
  readonly event: number
  readonly invariant: string
  /** One sentence about what was observed. */
  readonly detail?: string | undefined
  /** The command that `detail` is about. */
  readonly command?: NamedCommand | undefined
}

/** The mistake that the violation or the wrong answer at `symptomAt` depends on. */
export interface MistakeMark {
  readonly event: number
  readonly symptomAt: number
  /** What the server did, in a few words. */
  readonly title: string
  /** What was decided, and what makes that a mistake, as a sentence each. */
  readonly decision: string
  readonly reason: string
}

/** The marks by which users follow a run: changes of role, commits, violations. */
export function isMilestone({ type }: TimelineMark): boolean {
  return type === 'role' || type === 'commit' || type === 'violation'
}

/** A mark as a label: `S3 leads term 4`. */
export function markWords(mark: TimelineMark): string {
  switch (mark.type) {
    case 'role':
      return roleWords(mark)
    case 'cut':
      return 'links are cut'
    case 'heal':
      return 'links are repaired'
    case 'truncation':
      return `${mark.server} replaces entries`
    case 'note':
      return mark.text
    case 'commit':
      return 'entries are committed'
    case 'violation':
      return brokenText([mark.invariant])
  }
}

/** `Log Matching is broken`. One name is quoted, because it would read as two. */
export function brokenText(invariants: readonly string[]): string {
  const twoNouns: Invariant = 'Terms and Votes'
  const names = invariants.map((name) => (name === twoNouns ? `“${name}”` : name))
  return `${listed(names)} ${names.length === 1 ? 'is' : 'are'} broken`
}

function roleWords({ server, role, was, term }: TimelineMark & { readonly type: 'role' }): string {
  switch (role) {
    case 'down':
      return `${server} crashes`
    case 'leader':
      return `${server} leads term ${term}`
    case 'candidate':
      return `${server} asks for votes in term ${term}`
    case 'preCandidate':
      return `${server} asks for pre-votes`
    case 'follower':
      return was === 'down' ? `${server} restarts` : `${server} follows in term ${term}`
  }
}
