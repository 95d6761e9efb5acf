import { shortened } from '../../core/explain/words'
import { RequestError } from '../../core/lib/request-error'
import { serverId, type ServerId } from '../../core/raft/index'
import { maxBoardEntries, type BoardRow } from './board'

/** One line of a board's text. It is a server's row or the line of indexes, which only the other lines can tell. */
export interface BoardLine extends BoardRow {
  /** `Line 3`, for messages. */
  readonly place: string
  /** What stands before the numbers, without brackets or colon. Null if nothing does. */
  readonly name: string | null
  /** The number of empty cells before the first number. */
  readonly indent: number
}

/** What parts the cells of a table. Spaces part numbers too, but two spaces are no empty cell. */
const cellBorder = /[\t,;|]/u
/** What people write where a log has no entry. */
const blankWord = /^(?:[-–—_.·∅]+|empty|none)$/iu

/** Reads a name, numbers, and `term=`, `vote=` and `crashed`. Throws a RequestError that begins with `place`. */
export function readLine(text: string, place: string): BoardLine {
  const { name, rest } = splitName(text.replace(/^ *\|/u, ''))
  const { cells, ...state } = takeState(rest, place)
  if (/\b(?:term|vote)\D*\d/iu.test(name ?? ''))
    throw new RequestError(
      `${place}: write a term or a vote after the log, as in “S1: 1 1 term=5”.`,
    )
  if (hasSeveralLogs(cells)) throw severalLogsError(place)
  const words = cells.replaceAll(/[[\](){}]/gu, ' ').split(cellBorder)
  const all = words.flatMap((cell) => cell.trim().split(/ +/u))
  const isEntry = (word: string): boolean => word !== '' && !blankWord.test(word)
  const indent = Math.max(0, all.findIndex(isEntry))
  const entries = all.slice(indent, all.findLastIndex(isEntry) + 1)
  if (entries.length > maxBoardEntries)
    throw new RequestError(
      `${place} is too long. A log has at most ${maxBoardEntries} entries here.`,
    )
  const log = entries.map((word) => {
    if (!isEntry(word)) throw holeError(place)
    return readNumber(word, place)
  })
  const isDown = state.isDown || /\b(?:crashed|down)\b/iu.test(name ?? '')
  return { place, name, indent, log, ...state, isDown }
}

/** Whether the numbers stand in groups, as in `[1, 1], [1]` or `1 1, 1`. Only `[1][1][4]` is one log. */
function hasSeveralLogs(cells: string): boolean {
  const areGroups = (parts: readonly string[]): boolean => {
    const counts = parts.map((part) => part.match(/[\d.]+/gu)?.length ?? 0).filter((n) => n > 0)
    return counts.length > 1 && counts.some((n) => n > 1)
  }
  const isNested = /\[ *\[/u.test(cells)
  return isNested || areGroups(cells.split(/[[\](){}/]/u)) || areGroups(cells.split(cellBorder))
}

export function severalLogsError(place: string): RequestError {
  return new RequestError(`${place} has several logs. Give each log a line of its own.`)
}

export function holeError(place: string): RequestError {
  return new RequestError(`${place} has an empty cell before an entry, but a log has no holes.`)
}

/**
 * The forms of a name, of which the first that fits counts. Any words are a name if a colon or the border of a cell
 * follows. Before a mere space only the usual names count, so that a title such as “Figure 7” is not read as a log.
 */
const nameForms: readonly RegExp[] = [
  /^([^:=\t,;|]{1,40}):/u,
  /^\(?([a-z])\)/iu,
  /^(\d)[.)](?= |\t|$)/u,
  /^((?:s|server|node|peer|replica) ?#?\d+(?: ?\([a-z ]+\))?)(?![\d.])/iu,
  /^(\p{L}[\p{L} _-]*\d?)(?=[\t|])/u,
  /^(leader|follower|candidate|index(?:es)?|indices|idx|log index|[a-z]|#)\.?(?=[ [\t,;|]|$)/iu,
  /^(\p{L}[\p{L} _-]*)(?=[,;])/u,
]

function splitName(line: string): { readonly name: string | null; readonly rest: string } {
  const text = line.replace(/^ *(?:[-•] +(?=[\p{L}(]))?/u, '')
  for (const form of nameForms) {
    const [whole, name] = form.exec(text) ?? []
    if (whole === undefined || name === undefined || blankWord.test(name.trim())) continue
    // The border after a name begins no empty cell.
    const rest = text.slice(whole.length).replace(/^ *=?(?: *log *=)? *[\t,;|]?/iu, '')
    return { name: name.trim(), rest }
  }
  return { name: null, rest: text }
}

const stateWord =
  /\b(?:(?:current)?(term)|(vote)(?:dFor)?) *= *([^\s,;|)]*)|\b(?:crashed|down)\b/giu

function takeState(
  text: string,
  place: string,
): Omit<BoardRow, 'log'> & { readonly cells: string } {
  let term: number | null = null
  let vote: ServerId | null = null
  let isDown = false
  const seen = new Set<string>()
  for (const [, termKey, voteKey, value = ''] of text.matchAll(stateWord)) {
    const key = (termKey ?? voteKey ?? 'crashed').toLowerCase()
    if (seen.has(key)) throw new RequestError(`${place} says “${key}” twice.`)
    seen.add(key)
    if (key === 'term') term = readNumber(value, place)
    else if (key === 'vote') vote = readVote(value, place)
    else isDown = true
  }
  return { term, vote, isDown, cells: text.replaceAll(stateWord, ' ') }
}

function readNumber(word: string, place: string): number {
  // A spreadsheet may write 3 as 3.0.
  if (/^\d{1,9}(?:\.0)?$/u.test(word)) return Number(word)
  if (/^\d+$/u.test(word)) throw new RequestError(`${place}: ${shortened(word)} is too large.`)
  const problem = word === '' ? 'a term is missing' : `“${shortened(word)}” is no term`
  throw new RequestError(`${place}: ${problem}. Write whole numbers, as in “S1: 1 1 4 term=5”.`)
}

function readVote(word: string, place: string): ServerId | null {
  if (blankWord.test(word)) return null
  if (/^s[1-9]$/iu.test(word)) return serverId(word.toUpperCase())
  throw new RequestError(`${place}: a vote names a server from S1 to S9, as in “vote=S2”.`)
}
