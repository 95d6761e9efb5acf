import { createElement, type ReactElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'

import type { SteppedState } from '../../../runtime/scenario/run/stepped-scenario'
import { Complaints, Transcript } from './ScenarioResults'

const numbers = (length: number) => Array.from({ length }, (_, i) => i + 1)
const textsIn = (element: ReactElement) =>
  renderToStaticMarkup(element)
    .split(/<[^>]*>/u)
    .filter(Boolean)

it.each([
  [0, []],
  [50, ['Line 50', 'Wrong.']],
  [52, ['Wrong.', 'And 2 more.']],
])('%i mistakes end with %j', (length, end) => {
  const complaints = numbers(length).map((line) => ({ line, column: 1, sentence: 'Wrong.' }))
  const texts = textsIn(createElement(Complaints, { title: 'Errors', complaints, editor: null }))
  expect(texts.slice(-2)).toEqual(end)
})

it.each([
  [200, ['line 2', 'line 1']],
  [202, ['line 3', '2 lines before these.']],
])('the results of %i lines end with %j', (length, end) => {
  const lines = numbers(length).map((number) => ({ number, text: `line ${number}`, says: [] }))
  const run = { lines } as unknown as SteppedState
  expect(textsIn(createElement(Transcript, { run })).slice(-2)).toEqual(end)
})
