import { expect, it } from 'vitest'

import { fitWords, widthOfWords } from './fit-words'
import type { RowWords } from './logs-model'

const font = 12
const words: RowWords = {
  counts: [
    {
      rows: [{ voters: 5, needed: 3, taken: 1 }],
      text: '1 of 5 votes',
      noun: 'copies',
      counted: '1 of 5',
    },
  ],
  phrases: [{ text: 'after a timeout' }, { text: 'slow' }],
}

function textsIn(width: number, lines: number): readonly string[] {
  const { counts, phrases } = fitWords(words, { width, height: 1.1 * font * lines, font })
  return [...counts, ...phrases].map(({ text }) => text)
}

it.each([
  ['all words on a long line', 400, 1, ['1 of 5 votes', 'after a timeout', 'slow']],
  ['all words on several lines', 150, 2, ['1 of 5 votes', 'after a timeout', 'slow']],
  ['the count before any phrase', 150, 1, ['1 of 5 votes']],
  ['a short phrase where a long one has no room', 200, 1, ['1 of 5 votes', 'slow']],
  ['only the numbers of a count that is too long', 110, 1, ['1 of 5']],
  ['only the seats where the numbers have no room', 60, 1, ['']],
])('a row has %s', (_, width, lines, texts) => {
  expect(textsIn(width, lines)).toEqual(texts)
})

it('a second row of seats takes a line from the phrases', () => {
  const counts = words.counts.map((count) => ({ ...count, rows: [...count.rows, ...count.rows] }))
  const fitted = fitWords({ ...words, counts }, { width: 150, height: 2.2 * font, font })
  expect(fitted.phrases).toEqual([])
})

it('all words fit on one line of the width that they ask for', () => {
  expect(fitWords(words, { width: widthOfWords(words, font), height: font, font })).toEqual(words)
})

it('gives a phrase its short form where the text has no room', () => {
  const phrases = [{ text: 'no: has a newer log', short: 'no: newer log' }]
  const fitted = fitWords({ counts: [], phrases }, { width: 96, height: 19, font: 12 })
  expect(fitted.phrases.map(({ text }) => text)).toEqual(['no: newer log'])
})
