import { expect, it } from 'vitest'

import { codeMarks } from './code-marks'
import type { MoveCursor } from './move-cursor'
import type { Result } from './runs'

const code = 'first()\n  second()\nthird()'
const result = { code, codeLine: 2, text: 'It threw.' } as Result

function cursorWith(rule: string, number = 5): MoveCursor {
  const cursor: object = {
    number,
    details: { ranLines: [3] },
    failure: { rule, moves: 5, codeLines: [2, 1] },
  }
  return cursor as MoveCursor
}

it('blames lines only at the move with the mistake', () => {
  expect(codeMarks(code, result, cursorWith('one-vote', 6)).blamedLines).toEqual([])
})

it('underlines an error from the start of its line, wherever that has moved', () => {
  const mistakes = [{ line: 3, column: 3, sentence: 'It threw.' }]
  const edited = `added()\n${code}`
  expect(codeMarks(edited, result, null)).toEqual({ mistakes, blamedLines: [], ranLines: [] })
  expect(codeMarks(edited, result, cursorWith('exception'))).toEqual({
    mistakes,
    blamedLines: [3, 2],
    ranLines: [4],
  })
})

it('underlines no line that sent a forbidden message, and none that was changed', () => {
  expect(codeMarks(code, result, cursorWith('one-vote'))).toEqual({
    mistakes: [],
    blamedLines: [2, 1],
    ranLines: [3],
  })
  expect(codeMarks(code.replace('second', 'other'), result, null).mistakes).toEqual([])
})
