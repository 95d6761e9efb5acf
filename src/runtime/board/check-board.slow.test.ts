import { expect, it } from 'vitest'

import { createDice, type Dice } from '../../core/lib/dice'
import { searchSeeds } from '../../core/lib/testing/search-size'
import { drawWorld } from '../sim/clockless/draw-world'
import { runClockless } from '../sim/clockless/run'
import { serverOfRow, type Board, type BoardRow } from './board'
import { parseBoard, printBoard } from './board-text'
import { worldOf } from './board-world'
import { checkBoard, type BoardProblem } from './check-board'
import { exampleBoards } from './examples'

function problemOf(text: string): BoardProblem | null {
  const parsed = parseBoard(text)
  if (parsed.type === 'bad') throw new Error(parsed.sentence)
  return checkBoard(parsed.board)
}

it.each([
  ['1 3 2;1', 'term 2 at index 3 follows term 3', 'S1:2 S1:3'],
  [
    'index 10;1 3;2 3',
    'both have term 3 at index 11, but differ at index 10',
    'S1:10 S1:11 S2:10 S2:11',
  ],
  ['1 3 term=2;1', 'S1 is in term 2, but has an entry of term 3', 'S1:term S1:2'],
  ['1 0;1', 'Entry 2 of S1 has term 0', 'S1:2'],
  ['1 vote=S3;1', 'there is no such server', 'S1:vote'],
  [
    '1 2;1 term=1;1',
    'S2 could win term 2 again, with the votes of S2 and S3',
    'S1:2 S2:term S3:vote',
  ],
  ['1 2;1 term=1 crashed;1 vote=S2', 'S2 could win term 2 again', 'S1:2 S2:term S3:vote'],
])('refuses %s, and names the cells', (text, words, cells) => {
  const problem = problemOf(text)
  expect(problem?.sentence).toContain(words)
  expect(problem?.cells.map(({ row, at }) => `${serverOfRow(row)}:${at}`).join(' ')).toBe(cells)
})

it.each([
  '1,1,4;1,1,4;1,3;2;',
  '1 2;1 term=1;1 vote=S1',
  '1 2;term=1;1',
  ';;',
  ...exampleBoards.map(({ board }) => printBoard(board)),
])('accepts %j', (text) => {
  expect(problemOf(text)).toBeNull()
})

function drawBoard(dice: Dice): Board {
  const length = dice.pick([1, 2, 3, 3, 3, 3, 4, 5])
  const rows = Array.from({ length }, (): BoardRow => {
    const log = Array.from({ length: dice.pick([0, 1, 2, 3]) }, () => dice.pick([1, 1, 2, 3]))
    return {
      log: log.toSorted((a, b) => a - b),
      term: dice.pick([null, null, 1, 2, 2, 3, 4]),
      vote: dice.pick([null, null, serverOfRow(0), serverOfRow(length - 1)]),
      isDown: dice.chance(15),
    }
  })
  return { first: dice.pick([1, 1, 10]), rows }
}

it('accepts no board from which a fuzzed run breaks an invariant', () => {
  const dice = createDice(1, 'boards')
  for (const seed of searchSeeds({ usual: 200, nightly: 5000 })) {
    let board = drawBoard(dice)
    while (checkBoard(board) !== null) board = drawBoard(dice)
    const { finding } = runClockless(worldOf(board, drawWorld(seed)), { seed, length: 150 })
    expect(finding, printBoard(board)).toBeNull()
  }
})
