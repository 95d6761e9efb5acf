import { assert, expect, it } from 'vitest'

import { inSlices } from '../../../runtime/recording/in-slices'
import { readTrace } from '../../judge/trace-run/read-trace'
import sample from '../../judge/trace-run/sample.jsonl?raw'
import { traceTimeline } from './trace-timeline'
import { traceDiagram, type TraceFilter } from './trace-diagram'
import { lineScale } from './use-cursor'

const run = await inSlices(readTrace(sample))

function diagramAt(line: number, filter: TraceFilter) {
  const step = run.steps[line - 1]
  assert(step)
  return traceDiagram(
    { run, current: [step], scale: lineScale(run), timeline: traceTimeline(run) },
    filter,
    line,
  )
}

const linesAt = (line: number, filter: TraceFilter) => diagramAt(line, filter).lines

it('draws the proof with its requests, and the current message', () => {
  expect(linesAt(2, 'proof').map(({ sent, standing }) => `${sent} ${standing}`)).toEqual([
    '2 picked',
    '34 far',
    '36 far',
    '39 proof',
    '44 forbidden',
  ])
})

it('draws the restart between the two votes', () => {
  const { points } = diagramAt(44, 'proof')
  expect(points.map(({ kind }) => kind).filter((kind) => kind !== 'step')).toEqual([
    'crash',
    'boot',
  ])
})

it('does not call a message lost that has no delivery', () => {
  expect(linesAt(44, 'all').find(({ sent }) => sent === 35)?.fate.type).toBe('onItsWay')
})

it('leaves heartbeats out on request', () => {
  expect(linesAt(44, 'all').at(-1)?.sent).toBe(48)
  expect(linesAt(44, 'withoutHeartbeats').at(-1)?.sent).toBe(44)
})
