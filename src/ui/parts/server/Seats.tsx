import type { Configuration, ServerId } from '../../../core/raft/index'
import { halvesOf } from '../../../core/world/queries'
import { countText } from '../../../core/world/quorum-texts'
import styles from './Seats.module.css'

/** One group of voters whose majority is needed. */
interface SeatRow {
  readonly voters: number
  readonly needed: number
  readonly taken: number
}

/** Votes, copies or confirmations, counted towards a majority. */
export interface Count {
  readonly rows: readonly SeatRow[]
  readonly text: string
  /** The short form, such as `3 of 5`. */
  readonly counted: string
  /** What is counted, such as `copies`. It stands beside the seats where only one word fits. */
  readonly noun: string
}

/** Counts the voters that pass a test. `say` gets their number, such as `3 of 5`. */
export function countOf(
  configuration: Configuration,
  isCounted: (id: ServerId) => boolean,
  noun: string,
  say = (counted: string): string => `${counted} ${noun}`,
): Count {
  const rows = halvesOf(configuration).map(({ voters, needed }) => {
    return { voters: voters.length, needed, taken: voters.filter(isCounted).length }
  })
  const counted = countText(configuration, (_, place) => rows[place]?.taken ?? 0)
  return { rows, text: say(counted), counted, noun }
}

/** In the units of the drawing, of which 16 are as high as a line of text. */
const pitch = 14
const lineRoom = 6

/**
 * The one drawing of a majority: a seat for each voter, and a line after the last one that is needed. Joint consensus
 * has two rows. It has the colour of the term around it, and a text beside it says what is counted.
 */
export function Seats({ rows }: { readonly rows: readonly SeatRow[] }) {
  const width = Math.max(...rows.map(({ voters }) => voters)) * pitch + lineRoom
  const height = rows.length * 16
  return (
    <svg
      className={styles.seats}
      viewBox={`0 0 ${width} ${height}`}
      style={{ width: `${width / 14}em`, height: `${height / 14}em` }}
      data-seats={rows.map(({ taken, needed }) => `${taken}/${needed}`).join(' ')}
      aria-hidden="true"
    >
      {rows.map(({ taken, needed, voters }, row) => (
        <g key={row} transform={`translate(0 ${row * 16})`}>
          {Array.from({ length: voters }, (_, i) => {
            const x = (i + 0.5) * pitch + (i < needed ? 0 : lineRoom)
            return <circle key={i} cx={x} cy="8" r="5" data-taken={i < taken} />
          })}
          <path d={`M${needed * pitch + lineRoom / 2} 0v16`} />
        </g>
      ))}
    </svg>
  )
}
