import { expect, it } from 'vitest'

import type { Cursor } from '../judge/use-cursor'
import { codeMarks } from './code-marks'
import type { Result } from './runs'

const code = 'first()\n  second()\nthird()'
const result = { code, codeLine: 2, text: 'It threw.' } as Result

function cursorWith(rule: string): Cursor {
  const cursor: object = {
    current: [{ codeLine: 3 }, { codeLine: null }],
    run: { verdict: { finding: { rule } } },
  }
  return cursor as Cursor
}

it('underlines an error from the start of its line, wherever that has moved', () => {
  const mistakes = [{ line: 3, column: 3, sentence: 'It threw.' }]
  const edited = `added()\n${code}`
  expect(codeMarks(edited, result, null)).toEqual({ mistakes, ranLines: [] })
  expect(codeMarks(edited, result, cursorWith('exception'))).toEqual({ mistakes, ranLines: [4] })
})

it('underlines no line that sent a forbidden message, and none that was changed', () => {
  expect(codeMarks(code, result, cursorWith('one-vote'))).toEqual({ mistakes: [], ranLines: [3] })
  expect(codeMarks(code.replace('second', 'other'), result, null).mistakes).toEqual([])
})
