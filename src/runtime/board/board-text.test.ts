import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import { boardOfLogs, serverOfRow, type Board } from './board'
import { boardLink, boardTextIn } from './board-link'
import { parseBoard, printBoard } from './board-text'

const logs = [[1, 1, 4], [1, 3], [], [2]]

describe('parseBoard', () => {
  it.each([
    ['names', 'S1: 1 1 4\nS2: 1 3\nS3:\nS4: 2'],
    ['names in any order', 's4 2\ns2 1 3\n\nS1 = [1, 1, 4]\nS3 []\n'],
    ['whole words', 'Server 1: 1, 1, 4\nServer 2 1 3\nserver 3 (empty)\nNode4 (leader) 2'],
    ['the letters of the paper', 'leader 1 1 4\n(a) 1 3\nb) –\nc. 2'],
    ['a numbered list', '1. 1 1 4\n2. 1 3\n3.\n4. 2'],
    ['no names', '\n  1,1,4\n  1,3\n  -\n  2\n\n'],
    ['brackets and bars', '[1][1][4]\n| 1 | 3 |\n[]\n(2)'],
    ['semicolons on one line', '1,1,4;1,3;;2'],
    ['names on one line', 'S1: 1 1 4; S2: 1 3; S3:; S4: 2;'],
    ['a line of indexes', '    1 2 3\nS1: 1 1 4\nS2: 1 3\nS3:\nS4: 2'],
    ['a title', 'Logs:\n- S1: 1 1 4\n- S2: 1 3\n- S3:\n- S4: 2\n```'],
    ['a spreadsheet', 'Server\t1\t2\t3\r\nS1\t1\t1\t4\r\nS2\t1\t3\t\r\nS3\t\t\t\r\nS4\t2\t\t\r\n'],
    ['a spreadsheet without a label', '\t1\t2\t3\nAnn\t1\t1\t4\nBo\t1\t3\nCy\t\t\t\nDi\t2\n\t\t\t'],
    ['a spreadsheet without names', '1\t1\t4\r\n1\t3\t\r\n\t\t\r\n2\t\t\r\n'],
    ['CSV with semicolons', '\ufeff"index";1;2;3\nS1;1;1;4\nS2;1;3;\nS3;;;\nS4;2;;'],
    ['Markdown', '| |1|2|3|\n|-|:-:|-|-|\n|**S1**|1|1|4|\n|S2|1|3| |\n|S3| | | |\n|S4|2|-|-|'],
    [
      'Markdown with a column of logs',
      '|Server|Log|\n|---|---|\n|S1|1 1 4|\n|S2|1 3|\n|S3||\n|S4|2|',
    ],
  ])('reads %s', (_, text) => {
    expect(parseBoard(text)).toEqual({ type: 'ok', board: boardOfLogs(logs) })
  })

  it.each([
    ['index: 10 11 12\n3\n3 3 4', 10, [[3], [3, 3, 4]]],
    ['    10 11 12 13\nS1: 3\nS2: 3 3 4', 10, [[3], [3, 3, 4]]],
    ['Serveur,10.0,11.0\nS1,3\nS2,3,3,4', 10, [[3], [3, 3, 4]]],
    ['10 11 12\n3\n3 3 4', 10, [[3], [3, 3, 4]]],
    ['1 2 3 4 5 6\n1 1 2\n1', 1, [[1, 1, 2], [1]]],
    [
      '5 6 7\n5 8',
      1,
      [
        [5, 6, 7],
        [5, 8],
      ],
    ],
    ['1 2\n1', 1, [[1, 2], [1]]],
    [
      'S1: 1 2 3\n1 2',
      1,
      [
        [1, 2, 3],
        [1, 2],
      ],
    ],
    [
      '1,2,3;1,2',
      1,
      [
        [1, 2, 3],
        [1, 2],
      ],
    ],
  ])('tells indexes from a log in %j', (text, first, rows) => {
    expect(parseBoard(text)).toEqual({ type: 'ok', board: boardOfLogs(rows, first) })
  })

  it.each(['S1 (crashed): 1', 'S1 crashed: 1', 'S1 (down) 1'])('reads the crash in %j', (text) => {
    expect(parseBoard(text)).toMatchObject({ board: { rows: [{ log: [1], isDown: true }] } })
  })

  it.each([
    ['1 2 3\n1 2\n1', 'Line 1 could be indexes or a log.'],
    ['10 11\n3\n3 3', 'Line 1 could be indexes or a log.'],
    ['10 11 12\n3\n3 3 4 4', 'Line 1 could be indexes or a log.'],
    ['[[1],[1],[2]]', 'Line 1 has several logs.'],
    ['5 6 7 / 5 8', 'Line 1 has several logs.'],
    ['[1,1],[1,1,2]', 'Line 1 has several logs.'],
    ['1 1, 1 1 2, 2 2', 'Line 1 has several logs.'],
    ['S1 (term 5): 1 1', 'Line 1: write a term or a vote after the log'],
    ['Leader 1 1\nFollower 1  1 1\nFollower 2', 'Line 2: 1 could be part of the name or a term.'],
    ['S1\t1\t\t4\nS2\t1', 'Line 1 has an empty cell before an entry'],
    ['S1\t1\t1\nS2\t\t1', 'Line 2 has an empty cell before an entry'],
    ['S1: 1 - 4', 'Line 1 has an empty cell before an entry'],
    ['1 1\n\n1', 'Line 2 is empty.'],
    ['Figure 7\n(a) 1 1', 'Line 1: “Figure” is no term.'],
    ['S1: 1\nS2: 1 1.5', 'Line 2: “1.5” is no term.'],
    ['S1,1,1\nTotal,1,1', 'Line 2: “Total” is no term'],
    ['NaN\t1\t4\n1\t3', 'Line 1: “NaN” is no term'],
    ['index,10,11\nS1,,3', 'Line 2 has an empty cell before an entry'],
    ['S1: 1 -2', 'Line 1: “-2” is no term.'],
    ['1,1;1,x', 'Part 2: “x” is no term.'],
    ['1,1;1,2\n1', 'Line 1 has several logs.'],
    ['S1: 1\nS3: 1', 'Line 2 is for S3, but S2 has no line.'],
    ['S2: 1\nS2: 1', 'Line 1 and line 2 are both the log of S2.'],
    ['S0: 1\nS1: 1', 'Line 1: the servers are called S1 to S9.'],
    ['index: 10 12\nS1: 1', 'Line 1: indexes count up by one'],
    ['0 1 2\nS1: 1', 'Line 1: the first index of a log is 1, not 0.'],
    ['S1: 1 vote=me', 'Line 1: a vote names a server'],
    ['S1: 1 term=2 term=3', 'Line 1 says “term” twice.'],
    ['1\n'.repeat(10), 'Line 10 is one too many.'],
    ['1 '.repeat(51), 'Line 1 is too long.'],
    [' \n', 'Write a log on each line'],
  ])('refuses %j', (text, sentence) => {
    expect(parseBoard(text)).toEqual({ type: 'bad', sentence: expect.stringContaining(sentence) })
  })
})

const anyBoard: fc.Arbitrary<Board> = fc.record({
  first: fc.constantFrom(1, 1, 2, 10),
  rows: fc.array(
    fc.record({
      log: fc.array(fc.nat(12), { maxLength: 6 }),
      term: fc.option(fc.nat(12), { freq: 2 }),
      vote: fc.option(fc.nat(8).map(serverOfRow), { freq: 2 }),
      isDown: fc.boolean(),
    }),
    { minLength: 1, maxLength: 9 },
  ),
})

it('reads any board back from its text and from its address', async () => {
  await fc.assert(
    fc.property(anyBoard, (board) => {
      expect(parseBoard(printBoard(board))).toEqual({ type: 'ok', board })
      expect(parseBoard(boardTextIn(boardLink(board)) ?? '')).toEqual({ type: 'ok', board })
    }),
  )
})

it('writes only the fields of an address that a board needs', () => {
  expect(boardLink(boardOfLogs(logs))).toBe('#/board?logs=1,1,4;1,3;;2')
  const parsed = parseBoard('index 10\nS1: 3 crashed\nS2: 3 term=4 vote=S2\nS3:')
  expect(parsed.type === 'ok' && boardLink(parsed.board)).toBe(
    '#/board?logs=3;3;&first=10&terms=,4&votes=,S2&crashed=S1',
  )
})
