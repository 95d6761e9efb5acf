import { Fragment } from 'react'

import { Seats } from '../../parts/server/Seats'
import type { Size } from '../../parts/use-size'
import { fitWords } from './fit-words'
import { asideWidth } from './log-columns'
import styles from './LogGrid.module.css'
import { wordsFont } from './log-layout'
import type { RowModel, RowWords } from './logs-model'
import type { Grid } from './use-grid'

/** The space before the words, in pixels. */
const wordsMargin = 10

/** Short logs leave at least this much room after them, in units of the font. Whole phrases fit there. */
const roomForPhrases = 13

/** One line below the role, for when the entries need the room after the log. Null if the words stand there. */
export function roomUnderRole({ layout, aside }: Grid): Size | null {
  const role = layout.stateColumns.find(({ name }) => name === 'role')
  const staysAfterLog = layout.form === 'flat' || aside >= roomForPhrases * layout.font
  if (role === undefined || staysAfterLog) return null
  return { width: role.width, height: wordsFont(layout) }
}

/** In one short line, a count says what is counted. Its seats show the number. */
function withNouns({ counts, phrases }: RowWords): RowWords {
  return { counts: counts.map((each) => ({ ...each, counted: each.noun })), phrases }
}

/** The room that the row's ghosts leave. */
export function roomAfterLog(grid: Grid, row: RowModel, isBare: boolean): Size {
  const { layout } = grid
  const before = isBare ? roleWidth(grid) : asideWidth([row], layout, grid.hasNotes)
  return { width: grid.aside - before - wordsMargin, height: layout.rowHeight }
}

interface WordsProps {
  readonly grid: Grid
  readonly row: RowModel
  readonly room: Size
  readonly isOneLine?: boolean
}

/** What the row says about its server. */
export function Words({ row, grid, room, isOneLine = false }: WordsProps) {
  const { layout } = grid
  if (row.words === undefined || room.width < 4 * layout.font) return null
  const words = isOneLine ? withNouns(row.words) : row.words
  const { counts, phrases } = fitWords(words, { ...room, font: wordsFont(layout) })
  return (
    <p className={styles.words} data-words={row.id}>
      {counts.map(({ rows, text }, i) => (
        <Fragment key={i}>
          <Seats rows={rows} />
          <b>{text}</b>
        </Fragment>
      ))}
      {phrases.map(({ text, tone }, i) => (
        <span key={text} data-tone={tone}>
          {i < phrases.length - 1 ? `${text},` : text}
        </span>
      ))}
    </p>
  )
}

/** A role and its timer take about half of a row. */
export function roleWidth({ aside, layout }: Grid): number {
  return Math.min(Math.round(0.52 * aside), 20 * layout.font)
}
