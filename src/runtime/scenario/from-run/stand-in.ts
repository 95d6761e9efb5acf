import type { WorldRecord } from '../../../core/world/record'
import type { ScenarioLine, Statement } from '../language/syntax'

/** The comment of a stand-in. It is in the text, so that it stays with its line when the scenario is edited or shared. */
export const standInComment = 'not by hand'

/**
 * Whether a line that is written for this record is a stand-in: it reads like an act of the user, but only repeats what
 * a link, a disk or a server did by itself.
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
    case 'snapshot':
      return !asksForSnapshot(record)
    default:
      return false
  }
}

export function hasStandInComment({ comment }: ScenarioLine): boolean {
  return comment?.text.trim().startsWith(standInComment) === true
}

export function asksForSnapshot(record: WorldRecord): boolean {
  return (
    record.type === 'step' &&
    record.inputs.some((input) => input.type === 'ask' && input.ask.type === 'snapshot')
  )
}
