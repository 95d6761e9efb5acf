import type { Configuration, ServerId } from '../../../core/raft/index'
import { halvesOf } from '../../../core/world/queries'
import { countText } from '../../../core/world/quorum-texts'

/** One group of voters whose majority is needed. */
export interface SeatRow {
  readonly voters: number
  readonly needed: number
  readonly taken: number
}

/** Votes, copies or confirmations, counted towards a majority. */
export interface Count {
  readonly rows: readonly SeatRow[]
  readonly text: string
}

/** Counts the voters that pass a test. `say` gets their number, such as `3 of 5`. */
export function countOf(
  configuration: Configuration,
  isCounted: (id: ServerId) => boolean,
  say: (counted: string) => string,
): Count {
  const rows = halvesOf(configuration).map(({ voters, needed }) => {
    return { voters: voters.length, needed, taken: voters.filter(isCounted).length }
  })
  return { rows, text: say(countText(configuration, (_, place) => rows[place]?.taken ?? 0)) }
}
