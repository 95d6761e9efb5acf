import { readFileSync } from 'node:fs'

import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { s1 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import { shownBranch } from '../../../playground/store/debug-store'
import { withName } from '../../../runtime/adapters/branches-indexeddb'
import { keptBranchesStore } from '../../../playground/store/kept-branches-store'
import { panelOf } from '../../../playground/store/navigate'
import { goLive } from '../../actions/playback/live'
import { controls, openApp, sees, type OpenedApp } from '../../app/testing/open-app'
import { becomes, seesTexts } from '../../app/testing/read-page'
import { BranchesSection } from './BranchesSection'
import { StopBand } from './StopBand'

/** S1 campaigns in `main`. `fork 1` leaves it before that, and is live. */
async function fork({ cluster }: OpenedApp): Promise<void> {
  await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  await cluster.goTo(6)
  await cluster.fork()
}

function placeOf({ debugStore }: OpenedApp): readonly unknown[] {
  const state = debugStore.getState()
  return [shownBranch(state).name, state.moment?.event ?? 'present']
}

describe('the band of a rule’s run', () => {
  it('tells the outcome of the shown side, and leads to the other and to both', async () => {
    const app = await openApp('#/run?rule=ONEvotePerTerm.')
    const band = '[aria-label="What this rule protects"] :is(p, [aria-pressed=true])'
    const rule = '“A server votes for at most one candidate a term” '
    const without = [
      `Without the rule ${rule}: S2 voted for S1 and then for S3. Each has a majority, so term 1 has two leaders.`,
      'Without the rule',
    ]
    const leaders = () =>
      Object.values(app.cluster.state().moment?.world.servers ?? {})
        .filter(({ server }) => server?.raft.role.type === 'leader')
        .map(({ id }) => id)
    await seesTexts(band, without)
    expect([placeOf(app)[0], leaders()]).toEqual(['rule off', ['S1', 'S3']])
    expect(panelOf(app.viewStore.getState().route)).toBe('branches')
    const off = app.cluster.state().shown

    await app.press('Compare')
    await seesTexts(band, [without[0], 'Compare'])
    await app.press('With the rule')
    await seesTexts(band, [
      `With the rule ${rule}: S2 refuses S3, because it has voted for S1. Only S1 leads.`,
      'With the rule',
    ])
    await becomes(() => [placeOf(app)[0], leaders()], ['rule on', ['S1']])
    expect(app.viewStore.getState()).toMatchObject({
      stage: 'ring',
      compared: { a: off, b: app.cluster.state().shown },
    })

    // The band follows the debugger, and its button leads back to the damage.
    await app.cluster.goTo(1, off)
    await seesTexts(band, without)
    await app.cluster.move('start')
    await app.press('Without the rule')
    await becomes(leaders, ['S1', 'S3'])
  })
})

describe('the band of a breakpoint', () => {
  it('goes when the user leaves the hit for the present', async () => {
    const app = await openApp('#/debug', { header: plainHeader, only: createElement(StopBand) })
    await app.cluster.runUntil({ type: 'role', server: null, role: 'leader' })
    await app.cluster.runBackUntil({ type: 'role', server: null, role: 'candidate' })
    await seesTexts('p', [expect.stringMatching(/^Paused at event \d+: S\d becomes candidate/u)])
    await goLive(app)
    await seesTexts('p', [])
  })
})

describe('the panel of branches', () => {
  const open = () =>
    openApp('#/debug/branches', { header: plainHeader, only: createElement(BranchesSection) })

  it('tells the user’s run from the one that was left, and offers the present from the past', async () => {
    const app = await open()
    await seesTexts('h3, li b, li em, li div > button', [
      'Branches 1 branch',
      'main',
      'your run',
      'on screen',
      'Rename',
    ])
    await fork(app)
    await app.cluster.goTo(3)
    await seesTexts('h3, li b, li em, li div > button, p', [
      'Branches 2 branches',
      'fork 1',
      'your run',
      'on screen',
      'Show live',
      'Compare with main',
      'Rename',
      'main',
      expect.stringMatching(/^“Your run” is the branch in which you last acted/u),
    ])
    await app.press('Show live')
    await becomes(() => placeOf(app), ['fork 1', 'present'])
    await becomes(() => controls('Show live'), [])
  })

  it('lists stored branches that are not open, and says if one is gone', async () => {
    const app = await open()
    const { shown: id } = app.debugStore.getState()
    const branches = [
      withName({ id, name: 'main', length: 6, at: 0 }, null),
      withName({ id: 'old', name: 'fork 1', length: 1200, at: 0 }, null),
    ]
    keptBranchesStore.setState({ branches })
    await sees('The browser keeps all that you have named, and the last 20 others.')
    await app.press(/^fork 1 \d+ (Jan 1970|Dec 1969) Stored at an earlier visit\.$/u)
    await app.press('Show end')
    await becomes(
      () => app.clusterStore.getState().notices.map(({ text }) => text),
      ['fork 1 is no longer stored.'],
    )
  })

  it('stays open after a stored branch was opened', async () => {
    const app = await open()
    const text = readFileSync('src/playground/testing/format-1.raftrun.json', 'utf8')
    const branches = [withName({ id: 'old', name: 'old', length: 9, at: 0 }, null)]
    keptBranchesStore.setState({ branches, read: () => Promise.resolve(text) })
    await app.press(/^old /u)
    await app.press('Show end')
    await becomes(() => placeOf(app)[0], 'old')
    expect(panelOf(app.viewStore.getState().route)).toBe('branches')
    expect(app.cluster.state().branches).toHaveLength(2)
  })

  it('reports what a replay had to skip', async () => {
    const app = await open()
    app.debugStore.setState({
      report: {
        branch: app.cluster.state().shown,
        without: 'S1 crashes.',
        instead: null,
        replayed: 4,
        skipped: ['Restart S1.', 'Cut.', 'Stopped.'],
      },
    })
    await sees(
      'Replay 4 done, 3 skipped The event to leave out: S1 crashes. First skipped: Restart S1. Last: Stopped. Timers fire only where they did in the first run.',
    )
    const { report } = app.debugStore.getState()
    app.debugStore.setState({ report: report && { ...report, branch: 'another' } })
    await becomes(() => document.body.textContent.includes('The event to leave out'), false)
  })
})
