import type { SeatRow } from './seat-rows'
import styles from './Seats.module.css'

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
