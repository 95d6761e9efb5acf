import { expect, it, onTestFinished, vi } from 'vitest'

import { logIndex, serverId } from '../../../core/raft/index'
import { plainHeader } from '../../../core/world/testing/header'
import { nearestTo } from '../../../playground/debug/branches/branch-list'
import * as chain from '../../../playground/debug/why/chain'
import { shownBranch } from '../../../playground/store/debug-store'
import { lookAtEvent, select } from '../../../playground/store/selection-store'
import { defaultView } from '../../../runtime/recording/shared-run'
import { ruleScenarios } from '../../../runtime/scenario/rules/rule-scenarios'
import { openApp, sees } from '../../app/testing/open-app'
import { all, becomes, one, shownTexts, textsOf } from '../../app/testing/read-page'

const links = '[aria-label=Causes] > li'
const elected = 'cluster S1 S2 S3 S4 S5\nready\ntimeout S1\nsettle\n'

it('one click on the verdict leads to the mistake, and a replay with its rule is safe', async () => {
  const { user, cluster } = await openApp('#/sandbox', {
    scenario: ruleScenarios('commitOnlyOwnTerm').off,
  })
  await user.click(await one('[data-testid=verdict-invariants] button'))
  const mistake = await one(`${links}[data-mistake=true]`)
  expect(mistake.textContent).toMatchInlineSnapshot(
    `"The mistake: S1 commits x=2 of the earlier term 2 by counting copies; it should have waited until a majority has an entry of its own term 4.Event 35. This rule is off: “A leader counts replicas only for entries of its own term” (§5.4.2, Figure 8).Replay with the rule onThe replay changes nothing before event 35."`,
  )
  expect(all(links)).toHaveLength(4)
  expect(document.activeElement?.textContent).toBe('Leader Completeness is broken.')
  expect(textsOf(links)[0]).toContain('leads without the committed x=2')
  const panel = await one('[aria-label=Inspector]')
  expect(panel.textContent.match(/(wins|leads) term 5|Why:/gu)).toEqual(['wins term 5'])

  const [goThere, replay] = mistake.querySelectorAll('button')
  await user.click(goThere ?? expect.unreachable())
  await becomes(() => mistake.getAttribute('aria-current'), 'step')
  await sees('Shown now')
  await user.click(replay ?? expect.unreachable())
  await sees('In this replay: ')
  const texts = textsOf('p')
  expect(texts[texts.indexOf('In this replay:') + 1]).toMatchInlineSnapshot(
    `"S1 knows that S3 has all entries up to index 2 (§5.3). S1 may not commit index 2 yet: a majority stores it, but it is of term 2, not 4 (§5.4.2)."`,
  )
  expect(shownBranch(cluster.state()).parent?.event).toBeGreaterThan(0)
  expect(shownBranch(cluster.state()).violations).toEqual([])
})

it('the causes of one broken rule lead on to the next broken rule', async () => {
  const scenario = ruleScenarios('oneVotePerTerm').off
  const { user, press } = await openApp('#/sandbox', { scenario })
  await user.click(await one('[data-testid=verdict-invariants] button'))
  await sees('“Terms and Votes” is broken.')
  await press('Broken later: Election Safety')
  await sees('Election Safety: ')
  await becomes(() => textsOf('[data-testid=verdict-invariants]'), ['2 safety rules broken'])
})

it('the causes name all rules that one event breaks', async () => {
  const scenario = ruleScenarios('snapshotCarriesSessions').off
  const { user, press } = await openApp('#/sandbox', { scenario })
  // A wrong answer comes first.
  await user.click(await one('[data-testid=verdict-invariants] button'))
  await press('Broken later: State Machine Safety')
  await sees('State Machine Safety: ')
  expect(textsOf('[aria-label=Inspector] p')).toContainEqual(
    expect.stringMatching(/^State Machine Safety: .*Exactly Once: /u),
  )
})

it('the story and the timeline mark the mistake by themselves', async () => {
  const { user } = await openApp('#/sandbox', { scenario: ruleScenarios('commitOnlyOwnTerm').off })
  const row = await one('[aria-label=Story] > li[data-mistake=true] button')
  expect(row.textContent).toMatchInlineSnapshot(`"The mistake: S1 commits x=2"`)
  await user.click(row)
  expect(await shownTexts('[data-testid=sentence]', 1, 'counting copies')).toMatchInlineSnapshot(`
    [
      "The mistake: S1 commits x=2 of the earlier term 2 by counting copies; it should have waited until a majority has an entry of its own term 4. This rule is off: “A leader counts replicas only for entries of its own term” (§5.4.2, Figure 8).",
    ]
  `)
})

it('a replay is compared with the branch that it repeats, not with the one that it leaves', async () => {
  const { cluster } = await openApp('#/sandbox', { scenario: `${elected}crash S5\ncrash S4` })
  const { id, length } = shownBranch(cluster.state())
  const events = await cluster.events(1, length, id)
  const crash = events.find(({ record }) => record.type === 'crash')?.event ?? 0
  await cluster.goTo(crash)
  await cluster.request({ type: 'crash', server: serverId('S3'), fault: null })
  const original = cluster.state().shown
  await cluster.replayWithout(crash)
  const { branches, shown } = cluster.state()
  expect(shownBranch(cluster.state()).parent?.branch).toBe(id)
  expect(nearestTo(branches, shown)).toBe(original)
})

it('the story of a test’s run has the test’s lines between its steps', async () => {
  const { cluster } = await openApp('#/sandbox', {
    scenario: `${elected}crash S5`,
    header: plainHeader,
  })
  const { length } = shownBranch(cluster.state())
  const recording = await cluster.recording(length)
  const testSteps = [
    { event: length - 1, text: 'a.spec.ts:3  crash <b>S5</b>' },
    { event: length, text: 'a.spec.ts:4  expect toConverge' },
  ]
  const view = { ...defaultView, name: null, beside: null, moment: length, hash: NaN }
  await cluster.open({ ...recording, ...view, testSteps })
  await becomes(
    () => textsOf('[aria-label=Story] > li'),
    [
      'S1 wins term 1 with 3 of 5 votes Votes',
      'a.spec.ts:3 crash <b>S5</b>',
      'S5 crashes Why',
      'a.spec.ts:4 expect toConverge',
    ],
  )
  const opened = cluster.state().shown
  const linesInForkAt = async (event: number) => {
    await cluster.goTo(event, opened)
    await cluster.fork()
    return shownBranch(cluster.state()).testSteps
  }
  expect(await linesInForkAt(length - 1)).toEqual([])
  expect(await linesInForkAt(length)).toEqual(testSteps.slice(0, 1))
})

it('a leader’s causes stay while they are visited, although it does not lead yet', async () => {
  const { user, viewStore } = await openApp('#/sandbox', { scenario: elected })
  viewStore.setState({ selection: { type: 'server', server: serverId('S1') } })
  await user.click(await one(`${links}:last-child button`))
  await sees('candidate', await one('[aria-label=Inspector]'))
  await becomes(() => all(`${links}:last-child[aria-current]`).length, 1)
})

it('Run back until finds a broken safety rule', async () => {
  const scenario = `${ruleScenarios('commitOnlyOwnTerm').off}\ncrash S2`
  const { cluster } = await openApp('#/sandbox', { scenario })
  await cluster.runBackUntil({ type: 'violation' })
  expect(cluster.state().stop?.sentence).toMatchInlineSnapshot(`"Leader Completeness is violated"`)
  await becomes(() => textsOf('[data-testid=sentence]')[0]?.includes('is broken'), true)
  expect(all('[aria-label="Paused at breakpoint"]')).toEqual([])
})

it('an entry that is not committed says for each follower why', async () => {
  const scenario = `${elected}crash S5
put A x=1 @S1
drop AE S1>S4
deliver AE S1>S2,S3
drop AER S3>S1
`
  const { viewStore } = await openApp('#/sandbox', { scenario })
  viewStore.setState({ selection: { type: 'entry', server: serverId('S1'), index: logIndex(1) } })
  await becomes(
    () => textsOf('[aria-label=Panels] table td'),
    [
      'stored',
      'stored; S1 does not know that yet',
      'stored; its reply was lost',
      'missing: its log ends at 0; a copy was sent, and lost',
      'missing: its log ends at 0; it is down',
    ],
  )
})

it('an entry names the cut link at which its copy was lost', async () => {
  const scenario = `${elected}part S1|S2,S3,S4,S5\nput A x=1 @S1\nsettle`
  const { viewStore } = await openApp('#/sandbox', { scenario })
  viewStore.setState({ selection: { type: 'entry', server: serverId('S1'), index: logIndex(1) } })
  await sees('S2 missing: its log ends at 0; a copy was lost at a cut link')
})

it('Run back until goes to the latest earlier hit, and says if there is none', async () => {
  const scenario = `${elected}crash S1\ntimeout S2\nsettle\nhb S2\nsettle`
  const { cluster } = await openApp('#/sandbox', { scenario })
  const breakpoint = { type: 'predicate', text: 'leaders == 1' } as const
  const leaderAtStop = async () => {
    await cluster.runBackUntil(breakpoint)
    const servers = Object.values(cluster.state().moment?.world.servers ?? {})
    return servers.find(({ server }) => server?.raft.role.type === 'leader')?.id
  }
  expect([await leaderAtStop(), await leaderAtStop()]).toEqual(['S2', 'S1'])
  await expect(cluster.runBackUntil(breakpoint)).rejects.toThrow('No earlier event')
})

it('each card of one client has the causes of its own command', async () => {
  const apart = 'part S1,S2|S3,S4,S5\nput c.a x=2 @S1\nsettle\ntimeout S3\nsettle'
  const scenario = `${elected}${apart}\nput c.b x=3 @S3\nsettle\nhb S3\nsettle`
  const { user } = await openApp('#/sandbox', { scenario })
  await user.click(await one('[data-client][aria-label*="x=2"]'))
  await becomes(() => /cut|partition/iu.test(textsOf(links).at(-1) ?? ''), true)
  await user.click(await one('[data-client][aria-label*="x=3"]'))
  await becomes(() => textsOf(links)[0]?.includes('S3 commits'), true)
})

it('Why on the mistake’s step offers the replay with its rule', async () => {
  const { user } = await openApp('#/sandbox', { scenario: ruleScenarios('commitOnlyOwnTerm').off })
  const step = '[aria-label=Story] > li[data-mistake=true]'
  await user.click(await one(`${step} button`))
  await sees('Why', await one(step))
  await user.click(await one(`${step} button:nth-of-type(2)`))
  await sees('Replay with the rule on')
})

it('an entry names a cut link before any copy has reached it', async () => {
  const scenario = `${elected}part S1|S2,S3,S4,S5\nput A x=1 @S1`
  const { viewStore } = await openApp('#/sandbox', { scenario })
  viewStore.setState({ selection: { type: 'entry', server: serverId('S1'), index: logIndex(1) } })
  await sees('S2 missing: its log ends at 0; the link from S1 is cut')
})

it('the arrow keys step after a click on an entry', async () => {
  const scenario = `${elected}put A x=1 @S1\nsettle\nput B x=2 @S1\nsettle`
  const { user, cluster } = await openApp('#/sandbox', { scenario })
  await user.click(await one('#log-S1-1'))
  await user.keyboard('{ArrowLeft}')
  await becomes(() => cluster.state().moment !== null, true)
})

it('each of two entries that one event commits has its own causes', async () => {
  const scenario = `${elected}put A x=1 @S1\nput B y=2 @S1\ndrop *\nhb S1\nsettle`
  const { viewStore } = await openApp('#/sandbox', { scenario })
  for (const [i, command] of ['x=1', 'y=2'].entries()) {
    viewStore.setState({
      selection: { type: 'entry', server: serverId('S1'), index: logIndex(i + 1) },
    })
    await becomes(
      () => textsOf(links).at(-1),
      expect.stringContaining(`S1 appends ${command} to its own log`),
    )
  }
})

it('an event that a link tells still leads to the entry that it is about', async () => {
  const scenario = `${elected}put A x=1 @S1\nsettle`
  const { cluster, viewStore, press } = await openApp('#/sandbox', { scenario })
  const commit = (await cluster.events(1, 1000)).find(({ applied }) =>
    applied.decisions.some(({ type }) => type === 'committed'),
  )
  lookAtEvent(viewStore, commit?.event ?? 0)
  await one(links)
  expect((await one('[aria-label=Inspector]')).textContent.match(/S1 commits/gu)).toHaveLength(1)
  await press('Show S1’s entry 1')
  expect(viewStore.getState().selection).toEqual({ type: 'entry', server: 'S1', index: 1 })
})

/** Lets no search for a chain end. Returns a function that tells, for each search, whether it has been stopped. */
function holdSearches(): () => readonly boolean[] {
  const search = vi.spyOn(chain, 'chainOf').mockReturnValue(new Promise(() => {}))
  onTestFinished(() => search.mockRestore())
  return () =>
    search.mock.calls.map((call) => {
      try {
        call[4]?.onSlice?.()
        return false
      } catch {
        return true
      }
    })
}

it('an event has no sentences while its chain is searched, and another choice stops the search', async () => {
  const stopped = holdSearches()
  const { cluster, viewStore } = await openApp('#/sandbox', { scenario: elected })
  const win = (await cluster.events(1, 1000)).find(({ applied }) =>
    applied.decisions.some(({ type }) => type === 'becameLeader'),
  )
  lookAtEvent(viewStore, win?.event ?? 0)
  await sees('Looking for the causes…')
  expect(all('[aria-label=Inspector] ul')).toEqual([])
  await becomes(stopped, [false])
  lookAtEvent(viewStore, 1)
  await becomes(stopped, [true, false])
  select(viewStore, null)
  await becomes(stopped, [true, true])
})

it('a closed panel stops the search for a mistake, unless the story waits for it too', async () => {
  const stopped = holdSearches()
  const scenario = ruleScenarios('oneVotePerTerm').off
  const { user, viewStore, press } = await openApp('#/sandbox', { scenario })
  await becomes(stopped, [false])
  await user.click(await one('[data-testid=verdict-invariants] button'))
  await press('Broken later: Election Safety')
  await becomes(stopped, [false, false])
  select(viewStore, null)
  await becomes(stopped, [false, true])
})
