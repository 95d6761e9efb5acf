import { describeEntry } from '../../../../core/explain/operation-words'
import {
  entryAt,
  isBare,
  lastIndex,
  logIndex,
  termAt,
  type Entry,
} from '../../../../core/raft/index'
import { partitionOf } from '../../../../core/world/partition'
import { currentTermOf } from '../../../../core/world/queries'
import type { World } from '../../../../core/world/world'
import { isLesson, type PictureSpec } from '../../../parts/picture-context'
import { roleWords } from '../../../parts/server/server-view'
import type { Size } from '../../../parts/use-size'
import { isLinePartition } from '../../layout/sides'
import { widthOfWords } from '../fit-words'
import type { LogCellProps } from '../LogCell'
import { copiesOf, type Copies } from '../copies'
import { minColumns } from '../log-columns'
import { fitCell, linesThatFit, smallWidth, type LogContent, type LogLayout } from '../log-layout'
import { ghostIndexes, piecesOf, rowsOf, type Row } from './log-rows'
import { firstConflict } from '../log-story'
import { rangeText } from '../log-texts'
import {
  cellOf,
  disksOf,
  isOverruled,
  progressText,
  storedOn,
  type Cell,
  type Disks,
  type LogsView,
} from '../log-view'
import {
  withoutLogs,
  type LogsModel,
  type Piece,
  type RowModel,
  type RowWords,
} from '../logs-model'
import { rowState } from './row-state'
import { logContent, notesColumn, snapshotTexts } from './slide-texts'
import { commandLength, textLengths } from '../state-texts'

interface Pictured {
  readonly world: World | null
  /** The world that changes are marked against. */
  readonly before: World | null
  readonly view: LogsView
  readonly spec: PictureSpec
  readonly head: LogContent['head']
  readonly isTouch: boolean
  /** The index of the selected entry. */
  readonly selected?: number | undefined
  /** The index of the entry that the step is about. */
  readonly followed?: number | undefined
  /** What each row says after its log. */
  readonly words?: Readonly<Record<string, RowWords>> | undefined
  /** How many lines stand above and below the table in so much room. */
  readonly linesAround?: ((room: Size) => number) | undefined
  /** Whether the rows show roles in the place of logs. */
  readonly isBare?: boolean
}

/** In pixels. Narrower logs have no room for empty columns. */
const tightWidth = 340
/** A narrower table is that of a phone, whose rows need the room of the legend. */
const leastWidthForFoot = 480
/** In narrower logs of a run, the entries need the room of the values. */
const leastWidthForValues = { slide: 300, table: 560 }

/** The logs of a world, with as much detail as there is room for. */
export function worldLogs(pictured: Pictured, room: Size): LogsModel {
  const { world, before, view, spec, head, isTouch, selected, followed, words } = pictured
  const rows = rowsOf(world, before, view, spec, view.isLocal && room.width >= 700 ? 3 : 1)
  const notes = notesColumn(world, spec.parts)
  const copies = world !== null && spec.parts.has('copies') ? copiesOf(world, spec.look) : null
  const shared = { world, view, spec, copies, disks: disksOf(world) }
  const first = firstConflict(rows.map(({ log }) => log))
  // Voters compare the ends of their logs.
  const newest = spec.parts.has('tally') ? view.end : lastIndex(view.reference)
  // Ghosts take the place of the empty columns. A lesson with little room needs it for its entries.
  const isTight = isLesson(spec) && room.width < tightWidth
  const least = isTight || rows.some(({ aside }) => aside !== null) ? 1 : minColumns
  const leastEnd = view.start + least - 1
  const sides = sidesOfRows(world, view, spec)
  const content = logContent(world, view, spec, head, room.width < 700 ? 11 : 16)
  const leastWidth = leastWidthForValues[view.isLocal ? 'slide' : 'table']
  const hasValues = spec.kind !== 'run' || room.width >= leastWidth
  const lines = pictured.linesAround?.(room) ?? 0
  const model: LogsModel = {
    rows: rows.map((row, i) => ({
      ...rowModel({ ...shared, row }),
      ...sides[i],
      state: view.isLocal ? undefined : rowState(row.slot, before?.servers[row.id]),
      aside: row.aside,
      words: words?.[row.id],
      notes: notes.linesOf(row.slot),
    })),
    content: {
      ...content,
      valuesLength: hasValues ? content.valuesLength : 0,
      wordsWidth: view.isLocal ? wordsWidthOf(pictured, room) : 0,
      commandLength: view.isLocal ? 0 : commandLength(world),
      hasFoot: !view.isLocal && room.width >= leastWidthForFoot,
      // A slide can't grow, so its lines give way to the rows.
      linesAround: Math.min(lines, linesThatFit(content, room.height)),
    },
    start: view.start,
    end: Math.max(leastEnd, view.end, ...rows.map(({ log, lost }) => lastIndex(lost ?? log))),
    conflict: first === null ? null : { first, newest },
    lookedAt: spec.look?.type === 'entry' ? spec.look.index : (selected ?? followed ?? null),
    isSlide: view.isLocal,
    isCentred: view.isLocal && !spec.parts.has('ring'),
    stepIndex: followed,
    // A row is too low for a finger. So on a touch screen the disc selects the server.
    hasNameButtons: !isTouch || !spec.parts.has('ring'),
    reference: view.reference,
    ghostIndexes: ghostIndexes(rows),
    notesTitle: notes.title,
    valuesLengthIn: (length) =>
      // The table's values may fill two lines.
      Math.min(length, textLengths(world, view.isLocal ? length : 2 * length).valuesLength),
  }
  return pictured.isBare === true ? withoutLogs(model) : model
}

/** A demo keeps the same room for words at every step. A written lesson gives its logs what its words don't need. */
function wordsWidthOf({ words, spec }: Pictured, { width }: Size): number {
  if (words === undefined) return 0
  const usual = Math.round(Math.max(106, 0.29 * width))
  if (spec.kind !== 'writtenLesson') return usual
  const needed = Object.values(words).map((each) => widthOfWords(each, Math.max(12, width / 32)))
  return Math.min(usual, Math.max(0, ...needed))
}

/** A line runs between the rows of different sides. If the sides don't sit together, all but the largest are islands. */
function sidesOfRows(
  world: World | null,
  { servers }: LogsView,
  { parts }: PictureSpec,
): readonly Pick<RowModel, 'isApart' | 'isIsland'>[] {
  const sides = world === null || servers.length < 2 || !parts.has('ring') ? [] : partitionOf(world)
  if (sides.length === 0) return []
  const mainland = sides.toSorted((a, b) => a.length - b.length).at(-1)
  const isLine = isLinePartition(sides, servers)
  const ofRows = servers.map((id) => sides.find((side) => side.includes(id)))
  return ofRows.map((side, i) => {
    const above = ofRows[i - 1] ?? side
    const areIslands = side !== mainland && above !== mainland
    return {
      isApart: above !== side && (isLine || areIslands),
      isIsland: !isLine && side !== mainland,
    }
  })
}

interface RowContext extends Pick<Pictured, 'world' | 'view' | 'spec'> {
  readonly row: Row
  readonly disks: Disks
  readonly copies: Copies | null
}

function rowModel(context: RowContext): RowModel {
  const { row, world, view, spec } = context
  const { id, slot, leader, matchIndex, nextIndex } = row
  const { parts } = spec
  const hasRole = parts.has('roles') || row.status === 'down'
  const title = parts.has('commit') ? progressText(row) : ''
  const term = currentTermOf(slot)
  const saysTerm = !parts.has('ring') && parts.has('terms')
  const words = [id, hasRole && roleWords[row.role], saysTerm && `term ${term}`, title]
  return {
    id,
    name: id,
    role: hasRole ? row.role : 'follower',
    term,
    lastIndex: lastIndex(row.log),
    label: words.filter(Boolean).join(', '),
    title,
    leader,
    matchIndex,
    nextIndex,
    values: { slot, before: row.serverBefore },
    piecesIn: (columns) => piecesOf(row, columns, Object.values(world?.servers ?? {}), view, spec),
    cellOf: (piece, width, layout) => pieceProps({ ...context, width, layout }, piece),
  }
}

interface CellContext extends RowContext {
  readonly width: number
  readonly layout: LogLayout
}

function pieceProps(context: CellContext, piece: Piece): Partial<LogCellProps> {
  const { id, lost } = context.row
  if (piece.type === 'entry') return entryProps(context, piece)
  if (piece.type === 'snapshot') return snapshotProps(context)
  if (piece.type !== 'ghost') return {}
  const label = `${id}, index ${piece.first}, no entry, lost ${piece.text}`
  return {
    ...textProps(context, piece, lost && termAt(lost, logIndex(piece.first))),
    mark: 'gone',
    label,
  }
}

/** A cell without a text shows its term, even where terms are not shown. */
function textProps(
  { spec, width, layout }: CellContext,
  piece: Piece,
  term: number | null,
): Partial<LogCellProps> {
  const fitted = fitCell(piece, width, layout)
  const hasTerm = spec.parts.has('terms') || fitted.form === 'narrow' || fitted.text === ''
  return { ...fitted, term: hasTerm ? term : null }
}

/** The block says which of the entries that it covers are still in the log, because a leader can still send those. */
function snapshotProps({ row, spec, width, layout }: CellContext): Partial<LogCellProps> {
  const { snapshotIndex: last, log } = row
  const [title, holds] = snapshotTexts(row.slot, spec.parts)
  const fitting = (texts: readonly string[], scale = 1) =>
    texts.find((text) => scale * smallWidth(text, layout) + layout.gap <= width) ?? ''
  const kept = last - log.baseIndex
  const keptRange = rangeText(log.baseIndex + 1, last)
  const hasValues = spec.parts.has('snapshot')
  const saysKept = kept > 0 && !hasValues
  const keptTexts = [`log still has ${keptRange}`, `keeps ${keptRange}`, `${kept} kept`]
  const label = `${row.id}, snapshot to index ${last}, term ${row.snapshotTerm}`
  const shorter = hasValues ? [`to index ${last}, term ${row.snapshotTerm}`] : []
  const values = hasValues ? `, ${holds}` : ''
  return {
    state: 'snapshot',
    text: fitting([saysKept ? `${title} ${holds}` : title, ...shorter, 'snapshot', 'snap']) || '…',
    subtitle: saysKept ? fitting(keptTexts, boldScale) : fitting([holds]),
    mark: row.change.isSnapshotNew ? 'new' : undefined,
    label: `${label}${values}${kept > 0 ? `; the log keeps index ${log.baseIndex + 1} on` : ''}`,
  }
}

/** How much wider the second line of a snapshot is than small print. */
const boldScale = 1.2

function entryProps(context: CellContext, piece: Piece): Partial<LogCellProps> {
  const { world, row, view, disks, copies, spec } = context
  const { first, last, isNew = false, serial = '' } = piece
  const entry = entryAt(row.log, logIndex(first))
  if (entry === undefined) return {}
  const isOnQuorum = last > row.commitIndex && storedOn(disks, view, last, entry.term).isQuorum
  // What the server knows of such an index is about the entry that was there before.
  const known = isOverwritten(row, last) ? { ...row, commitIndex: 0, lastApplied: 0 } : row
  const cell = cellOf(known, view, last, isOnQuorum)
  if (cell === null) return {}
  const hasCommit = spec.parts.has('commit')
  const isTorn = last >= (row.tear?.first ?? Infinity)
  const isJudged = view.isLocal && hasCommit && cell.seal === 'known'
  const isLost = isJudged && world !== null && isOverruled(world, first, entry.term)
  const texts = textProps(context, piece, entry.term)
  const label = [labelOf(context, piece, entry, cell), serial, isTorn && row.tear?.words.join(' ')]
  return {
    state: hasCommit ? cell.state : 'applied',
    ...texts,
    isCommitted: hasCommit ? cell.seal === 'known' : null,
    mark: isTorn ? 'torn' : isLost ? 'lost' : isNew ? 'new' : undefined,
    subtitle: texts.form === 'narrow' ? '' : serial,
    isCounted: copies?.index === first && copies.term === entry.term,
    label: [...label, isLost && 'but lost'].filter(Boolean).join(', '),
  }
}

function isOverwritten({ overwritten }: Row, index: number): boolean {
  return overwritten !== null && overwritten.first <= index && index <= overwritten.last
}

const spoken = {
  snapshot: 'committed',
  stored: 'not committed',
  majority: 'stored on a majority, not committed',
  committed: 'committed',
  applied: 'applied',
}

function labelOf(context: CellContext, piece: Piece, entry: Entry, cell: Cell): string {
  const { row, view, spec } = context
  const { first: index, retryOf } = piece
  const state =
    view.isLocal && cell.state === 'stored' ? 'not known to be committed' : spoken[cell.state]
  const words = [
    `${row.id}, index ${index}`,
    spec.parts.has('terms') && `term ${entry.term}`,
    !isBare(entry) && describeEntry(entry),
    isOverwritten(row, index)
      ? `${row.id} has applied another entry here`
      : spec.parts.has('commit') && state,
    spec.parts.has('commit') && cell.seal === 'unknown' && `${row.id} does not know yet`,
    cell.differs && 'differs from the leader',
    retryOf !== undefined && `a retry of index ${retryOf}`,
  ]
  return words.filter(Boolean).join(', ')
}
