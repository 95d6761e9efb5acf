import { fireEvent } from '@testing-library/dom'
import { createElement } from 'react'
import { expect, it } from 'vitest'

import { openApp } from '../../app/testing/open-app'
import { all, attributesOf, one, seesTexts, textsOf } from '../../app/testing/read-page'
import { inScene } from '../testing/pictures'
import { ElectionTiming } from './ElectionTiming'
import { TimingChart } from './TimingChart'

it('the sliders start at the cluster’s timeouts, and the key compares them with the usual ones', async () => {
  const scenario = 'cluster S1 S2 S3\nopt electionTimeoutMin=150 electionTimeoutMax=300'
  await openApp('#/sandbox', { scenario, only: inScene(createElement(ElectionTiming)) })
  const usual = 'Timeout 150–300 ms, delay 15 ms'
  await seesTexts('[data-curve]', [usual])
  expect(attributesOf('input', 'aria-valuetext')).toEqual(['150 ms', '150 ms', '15 ms'])
  for (const [slider, value] of all('input').map((input, i) => [input, [6, 5, 5][i]] as const))
    fireEvent.change(slider, { target: { value } })
  await seesTexts('[data-curve]', ['Timeout 200–250 ms, delay 25 ms', usual])
  await seesTexts('[role=status] b', [
    expect.stringMatching(/^Half of the runs have a leader after \d+ ms\.$/u),
  ])
})

it('the curve rises by each run’s share at its time, and stays below 100% if a run has no leader', async () => {
  const elections = [1000, null, 100, 300].map((ms) => ({ ms, terms: 1 }))
  await openApp('#/sandbox', { only: createElement(TimingChart, { elections, usual: [] }) })
  await one('svg')
  const [x30, x100, x300, x1000, , xEnd] = attributesOf('text', 'x')
  expect(textsOf('text').join(', ')).toMatchInlineSnapshot(
    `"30 ms, 100 ms, 300 ms, 1 s, 3 s, 10 s, 0%, 50%, 100%"`,
  )
  // 0% is at y = 580, and 100% at y = 8.
  expect(attributesOf('path', 'd').slice(1)).toEqual([
    '',
    `M${x30} 580H${x100}V437.0H${x300}V294.0H${x1000}V151.0H${xEnd}`,
  ])
  expect([x30, xEnd]).toEqual(['42', '882'])
})
