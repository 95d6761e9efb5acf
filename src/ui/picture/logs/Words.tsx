import { Fragment } from 'react'

import { Seats } from '../../parts/server/Seats'
import type { Size } from '../../parts/use-size'
import { fitWords } from './fit-words'
import { asideWidth } from './log-columns'
import styles from './LogGrid.module.css'
import { smallWidth, wordsFont } from './log-layout'
import type { RowModel, RowWords } from './logs-model'
import type { Grid } from './use-grid'

/** The space before the words, in pixels. */
const wordsMargin = 10

/** The words stay after the logs while these leave so much room, in units of the font. */
const roomAfterLogs = { stacked: 13, flat: 7 }

/** One line below the role, or beside it in a low row, for when the entries need the room after the log. Null if the words stand there. */
export function roomAtRole({ layout, aside }: Grid, { state }: RowModel): Size | null {
  const column = layout.stateColumns.find(({ name }) => name === 'role')
  if (column === undefined || aside >= roomAfterLogs[layout.form] * layout.font) return null
  const role = layout.form === 'flat' ? smallWidth(`${state?.role} `, layout) : 0
  return { width: column.width - role, height: wordsFont(layout) }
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

/** All the words, also those that the row has no room for. */
export function wholeText({ counts, phrases }: RowWords): string {
  return [...counts, ...phrases].map(({ text }) => text).join(', ')
}
