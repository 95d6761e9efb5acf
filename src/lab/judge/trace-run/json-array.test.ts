import { expect, it } from 'vitest'

import { replicated } from '../traces/testing/trace-builder'
import { readTrace } from './read-trace'

it.each([0, 2])('marks only the forbidden message of an array indented by %d', (indent) => {
  const t = replicated()
  t.append('a', 'c', 1, [2, 1], [1], 3)
  const reading = readTrace(JSON.stringify(t.lines, null, indent))
  let next = reading.next()
  while (!next.done) next = reading.next()
  const marks = next.value.messages.map(({ mark }) => mark === 'forbidden')
  expect(marks).toEqual([false, false, false, false, true])
})
