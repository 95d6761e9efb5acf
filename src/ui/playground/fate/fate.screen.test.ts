import { createElement } from 'react'
import { describe, expect, it, onTestFinished, vi } from 'vitest'

import { logIndex, term } from '../../../core/raft/index'
import { s1 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import { shownBranch } from '../../../playground/store/debug-store'
import * as threads from '../../../runtime/cluster/live/fate-threads'
import * as futures from '../../../runtime/sim/fate/futures'
import { openApp, sees } from '../../app/testing/open-app'
import { all, becomes, seesTexts } from '../../app/testing/read-page'
import { ExtraLanes } from '../../controls/time/ExtraLanes'
import { showFate } from './FateLane'
import { SlideFate } from './SlideFate'

/** S1 and S3 have different entries at index 2. S1 wins the election, and so commits its own. */
const scenario = `cluster S1 S2 S3
opt noop=true
node S1 term=3 log=1,2 commit=1
node S2 term=3 log=1 commit=1
node S3 term=3 log=1,3 commit=1
ready
timeout S1
settle`

/** Five real futures for each moment, because a hundred take seconds. */
function runFewFutures(): void {
  const worker = {
    ...futures,
    sampleFutures: (...[world, entry]: Parameters<typeof futures.sampleFutures>) =>
      futures.sampleFutures(world, entry, 5),
  }
  const opened = { run: async (job: (remote: unknown) => unknown) => job(worker), close() {} }
  const spy = vi.spyOn(threads, 'openFateThreads').mockReturnValue(opened as never)
  onTestFinished(() => spy.mockRestore())
}

const answer = 'section > div > p'
const percent = (length: string) => `${Number.parseFloat(length).toFixed(1)}%`
const bars = () =>
  all('[data-shown]').map(
    ({ title, style }) => `${title} at ${percent(style.left)}, ${percent(style.width)} wide`,
  )

describe('the fate of an entry', () => {
  it('has a bar for each moment, and leads into a future that loses the entry and back', async () => {
    runFewFutures()
    const view = { from: 0, to: 20, folds: [] }
    const only = createElement(ExtraLanes, { view, width: 1000 })
    const app = await openApp('#/sandbox', { header: plainHeader, scenario, only })
    const place = () => {
      const state = app.debugStore.getState()
      return [shownBranch(state).name, state.moment?.event]
    }
    await showFate(app.cluster, { index: logIndex(2), term: term(2) }, 0)
    await becomes(() => bars().length > 0, true)
    await seesTexts(answer, [
      'Entry 2 of term 2 survives in 5 of 5 futures',
      '65 futures ran. The share depends on the faults drawn: a sample, not a proof.',
    ])
    expect([bars().length, ...bars().slice(0, 2), bars().at(-1)]).toEqual([
      11,
      'Event 0: survives in 3 of 5 futures at 0.0%, 7.5% wide',
      'Event 2: survives in 3 of 5 futures at 7.5%, 10.0% wide',
      'Event 20: survives in 5 of 5 futures at 97.5%, 2.5% wide',
    ])
    all('[data-shown]')[0]?.click()
    await becomes(place, ['run 1', 0])
    await seesTexts('[data-shown=true]', ['60%'])
    expect(
      all('[data-shown=true] i').map(
        ({ dataset, style }) => `${dataset['outcome']} ${style.height}`,
      ),
    ).toEqual(['lost 40%', 'undecided 0%', 'survived 60%'])
    await app.press('Show a loss')
    await becomes(() => place()[0], 'entry 2 lost')
    await sees('survives in 0 of 5 futures')
    await app.press('Leave this future')
    await becomes(place, ['run 1', 0])
    await app.press('Close the fate of the entry')
    await seesTexts('section', [])
  })

  it('ends at the shown moment on a slide', async () => {
    runFewFutures()
    const only = createElement(SlideFate, { server: s1, index: logIndex(2) })
    const app = await openApp('#/sandbox', { header: plainHeader, scenario, only })
    await app.cluster.goTo(2)
    await becomes(() => bars().length, 2)
    await seesTexts(answer, [
      'Entry 2 of term 2 survives in 3 of 5 futures',
      '10 futures ran. The share depends on the faults drawn: a sample, not a proof.',
    ])
    expect(bars()).toEqual([
      'Event 0: survives in 3 of 5 futures at 0.0%, 93.0% wide',
      'Event 2: survives in 3 of 5 futures at 93.0%, 7.0% wide',
    ])
  })
})
