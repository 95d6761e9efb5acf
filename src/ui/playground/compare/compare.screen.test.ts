import { createElement, Fragment, type ComponentType } from 'react'
import { describe, expect, it } from 'vitest'
import { serverId } from '../../../core/raft/index'
import { plainHeader } from '../../../core/world/testing/header'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import figure8 from '../../../runtime/scenario/testing/stories/figure-8.raft?raw'
import { BranchesSection } from '../debugger/BranchesSection'
import { CompareView } from './CompareView'
import { openApp, waitFor, type OpenedApp } from '../../app/testing/open-app'
import { all, rowsOf, seesTexts, textsOf } from '../../app/testing/read-page'

let stores: OpenedApp

/** Figure 8 in the simulator: up to (d), and up to (e) from the same mark. */
const bothEnds = figure8.slice(0, figure8.indexOf('# the same'))
/** The same two branches with few events, which is enough for their tree. */
const shortFork = 'cluster S1 S2 S3\ntimeout S1\nmark asked\nsettle\nfork asked\ncrash S1'

async function open(scenario: string, ...drawn: readonly ComponentType[]): Promise<void> {
  const parts = drawn.map((part) => createElement(part))
  stores = await openApp('#/debug', {
    header: { ...scenarioHeader, run: 'first', servers: [serverId('S1')] },
    scenario,
    only: createElement(Fragment, null, ...parts),
  })
}

const view = '[aria-label="Compare"]'
const list = 'ul[aria-label="Branches"]'

async function one(selector: string, words = ''): Promise<HTMLElement> {
  const find = () => {
    const [found] = all(selector).filter(({ textContent }) => textContent.includes(words))
    if (found === undefined) throw new Error(`no ${selector} with ${words}`)
    return found
  }
  return waitFor(find)
}

const texts = (selector: string) => all(selector).map(({ textContent }) => textContent)
const logs = (side: string) =>
  all(`${view} td[data-side="${side}"][data-log]`).map(({ dataset }) => dataset['log'])
const chosen = () =>
  all(`${view} select`).map((select) =>
    select instanceof HTMLSelectElement ? select.options[select.selectedIndex]?.textContent : null,
  )

describe('two branches side by side', () => {
  it('show the values that differ, in quotes if they have spaces', async () => {
    await open(
      'cluster S1\ntimeout S1\nput A x=1 @S1\nmark put\nput B x=2 @S1\nfork put',
      CompareView,
    )
    const put = { type: 'put', key: 'x', value: 'a b', mode: null } as const
    await stores.cluster.request({ ...put, server: serverId('S1'), as: { client: 'A', serial: 2 } })
    await seesTexts(`${view} td > p`, ['x=“a b”', 'x=2'])
  })

  it('are the one that is shown and the one it left, with both ends of Figure 8', async () => {
    await open(bothEnds, CompareView)
    await one(`${view} tr[data-row]`)
    expect(chosen()).toEqual(['fork 1', 'run 1'])
    expect(textsOf(`${view} table[data-side] + button`)).toEqual([])
    expect(logs('a').filter((_, i) => i !== 1)).toEqual(['1,2,4', '1,2,4', '1,2,4', '1,2,4'])
    expect(logs('b')).toEqual(['1,3', '1,3', '1,3', '1,3', '1,3'])
    expect(
      textsOf(`${view} summary, ${view} thead, ${view} [role=note], ${view} [role=note] + button`),
    ).toEqual([
      'Servers 5 of 5 servers differ',
      'server fork 1 after event 143 run 1 after event 132',
      'They split after event 77. 13 events in both, 5 differ, 30 only in fork 1, 25 only in run 1.',
      '77 AppendEntries from S1 to S5 is dropped by hand. Here they part.',
      'fork 1 run 1',
    ])
    expect(textsOf(`${view} tr[data-server] td > :is(div, p)`)).toEqual([
      'crashed term 4 vote S1 commit – applied –',
      'follower term 5 vote – commit 0 applied 0',
      'leader term 6 vote S2 commit 1',
      'follower term 5 vote S5 commit 1',
      'follower term 6 vote S2 commit 1',
      'follower term 5 vote S5 commit 1',
      'follower term 6 vote S2 commit 1',
      'follower term 5 vote S5 commit 1',
      'follower term 6 vote S2 commit 1 applied 1',
      'leader term 5 vote S5 commit 0 applied 0',
    ])
    expect(rowsOf(`${view} tr[data-server=S1] li > [title]`, 'title', 'data-state')).toEqual([
      'S1, index 1: term 1, no command given, committed | committed',
      'S1, index 2: term 2, no command given, committed, differs | committed',
      'S1, index 3: term 4, put z=1, committed, differs | committed',
      'S1, index 1: term 1, no command given, committed | committed',
      'S1, index 2: term 3, put y=1, stored, differs | stored',
      'S1, index 3: no entry, differs | none',
    ])
    // S1 is down on one side and has just restarted on the other, so it knows of no commit.
    const solid = (server: string) =>
      textsOf(`${view} tr[data-server=${server}] [data-committed=true]`)
    expect([solid('S1'), solid('S2')]).toEqual([[], ['term 1', 'term 1']])
    expect(textsOf(`${view} tr[data-row]`).slice(0, 3)).toEqual([
      '82 fork 1 S1 sends entries to S2, S3, S4, S5 as the leader (§5.2). only here not in run 1',
      '83 fork 1 AppendEntries from S1 to S4 is dropped by hand. only here not in run 1',
      '84 fork 1 S2 appends 1 entry from S1: its log now ends at index 3 (§5.3). only here not in run 1',
    ])
    const words = texts(`${view} [role="note"]`)[0] ?? ''
    expect(words).toMatch(/They split after event \d+\. \d+ events in both/)

    // They mark what differs by a rhombus and by a word.
    const rows = all(`${view} tr[data-row]`)
    for (const row of rows) {
      const isMarked = row.querySelector('[aria-label="differs"]') !== null
      expect(isMarked).toBe(row.dataset['row'] !== 'both')
    }
    const differing = texts(`${view} tr[data-row="differs"]`).join('\n')
    expect(differing).toContain('S2 votes for S5')
    expect(differing).toContain('S2 refuses S5')
    expect(differing).toContain('different result')
    expect(texts(`${view} tr[data-row="onlyA"]`)[0]).toContain('not in run 1')
    const cells = all(`${view} td[data-side="a"] li[data-differs="true"]`)
    expect(cells[0]?.textContent).toContain('S1, index 2: term 2')

    // They may be narrowed to what differs.
    await one(`${view} tr[data-row="both"]`)
    ;(await one(`${view} button`, 'Differences only')).click()
    await waitFor(() => expect(all(`${view} tr[data-row="both"]`)).toEqual([]))
    expect(all(`${view} tr[data-row]`).length).toBeGreaterThan(10)

    // They may be swapped.
    ;(await one(`${view} button`, 'Swap')).click()
    await waitFor(() => expect(logs('a')).toEqual(['1,3', '1,3', '1,3', '1,3', '1,3']))
  })

  it('lead to their events, and stay beside each other', async () => {
    await open(bothEnds, CompareView)
    const button = await one(`${view} td[data-side="b"] [data-event]`, 'S5 leads term 5')
    const event = Number(button.dataset['event'])
    button.click()
    await waitFor(() => {
      const { moment, branches } = stores.debugStore.getState()
      expect(moment?.event).toBe(event)
      expect(branches.find(({ id }) => id === moment?.branch)?.name).toBe('run 1')
    })
    expect(chosen()).toEqual(['fork 1', 'run 1'])
    await one(`${view} [aria-current="step"]`, 'S5 leads term 5')
  })

  it('say that the shorter one limits them, and can be shown at their ends', async () => {
    await open(`${shortFork.replace('\n', '\nseed 1\n')}\nrun 2s`, CompareView)
    await one('[data-outcome]', 'This compares only up to the end of the shorter branch, run 1.')
    await stores.press('Show each at its end')
    await one('[data-outcome]', 'Each branch is shown at its own end. There, fork 1 is led by S')
    await stores.press('Show both at the same time')
    await one('[data-outcome]', 'the shorter branch')
  })

  it('say that they don’t follow the time bar, unless it is at the compared event', async () => {
    await open(bothEnds, CompareView)
    await one(`${view} th`, 'fork 1 after event 143')
    const note = `${view} [data-other-moment]`
    await stores.cluster.goTo(77)
    await one(note, 'Compare doesn’t follow the time bar. The sentence below is about event 77.')
    await stores.cluster.goTo(143, stores.cluster.state().live)
    await waitFor(() => expect(texts(note)).toEqual([]))
    await stores.cluster.goTo(100)
    await one(note, 'event 100.')
    stores.viewStore.setState({ stage: 'compare' })
    await stores.press('Show it in the ring')
    expect(stores.viewStore.getState().stage).toBe('ring')
  })

  it('follow what comes to the one that lives', async () => {
    await open(shortFork, CompareView)
    await one(`${view} tr[data-row]`)
    await stores.cluster.request({ type: 'crash', server: serverId('S2'), fault: null })
    await one(`${view} tr[data-row="onlyA"]`, 'S2 crashes')
  })
})

describe('the list of branches', () => {
  const row = async (name: string) =>
    (await one(`${list} [data-branch] b`, name)).closest('button') ?? expect.fail()

  it('has the newest first, and says where each began and what was done in it', async () => {
    await open(shortFork, BranchesSection)
    await row('fork 1')
    expect(textsOf(`${list} button > :not(time)`)).toMatchInlineSnapshot(`
      [
        "fork 1",
        "on screen",
        "Split off from “run 1” after the step “S1 asks for votes in term 1”.",
        "S1 asks for votes in term 1 · S1 crashes",
        "run 1",
        "The run of a scenario.",
        "S1 wins term 1 with 2 of 3 votes",
        "main",
        "your run",
        "Began when the sandbox started its servers.",
      ]
    `)
    expect(textsOf(`${list} div > button`)).toEqual(['Compare with run 1', 'Rename'])
  })

  it('is walked by arrows, past the actions', async () => {
    await open(shortFork, BranchesSection)
    const first = await row('fork 1')
    first.focus()
    const press = (key: string) =>
      document.activeElement?.dispatchEvent(
        new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }),
      )
    press('ArrowDown')
    await waitFor(() => expect(document.activeElement?.textContent).toMatch(/^run 1/u))
    press('End')
    await waitFor(() => expect(document.activeElement?.textContent).toMatch(/^main/u))
    press('ArrowUp')
    await waitFor(() => expect(document.activeElement?.textContent).toMatch(/^run 1/u))
    press('Home')
    await waitFor(() => expect(document.activeElement).toBe(first))
  })

  it('shows the end of one, and lets its servers go on as the user’s run', async () => {
    await open(shortFork, BranchesSection)
    ;(await row('run 1')).click()
    ;(await one(`${list} button`, 'Show end')).click()
    await waitFor(() => expect(stores.debugStore.getState().moment?.isEnd).toBe(true))
    ;(await one(`${list} button`, 'Continue here')).click()
    await waitFor(() => {
      const { branches, live, own, moment } = stores.debugStore.getState()
      expect(branches.map(({ name }) => name)).toEqual(['main', 'run 1', 'fork 1'])
      expect([live, own, moment]).toEqual([branches[1]?.id, branches[1]?.id, null])
    })
  })

  it('puts one beside the one that is shown', async () => {
    await open(shortFork, BranchesSection, CompareView)
    ;(await row('run 1')).click()
    ;(await one(`${list} button`, 'Compare with fork 1')).click()
    expect(stores.viewStore.getState().stage).toBe('compare')
    await one(`${view} tr[data-row]`)
    expect(chosen()).toEqual(['fork 1', 'run 1'])
  })

  it('gives a branch another name by F2, and takes none that another has', async () => {
    await open(shortFork, BranchesSection, CompareView)
    const field = `${list} input`
    const press = (element: HTMLElement, key: string) =>
      element.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }))
    const write = async (text: string, key: string) => {
      const input = await one(field)
      if (!(input instanceof HTMLInputElement)) throw new Error('it is a field')
      input.value = text
      press(input, key)
    }
    const run = await row('run 1')
    run.focus()
    press(run, 'F2')
    await waitFor(() => expect(document.activeElement?.tagName).toBe('INPUT'))
    await write('(d)  S5\u202e overwrites ', 'Enter')
    await row('(d) S5 overwrites')
    await waitFor(() => expect(document.activeElement?.textContent).toContain('(d) S5'))
    await waitFor(() => expect(chosen()).toEqual(['fork 1', '(d) S5 overwrites']))

    press(await row('fork 1'), 'F2')
    await write('(d) S5 overwrites', 'Enter')
    const said = () => stores.clusterStore.getState().notices.map(({ text }) => text)
    expect(said()).toEqual(['Another branch is already called (d) S5 overwrites.'])
    await write('   ', 'Enter')
    expect(said()).toHaveLength(2)
    await write('(e)', 'Escape')
    await row('fork 1')
    expect(all(field)).toEqual([])
  })

  it('gives it by a button too, and by leaving the field', async () => {
    await open(shortFork, BranchesSection)
    ;(await row('fork 1')).click()
    ;(await one(`${list} button`, 'Rename')).click()
    const input = await one(`${list} input`)
    if (!(input instanceof HTMLInputElement)) throw new Error('it is a field')
    input.value = '(e) S1 commits'
    input.blur()
    await row('(e) S1 commits')
  })

  it('goes to the start', async () => {
    await open(shortFork, BranchesSection)
    ;(await one('button', 'Reset to start')).click()
    await waitFor(() => expect(stores.debugStore.getState().moment?.event).toBe(0))
  })
})

describe('the choice of branches', () => {
  it('needs two of them, and then takes either side from its menu', async () => {
    const app = await openApp('#/debug', { header: plainHeader, only: createElement(CompareView) })
    await one(view, 'There is only one branch.')
    await app.cluster.request({ type: 'timeout', server: serverId('S1'), timer: 'election' })
    await app.cluster.goTo(8)
    await app.cluster.fork()
    await app.user.selectOptions(await one('[aria-label="Second branch"]'), 'fork 1')
    await waitFor(() => expect(chosen()).toEqual(['fork 1', 'fork 1']))
    await one(`${view} summary`, 'no differences')
    await app.user.selectOptions(await one('[aria-label="First branch"]'), 'main')
    await waitFor(() => expect(chosen()).toEqual(['main', 'fork 1']))
    await app.press('fork 1', await one('[aria-label="Which branch"]'))
    expect(rowsOf('table[data-side]', 'data-side')).toEqual(['b'])
  })
})

describe('long logs side by side', () => {
  it('are drawn around their first difference, with snapshots and the values that differ', async () => {
    const puts = (from: number, to: number) =>
      Array.from(
        { length: to - from + 1 },
        (_, i) => `put c1.p${from + i} k${from + i}=1 @S1\nsettle`,
      )
    const lines = [
      'cluster S1',
      'timeout S1',
      ...puts(1, 6),
      'mark six',
      ...puts(7, 14),
      'fork six',
      'snapshot S1',
    ]
    await open(lines.join('\n'), CompareView)
    await one(`${view} tr[data-server]`)
    expect(textsOf('td > p')).toEqual([
      'k10=– , k11=– , k12=– , k13=– , k14=– , k7=– and 2 more',
      'k10=1 , k11=1 , k12=1 , k13=1 , k14=1 , k7=1 and 2 more',
    ])
    expect(textsOf('td li:first-child')).toEqual(['…4 from index 4', '…4 from index 4'])
    expect(rowsOf('td[data-side=a] li > [title]', 'title', 'data-state')).toEqual([
      'S1, index 4: in the snapshot | cut',
      'S1, index 5: in the snapshot | cut',
      'S1, index 6: in the snapshot | cut',
      'S1, index 7: no entry, differs | none',
      'S1, index 8: no entry, differs | none',
      'S1, index 9: no entry, differs | none',
      'S1, index 10: no entry, differs | none',
      'S1, index 11: no entry, differs | none',
      'S1, index 12: no entry, differs | none',
    ])
  })
})
