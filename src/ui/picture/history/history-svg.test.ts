import { expect, it } from 'vitest'

import { plainHeader } from '../../../core/world/testing/header'
import { readHistory } from '../../../linearizability/history-formats/read-history'
import { explainHistory, type ExplainedHistory } from '../../../linearizability/explain-history'
import type { Recorded } from '../../../core/world/replay'
import { fileColours } from '../../parts/files/svg-file'
import { diverged, historySvg, runHistorySvg } from './history-svg'

function svgOf(length: number, contradiction: readonly number[]): string {
  const operations = Array.from({ length }, (_, i) => ({
    client: 'A',
    operation: { type: 'get', key: 'x' } as const,
    invokedAt: 2 * i,
    response: { at: 2 * i + 1, seen: { type: 'kind', kind: 'ok' } } as const,
  }))
  const verdict = contradiction.length > 0 ? 'illegal' : 'unknown'
  const history: ExplainedHistory = {
    operations,
    verdict,
    sentence: 'Verdict',
    orders: [],
    contradiction,
  }
  return historySvg(history)
}

it.each([
  [60, [], '60 operations', 60, 'text'],
  [61, [], 'A part of 61 operations', 60, 'text'],
  [60, [58, 59], 'A part of 60 operations', 14, 'bad'],
  [60, [0, 59], 'A part of 60 operations', 2, 'bad'],
])(
  'a file of %i operations with the contradiction %j says "%s"',
  (length, wrong, caption, bars, colour) => {
    const svg = svgOf(length, wrong)
    expect(svg).toContain(`>${caption}. `)
    expect(svg).toContain(
      `fill="${fileColours[colour]}">${wrong.length > 0 ? 'Not linearizable: ' : ''}Verdict<`,
    )
    expect(svg.match(/data-operation/g)).toHaveLength(bars)
  },
)

it('gives no verdict on a run whose replay diverged', () => {
  const run: Recorded = { header: plainHeader, records: [], stood: [] }
  expect(runHistorySvg(run, false)).toContain(diverged.sentence)
  expect(runHistorySvg(run)).not.toContain(diverged.sentence)
})

const call = (request: string, result = 'ok') => `0 :invoke :${request}\n0 :${result} :${request}\n`
const filler = call('write 1').repeat(80)

it.each([
  ['put 5, failed', call('write 5', 'fail') + filler + call('read 5')],
  ['put 5', call('read 5') + filler + call('write 5')],
])('draws the distant origin "%s" with the wrong answer and its fault', (label, rows) => {
  const text = `:nemesis :info :start nil\n${rows}:nemesis :info :stop nil`
  const svg = historySvg(explainHistory(readHistory(text)))
  for (const each of [label, 'read → 5', 'nemesis: start until stop'])
    expect(svg).toContain(`>${each}</text>`)
})
