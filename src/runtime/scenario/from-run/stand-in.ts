import type { WorldRecord } from '../../../core/world/record'
import type { ScenarioLine, Statement } from '../language/syntax'

/** The comment of a stand-in. It is in the text, so that it stays with its line when the scenario is edited or shared. */
export const standInComment = 'not by hand'

/**
 * Whether a line that is written for this record is a stand-in: it reads like an act of the user, but only repeats what
 * a link did by itself, or what the language needs to say a move.
 */
export function isStandIn({ type }: Statement, record: WorldRecord): boolean {
  switch (type) {
    case 'drop':
      return record.type !== 'discard' || record.reason !== 'byHand'
    case 'dup':
      return record.type !== 'duplicate'
    case 'hold':
    case 'release':
      return record.type !== type
    default:
      return false
  }
}

export function hasStandInComment({ comment }: ScenarioLine): boolean {
  return comment?.text.trim().startsWith(standInComment) === true
}
