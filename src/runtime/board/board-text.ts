import { shortened } from '../../core/explain/words'
import { RequestError } from '../../core/lib/request-error'
import { maxServers } from '../../core/world/bounds'
import { serverOfRow, type Board, type BoardRow } from './board'
import { holeError, readLine, severalLogsError, type BoardLine } from './read-line'

export type ParsedBoard =
  | { readonly type: 'ok'; readonly board: Board }
  | { readonly type: 'bad'; readonly sentence: string }

const maxTextLength = 10_000

/**
 * Reads rows as people write them: one to a line, or all on one line with semicolons between them. What could mean two
 * things is refused with a sentence that names the line. `checkBoard` says whether Raft allows the result.
 */
export function parseBoard(text: string): ParsedBoard {
  try {
    return { type: 'ok', board: readBoard(text) }
  } catch (error) {
    if (error instanceof RequestError) return { type: 'bad', sentence: error.message }
    throw error
  }
}

/** `S1: 1 1 4 term=7 vote=S2 crashed`, below a line of indexes if the first is not 1. */
export function printBoard({ first, rows }: Board): string {
  const lines = rows.map((row, i) => printRow(row, i))
  if (first === 1) return lines.join('\n')
  const columns = Math.max(1, ...rows.map(({ log }) => log.length))
  const indexes = Array.from({ length: columns }, (_, i) => first + i)
  return [`index: ${indexes.join(' ')}`, ...lines].join('\n')
}

function printRow({ log, term, vote, isDown }: BoardRow, row: number): string {
  const words = [`${serverOfRow(row)}:`, ...log]
  if (term !== null) words.push(`term=${term}`)
  if (vote !== null) words.push(`vote=${vote}`)
  if (isDown) words.push('crashed')
  return words.join(' ')
}

function readBoard(typed: string): Board {
  if (typed.length > maxTextLength) throw new RequestError('This text is too long for a board.')
  // Quotes come from spreadsheets, and stars and backticks from Markdown.
  const text = typed.normalize('NFKC').replaceAll(/^```.*|["“”*`\u200b\ufeff]/gmu, '')
  if (text.trim() === '') throw new RequestError('Write a log on each line, as in “S1: 1 1 4”.')
  const isOneLine = !/[\r\n]/u.test(text.trim()) && text.includes(';')
  const { indexes, lines } = isOneLine ? readParts(text.trim()) : readLines(text)
  const [tooMany] = lines.slice(maxServers)
  if (tooMany !== undefined)
    throw new RequestError(`${tooMany.place} is one too many. A cluster has nine servers at most.`)
  if (lines.length === 0)
    throw new RequestError('Write a log on each line below the indexes, as in “S1: 1 1 4”.')
  refuseStrangeNames(lines)
  refuseNumberedFollowers(lines)
  // Without a label, the indexes may stand further in because of the column of names.
  refuseIndents(indexes !== null && hasName(indexes) ? [indexes, ...lines] : lines)
  return { first: indexes === null ? 1 : firstOf(indexes), rows: inOrder(lines) }
}

interface Lines {
  readonly indexes: BoardLine | null
  readonly lines: readonly BoardLine[]
}

/** `1,1,4;1,3;;2`, in which an empty part is an empty log. */
function readParts(text: string): Lines {
  const parts = text.split(';').map((part, i) => readLine(part, `Part ${i + 1}`))
  const lines = parts.some(hasName) ? parts.filter((part) => !isBlank(part)) : parts
  const [top] = lines
  const hasIndexes = top !== undefined && indexLabel.test(top.name ?? '')
  return hasIndexes ? { indexes: top, lines: lines.slice(1) } : { indexes: null, lines }
}

/** The border of a drawn table, or the line below the head of a Markdown table. */
const ruleLine = /^(?=.*(?:[-=─]{3}|\|.*-.*\|.*-))[-=─┼+|: ]+$/u
const markdownRule = /^[-: ]*\|[-|: ]+$/u
/** A title without a number can't be a row. */
const titleLine = /^[#\s]*(?:logs|terms|board)?:?\s*$/iu

function readLines(text: string): Lines {
  const all = text.split(/\r\n?|\n/u).map((line, i) => ({ line, place: `Line ${i + 1}` }))
  const isWritten = ({ line }: { readonly line: string }): boolean => /[^ ]/u.test(line)
  const written = all.slice(all.findIndex(isWritten), all.findLastIndex(isWritten) + 1)
  const below = written[1]?.line ?? ''
  const hasHead = ruleLine.test(below) && markdownRule.test(below)
  const top = written[0]?.line ?? ''
  const isTitle = hasHead ? !/\d/u.test(top) : !top.includes('\t') && titleLine.test(top)
  const kept = written.slice(isTitle ? 1 : 0).filter(({ line }) => !ruleLine.test(line))
  const read = kept.map(({ line, place }) => {
    if (/\d[ ,]+\d.*;.*\d/u.test(line)) throw severalLogsError(place)
    return { ...readLine(line, place), isSpacing: /^[ ,;]*$/u.test(line) }
  })
  const [head, ...others] = read
  const hasIndexes = head !== undefined && isIndexes(head, others, hasHead && !isTitle)
  const body = hasIndexes ? others : read
  const filled = body.filter((line) => !isBlank(line))
  if (filled.length > 0 && filled.every(hasName))
    return { indexes: hasIndexes ? head : null, lines: filled }
  // Without names, a line of empty cells is an empty log, and a line with nothing could be mere spacing.
  const lines = body.slice(body.findIndex(({ isSpacing }) => !isSpacing))
  const spacing = lines.find(({ isSpacing }) => isSpacing)
  if (spacing !== undefined)
    throw new RequestError(
      `${spacing.place} is empty. Write “-” for an empty log, or delete the line.`,
    )
  return { indexes: hasIndexes ? head : null, lines }
}

const indexLabel = /^(?:(?:log )?(?:index(?:es)?|indices)|idx|#|slots?|positions?)$/iu
/** What the head of a table calls its column of names. */
const columnLabel = /^(?:servers?|nodes?|peers?|replicas?|names?|logs?|entry|entries|id|i)$/iu

/**
 * Whether the first line has the indexes. A label says so, and so do numbers that count up above rows with names. If
 * no row has a name, `1 2 3` may be either, and only the clear cases are read.
 */
function isIndexes(top: BoardLine, others: readonly BoardLine[], isHead: boolean): boolean {
  const { name, log, place } = top
  if (indexLabel.test(name ?? '')) return true
  if (!countsUp(log)) return false
  if (isHead) return true
  if (columnLabel.test(name ?? '')) return true
  if (name !== null && usualName.test(name)) return false
  const rows = others.filter((line) => !isBlank(line))
  if (rows.length === 0) return false
  if (rows.every((row) => hasName(row) && (name === null || !hasOwnName(row)))) return true
  const [start = 0] = log
  const highest = Math.max(...rows.flatMap((row) => row.log))
  const unclear = `${place} could be indexes or a log. Begin it with “index:” or with “S1:”.`
  if (log.length < 3 || rows.some((row) => row.log.length > log.length)) {
    if (log.length > 1 && start > highest) throw new RequestError(unclear)
    return false
  }
  if (start > 1 && rows.some((row) => row.log[0] === start)) return false
  if (start > highest || (log.length > 5 && start + log.length - 1 > highest)) return true
  throw new RequestError(unclear)
}

function countsUp(numbers: readonly number[]): boolean {
  const [start] = numbers
  return start !== undefined && numbers.every((each, i) => each === start + i)
}

function firstOf({ log, place }: BoardLine): number {
  const [first = 0] = log
  if (!countsUp(log))
    throw new RequestError(`${place}: indexes count up by one, as in “index: 10 11 12”.`)
  if (first === 0) throw new RequestError(`${place}: the first index of a log is 1, not 0.`)
  return first
}

const serverName = /^(?:s|server|node|peer|replica) ?#?(\d+)\b/iu
const usualName = new RegExp(
  String.raw`${serverName.source}|leader|follower|candidate|^\(?[a-z\d]\)?$`,
  'iu',
)

function hasOwnName({ name }: BoardLine): boolean {
  return name !== null && !usualName.test(name)
}

/** Among numbered servers or rows without names, another word is more likely a title or a total than a server. */
function refuseStrangeNames(lines: readonly BoardLine[]): void {
  const strange = lines.find(hasOwnName)
  if (strange === undefined || !lines.some(({ name }) => name === null || serverName.test(name)))
    return
  throw new RequestError(
    `${strange.place}: “${shortened(strange.name ?? '')}” is no term, and the other servers have no such names.`,
  )
}

/** In `Follower 1 1 1` and `Follower 2 1`, the first numbers may count the followers. */
function refuseNumberedFollowers(lines: readonly BoardLine[]): void {
  const followers = lines.filter(({ name }) => name?.toLowerCase() === 'follower')
  const [first, second] = followers
  if (first === undefined || second === undefined) return
  if (!countsUp(followers.map(({ log }) => log[0] ?? Number.NaN))) return
  throw new RequestError(
    `${first.place}: ${first.log[0]} could be part of the name or a term. Name the rows as in “S2: 1 1 4”.`,
  )
}

/** Empty cells that all rows begin with are a margin. Those of only some rows are holes. */
function refuseIndents(lines: readonly BoardLine[]): void {
  const filled = lines.filter(({ log }) => log.length > 0)
  const margin = Math.min(...filled.map(({ indent }) => indent))
  const indented = filled.find(({ indent }) => indent > margin)
  if (indented !== undefined) throw holeError(indented.place)
}

/** A row that is called S3 or Server 3 is that server's. Any other row is counted from the top. */
function inOrder(lines: readonly BoardLine[]): readonly BoardRow[] {
  const byRow = new Map<number, BoardLine>()
  for (const [i, line] of lines.entries()) {
    const [, number] = serverName.exec(line.name ?? '') ?? []
    const row = number === undefined ? i : Number(number) - 1
    if (row < 0 || row >= maxServers)
      throw new RequestError(`${line.place}: the servers are called S1 to S9.`)
    const other = byRow.get(row)
    if (other !== undefined)
      throw new RequestError(
        `${other.place} and ${line.place.toLowerCase()} are both the log of ${serverOfRow(row)}.`,
      )
    byRow.set(row, line)
  }
  const last = Math.max(...byRow.keys())
  return lines.map((_, row) => {
    const line = byRow.get(row)
    if (line === undefined)
      throw new RequestError(
        `${byRow.get(last)?.place} is for ${serverOfRow(last)}, but ${serverOfRow(row)} has no line. Write “${serverOfRow(row)}:” for an empty log.`,
      )
    const { log, term, vote, isDown } = line
    return { log, term, vote, isDown }
  })
}

function hasName({ name }: BoardLine): boolean {
  return name !== null
}

function isBlank({ name, log, term, vote, isDown }: BoardLine): boolean {
  return name === null && log.length === 0 && term === null && vote === null && !isDown
}
