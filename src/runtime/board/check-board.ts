import { grouped, listed } from '../../core/explain/words'
import { maxServers } from '../../core/world/bounds'
import {
  maxBoardEntries,
  maxBoardFirst,
  maxBoardTerm,
  serverOfRow,
  termOf,
  type Board,
  type BoardRow,
} from './board'
import { parseBoard, type ParsedBoard } from './board-text'

export interface BoardProblem {
  readonly sentence: string
  readonly cells: readonly BoardCell[]
}

interface BoardCell {
  readonly row: number
  /** A number is a log index. */
  readonly at: number | 'term' | 'vote'
}

/**
 * The first reason why servers can't start from a board, or null. Raft stays safe from any board that passes, although
 * no run may lead to it.
 */
export function checkBoard(board: Board): BoardProblem | null {
  const inAnyRow = (check: RowCheck): BoardProblem | null =>
    board.rows.map((row, i) => check(board, row, i)).find((found) => found !== null) ?? null
  return (
    wrongSize(board) ??
    inAnyRow(termOutOfRange) ??
    inAnyRow(fallingTerm) ??
    inAnyRow(brokenMatching) ??
    inAnyRow(termBelowLog) ??
    inAnyRow(voteForStranger) ??
    inAnyRow(secondWin)
  )
}

/** The board of a text, unless the text can't be read or `checkBoard` refuses it. */
export function acceptedBoard(text: string): ParsedBoard {
  const parsed = parseBoard(text)
  const problem = parsed.type === 'ok' ? checkBoard(parsed.board) : null
  return problem === null ? parsed : { type: 'bad', sentence: problem.sentence }
}

type RowCheck = (board: Board, own: BoardRow, row: number) => BoardProblem | null

function wrongSize({ first, rows }: Board): BoardProblem | null {
  if (rows.length === 0 || rows.length > maxServers)
    return { sentence: 'A cluster has one to nine servers.', cells: [] }
  if (first < 1 || first > maxBoardFirst)
    return { sentence: `The first index must be from 1 to ${grouped(maxBoardFirst)}.`, cells: [] }
  const row = rows.findIndex(({ log }) => log.length > maxBoardEntries)
  if (row < 0) return null
  return {
    sentence: `The log of ${serverOfRow(row)} is too long. A log has at most ${maxBoardEntries} entries here.`,
    cells: [{ row, at: first + maxBoardEntries }],
  }
}

function termOutOfRange({ first }: Board, own: BoardRow, row: number): BoardProblem | null {
  const server = serverOfRow(row)
  const most = grouped(maxBoardTerm)
  const column = own.log.findIndex((term) => term < 1 || term > maxBoardTerm)
  if (column >= 0)
    return {
      sentence: `Entry ${first + column} of ${server} has term ${own.log[column]}. An entry’s term must be from 1 to ${most}.`,
      cells: [{ row, at: first + column }],
    }
  if ((own.term ?? 0) <= maxBoardTerm) return null
  return {
    sentence: `The term of ${server} must be at most ${most}.`,
    cells: [{ row, at: 'term' }],
  }
}

function fallingTerm({ first }: Board, { log }: BoardRow, row: number): BoardProblem | null {
  const column = log.findIndex((term, i) => term < (log[i - 1] ?? 0))
  if (column < 0) return null
  const index = first + column
  return {
    sentence: `In the log of ${serverOfRow(row)}, term ${log[column]} at index ${index} follows term ${log[column - 1]}. Terms never fall in a log, because a leader only appends entries of its own term, which is the newest that it knows.`,
    cells: [
      { row, at: index - 1 },
      { row, at: index },
    ],
  }
}

/** Compares a row with those above it (§5.3). */
function brokenMatching(
  { first, rows }: Board,
  { log }: BoardRow,
  row: number,
): BoardProblem | null {
  for (const [other, { log: theirs }] of rows.slice(0, row).entries()) {
    const differing = log.findIndex((term, i) => term !== theirs[i])
    const same = log.findIndex((term, i) => i > differing && term === theirs[i])
    if (differing < 0 || same < 0) continue
    return {
      sentence: `${serverOfRow(other)} and ${serverOfRow(row)} both have term ${log[same]} at index ${first + same}, but differ at index ${first + differing}. Logs that share an entry got it from the same leader, so they are the same up to there (Log Matching).`,
      cells: [other, row].flatMap((each) => [
        { row: each, at: first + differing },
        { row: each, at: first + same },
      ]),
    }
  }
  return null
}

function termBelowLog(board: Board, own: BoardRow, row: number): BoardProblem | null {
  const [server, term, last] = [serverOfRow(row), termOf(board, own), own.log.at(-1)]
  if (last === undefined && term === 0 && board.first > 1)
    return {
      sentence: `${server} has the entries before index ${board.first}, so its term is at least 1.`,
      cells: [{ row, at: 'term' }],
    }
  if (last === undefined || last <= term) return null
  return {
    sentence: `${server} is in term ${term}, but has an entry of term ${last}. A server takes a leader’s term before it takes its entries, so its term is at least ${last}.`,
    cells: [
      { row, at: 'term' },
      { row, at: board.first + own.log.length - 1 },
    ],
  }
}

function voteForStranger({ rows }: Board, { vote }: BoardRow, row: number): BoardProblem | null {
  if (vote === null || rows.some((_, other) => serverOfRow(other) === vote)) return null
  return {
    sentence: `${serverOfRow(row)} has voted for ${vote}, but there is no such server.`,
    cells: [{ row, at: 'vote' }],
  }
}

/**
 * Whether this row's server could win a term that has had a leader. Only the newest entry's term needs a look: a
 * server that can win an earlier term can win that one with the same voters. No log changes before the first such win,
 * so today's logs decide. Crashed servers count, because they may return.
 */
function secondWin(board: Board, own: BoardRow, row: number): BoardProblem | null {
  const { first, rows } = board
  const won = Math.max(...rows.map(lastTerm))
  if (termOf(board, own) >= won) return null
  const candidate = serverOfRow(row)
  const voters = [...rows.entries()].filter(([, voter]) => {
    const term = termOf(board, voter)
    const hasVoteLeft = term < won || (term === won && (voter.vote ?? candidate) === candidate)
    const lead = lastTerm(own) - lastTerm(voter) || own.log.length - voter.log.length
    return hasVoteLeft && lead >= 0
  })
  if (voters.length * 2 <= rows.length) return null
  const holder = rows.findIndex((each) => lastTerm(each) === won)
  const index = first + (rows[holder]?.log.indexOf(won) ?? 0)
  const names = listed(
    voters.map(([voter]) => serverOfRow(voter)),
    maxServers,
  )
  return {
    sentence: `Term ${won} has had a leader, because ${serverOfRow(holder)} has an entry of it. But ${candidate} could win term ${won} again, with the votes of ${names}. Raise the term of ${candidate} to ${won}.`,
    cells: [
      { row: holder, at: index },
      ...voters.map(([voter, each]): BoardCell => ({
        row: voter,
        at: termOf(board, each) < won ? 'term' : 'vote',
      })),
    ],
  }
}

function lastTerm({ log }: BoardRow): number {
  return log.at(-1) ?? 0
}
