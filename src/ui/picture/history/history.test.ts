import { readFileSync } from 'node:fs'

import * as fc from 'fast-check'
import { expect, it } from 'vitest'

import { createRaftApi } from '../../../playground/api/window-raft'
import { readHistory } from '../../../linearizability/history-formats/read-history'
import { historyOf } from '../../../linearizability/client-history'
import { explainHistory } from '../../../linearizability/explain-history'
import { anyTrueHistory } from '../../../linearizability/testing/histories'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import type { Debugger } from '../../../playground/debug/debugger'
import { openDebugger } from '../../../playground/debug/open-debugger'
import { readRecentHistory } from '../../../playground/debug/verdicts/recent-history'
import { emptyMap } from '../../../core/lib/persistent-map'
import { pagePorts } from '../../../runtime/cluster/page-ports'
import { createClusterStore } from '../../../playground/store/cluster-store'
import { shownBranch } from '../../../playground/store/debug-store'
import { plainHeader } from '../../../core/world/testing/header'
import { fileColours } from '../../parts/files/svg-file'
import { chartOf, defaultZoom } from './history-chart'
import { drawHistory } from './history-drawing'
import { historySvg, runHistorySvg } from './history-svg'

async function play(lines: string): Promise<Debugger> {
  const debug = openDebugger(openSimulatedCluster(plainHeader))
  await createRaftApi(debug, createClusterStore(debug), pagePorts).scenario(
    `cluster S1 S2 S3\ntimeout S1\nsettle\n${lines}`,
  )
  return debug
}

it('marks a stale local read and the write that it missed, and nothing else', async () => {
  const debug = await play(`put A x=1 @S1
settle
hb S1
settle
part S1,S2|S3
get B x @S3 mode=local
put C x=2 @S1
settle
get D x @S3 mode=local
crash S2
put E y=3 @S1`)
  const recording = await debug.recording(Infinity)
  const svg = runHistorySvg(recording)
  expect(svg).toContain('D read x=1 after C was told that x=2.')
  expect(svg.match(/(?<=contradicting="true"><title>)[^<]+/g)).toEqual(['C: x=2', 'D: get x → 1'])
  for (const label of ['S1, term 1', 'links of S3 cut', 'S2 down', 'E: y=3, no answer'])
    expect(svg).toContain(label)
  expect(svg).not.toMatch(/var\(|NaN|Infinity/)
  expect(runHistorySvg(recording, false)).toContain('Not known')
})

it('opens a long history as an overview, and cuts no value into another', () => {
  const operations = Array.from({ length: 292 }, (_, i) => ({
    client: 'A',
    operation: { type: 'put', key: 'k19', value: '19999' } as const,
    invokedAt: 2 * i,
    response: null,
  }))
  const history = { ...explainHistory({ initial: emptyMap<string>(), operations: [] }), operations }
  const chart = chartOf(history, [], 'all')
  expect(12 / defaultZoom(chart, 12)).toBeGreaterThan(90)
  expect(defaultZoom(chartOf({ ...history, contradiction: [5] }, [], 'all'), 12)).toBe(1)
  const drawn = JSON.stringify(drawHistory(chart, { width: 600, from: 0, columns: 96 }).shapes)
  expect(drawn).toContain('"k19=…"')
  expect(drawn).not.toMatch(/\d…/)
})

it('puts the points inside their bars, from left to right in the legal order', async () => {
  await fc.assert(
    fc.property(anyTrueHistory, (history) => {
      const explained = explainHistory(history)
      const { bars } = chartOf(explained, [], 'all')
      expect(bars.filter(({ end, point }) => end < Infinity && point === null)).toEqual([])
      for (const order of explained.orders) {
        let before = -1
        for (const { start, end, point } of order.flatMap(
          (i) => bars.find(({ index }) => index === i) ?? [],
        )) {
          expect(point).toBeGreaterThan(Math.max(before, start))
          expect(point).toBeLessThan(end)
          before = point ?? NaN
        }
      }
    }),
    { seed: 1 },
  )
})

it('reads a bounded part of a long branch, with the values that it begins with', async () => {
  const debug = await play(
    Array.from({ length: 20 }, (_, i) => `put A.n${i} x=${i} @S1\nsettle`).join('\n'),
  )
  const branch = shownBranch(debug.state())
  const late = await readRecentHistory(debug, branch, branch.length, null, 3)
  const early = await readRecentHistory(debug, branch, 1, late, 3)
  const [last, first] = [late, early].map(({ history }) => explainHistory(historyOf(history)))
  expect([last?.verdict, first?.verdict]).toEqual(['linearizable', 'linearizable'])
  expect(last?.operations.length).toBeLessThan(8)
  expect(last?.operations.at(-1)?.operation).toMatchObject({ value: '19' })
  expect(first?.operations[0]?.operation).toMatchObject({ value: '0' })
})

it('draws files in the colours of the light theme', () => {
  const tokens = readFileSync('src/ui/parts/tokens.css', 'utf8').replaceAll('light-dark(', '')
  for (const [name, colour] of Object.entries(fileColours))
    expect(tokens).toContain(`--${name}: ${colour}`)
})

it.each([
  ['0 :invoke :write 1', 'put 1'],
  [
    '{"client":0,"operation":{"type":"put","key":"register","value":1},"invokedAt":0,"response":null}',
    'register=1',
  ],
])('labels %s as %s', (text, label) => {
  expect(historySvg(explainHistory(readHistory(text)))).toContain(`0: ${label}, no answer<`)
})
