import { createElement, type ComponentType } from 'react'
import { describe, expect, it, vi } from 'vitest'

import { s1 } from '../../../core/server/testing/servers'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { plainHeader } from '../../../core/world/testing/header'
import type { ChaosProgress, ChaosResult } from '../../../playground/chaos/report'
import { chaosStoreOf } from '../../../playground/store/chaos-store'
import { setPresenting } from '../../../playground/store/navigate'
import { shownBranch } from '../../../playground/store/debug-store'
import { spokenStore } from '../../../playground/store/spoken-store'
import { openApp, sees } from '../../app/testing/open-app'
import { all, attributesOf, becomes, seesTexts, textsOf } from '../../app/testing/read-page'
import { Screen } from '../screen/Screen'
import { ChaosPanel } from './ChaosPanel'
import { openChaosLink } from './start-chaos'

const measured = {
  seed: 7,
  link: 'http://localhost/#chaos?seed=7&faults=1&servers=3',
  sent: 1250,
  acknowledged: 1200,
  faults: [
    { fromMs: 100, toMs: 200, kind: 'crash', text: 'S1 crashes', latencyMs: 310 },
    {
      fromMs: 300,
      toMs: 400,
      kind: 'cut',
      text: 'S2 is cut off from all the other servers of its cluster',
      latencyMs: 1500,
    },
  ],
  samples: [
    { fromMs: 0, toMs: 200, commitsPerSecond: 40, latencyMs: 10 },
    { fromMs: 200, toMs: 300, commitsPerSecond: 0, latencyMs: null },
    { fromMs: 300, toMs: 400, commitsPerSecond: 20, latencyMs: 20 },
  ],
}

/** Half a second of a cluster. The report about it is made up, because real chaos takes many seconds. */
async function open(Part: ComponentType = ChaosPanel) {
  const only = createElement(Part)
  const app = await openApp('#/sandbox', { header: plainHeader, only })
  await app.cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  for (let i = 0; i < 48; i++) await app.cluster.request({ type: 'step' })
  const branch = app.debugStore.getState().shown
  const report = (more: Partial<ChaosProgress> | Partial<ChaosResult>) =>
    chaosStoreOf(app.cluster).setState({ report: { ...measured, branch, ...more } as ChaosResult })
  return { ...app, report }
}

const lines = '[data-verdict] > p, [data-verdict] summary, [data-verdict] details button'
const passed = { verdict: 'pass', reason: 'No write was lost.', event: null } as const

describe('chaos', () => {
  it('shows its progress and its verdict in Present, for its own branch', async () => {
    const { report, viewStore } = await open(Screen)
    const summary = '[data-testid=chaos-summary]'
    setPresenting(viewStore, true)
    report({ phase: 'calm', plannedFaults: 6, faults: [] })
    await seesTexts(summary, ['Chaos: 0 of 6 faults'])
    report(passed)
    await seesTexts(summary, ['Chaos: Passed. No write was lost.'])
    report({ ...passed, branch: 'another' })
    await seesTexts(summary, [])
  })

  it('says what it is doing and why it waits, and is stopped by its button', async () => {
    const { report, cluster, clusterStore, press } = await open()
    const stop = vi.fn<() => void>()
    await seesTexts('section button', ['Run chaos'])
    report({ phase: 'calm', plannedFaults: 6, stop })
    await seesTexts('section p', [
      'Recovering 2 of 6',
      'Waits while time is paused.',
      'Your own cluster is kept as it was.',
    ])
    await cluster.goTo(30)
    await sees('Waits until you are back in the live run.')
    await cluster.backToPresent()
    clusterStore.setState({ world: sampleWorld() })
    report({ phase: 'fault', plannedFaults: 6, stop })
    await sees('of its cluster 2 of 6 1,200 commands done.')
    await press('Stop chaos')
    expect(stop).toHaveBeenCalledOnce()
  })

  it('gives its verdict, leads to the middle of a fault, and copies its link', async () => {
    const { report, press, clusterStore } = await open()
    report(passed)
    await seesTexts(lines, [
      'Passed seed 7',
      'No write was lost.',
      '2 faults, 1,200 of 1,250 commands done',
      'S1 crashes 310 ms',
      'S2 is cut off from all the other servers of its cluster 1,500 ms',
      'The link runs these faults again, with new timing. The file has this exact run.',
    ])
    await press(/^S1 crashes/u)
    // The last event before 150 ms.
    await becomes(() => clusterStore.getState().world?.at, 146_472)
    await press('Copy link')
    await sees('Link copied')
    expect(await navigator.clipboard.readText()).toBe(measured.link)
    report({ ...passed, verdict: 'fail', reason: 'A write was lost.' })
    await becomes(() => spokenStore.getState().text, 'Chaos: Failed. A write was lost.')
    report({ ...passed, branch: 'another' })
    await seesTexts('section button, [data-verdict], figure', ['Run chaos'])
  })

  it('leads from a failed verdict to its moment', async () => {
    const { report, press, cluster } = await open()
    report({ verdict: 'fail', reason: 'A write was lost.', event: 12 })
    await press('Show the failure')
    await becomes(() => cluster.state().moment?.event, 12)
  })

  it('draws commits, latency and faults on one axis of time', async () => {
    const { report, cluster } = await open()
    report(passed)
    await seesTexts('figcaption', ['up to 40 commits/s latency up to 20 ms'])
    expect(textsOf('figure text')).toEqual(['S1 crashes', 'cut'])
    expect(attributesOf('figure g', 'transform')).toEqual(['translate(225 0)', 'translate(675 0)'])
    expect(attributesOf('figure rect', 'width')).toEqual(['225', '225'])
    expect(attributesOf('figure path', 'd')).toEqual([
      'M0 52V17H449V52zM450 52V51H674V52zM675 52V34H899V52z',
    ])
    expect(attributesOf('figure polyline', 'points')).toEqual(['225,34  787.5,17'])
    expect(all('figure line')).toEqual([])
    await cluster.goTo(3)
    await seesTexts('figcaption', ['40 commits/s latency 10 ms'])
    expect(attributesOf('figure line', 'x1')).toEqual([
      `${(900 * ((cluster.state().moment?.world.at ?? 0) / 1000)) / 400}`,
    ])
  })

  it('starts by its button and by a link, and says that a simulated cluster can’t run it', async () => {
    const app = await openApp('#/sandbox', {
      only: createElement(ChaosPanel),
    })
    await app.press('Run chaos')
    await seesTexts('section p', [
      expect.stringMatching(/^Not known seed \d+$/u),
      'This cluster moves by hand only: it knows no play.',
      'The link runs these faults again, with new timing. The file has this exact run.',
    ])
    expect(location.hash).toBe('#/debug/chaos')
    await openChaosLink('#chaos?seed=7&faults=1&servers=3', app)
    expect(chaosStoreOf(app.cluster).getState().report).toMatchObject({
      seed: 7,
      branch: shownBranch(app.debugStore.getState()).id,
    })
  })
})
