import { Fragment, createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { defaultLinkRule } from '../../../core/server/links'
import { partitionOf } from '../../../core/world/partition'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import type { World } from '../../../core/world/world'
import { select } from '../../../playground/store/selection-store'
import { controls, openApp, screen, sees } from '../../app/testing/open-app'
import { attributesOf, becomes, find, one, seesTexts, textsOf } from '../../app/testing/read-page'
import { DisksDialog, MembersDialog } from './ToolDialogs'
import { Tools } from './Tools'

const ledByS3 = 'cluster S1 S2 S3 S4 S5\ntimeout S3\nsettle\nput c1.a x=1 @S3\nsettle'

type Form = 'members' | 'disks'

const forms = {
  members: MembersDialog,
  disks: DisksDialog,
}

/** The tools and one of their forms, over a scenario's cluster or over one that goes on from a world. */
async function openTools(form: Form | null, start: string | World = ledByS3) {
  const dialogs: string[] = []
  const open = (name: string) => void dialogs.push(name)
  const dialog = form && createElement(forms[form], { isOpen: true, onClose: () => open('closed') })
  const only = createElement(Fragment, null, dialog, createElement(Tools))
  const cluster = typeof start === 'string' ? { scenario: start } : { world: start }
  const app = await openApp('#/sandbox', { ...cluster, only })
  app.viewStore.subscribe((now, before) => {
    if (now.dialog !== null && now.dialog !== before.dialog) open(now.dialog)
  })
  await becomes(() => app.clusterStore.getState().world === null, false)
  const choose = async (menu: string, item: string) => {
    await app.press(menu, find('[aria-label=Tools]'))
    await app.press(item, await one('[role=menu]'))
  }
  const world = () => app.clusterStore.getState().world ?? sampleWorld()
  const crashed = () =>
    Object.values(world().servers).flatMap(({ id, status }) => (status === 'down' ? [id] : []))
  const sides = () => partitionOf(world()).map((side) => side.join(' '))
  const selectServer = (id: string) =>
    select(app.viewStore, { type: 'server', server: serverId(id) })
  return { ...app, dialogs, choose, selectServer, world, crashed, sides }
}

/** Why the button is disabled, or null if it can be pressed. */
function whyNot(name: string): string | null {
  const [button] = controls(name)
  if (button === undefined) throw new Error(`There is no button ${name}.`)
  return button.matches(':disabled, [aria-disabled=true]') ? button.title : null
}

describe('a menu of the tools', () => {
  it('is used by keys, and gives the focus back to its button', async () => {
    const { user, crashed, selectServer } = await openTools(null)
    selectServer('S2')
    const [button] = controls('Crash')
    button?.focus()
    await user.keyboard('{Enter}')
    await becomes(() => document.activeElement?.getAttribute('aria-label'), 'Crash leader')
    await user.keyboard('{Escape}')
    await seesTexts('[role=menu]', [])
    expect(document.activeElement).toBe(button)
    await user.keyboard('{Enter}')
    await user.keyboard('{ArrowDown}{Enter}')
    await becomes(crashed, [serverId('S2')])
    await seesTexts('[role=menu]', [])
    expect(document.activeElement).toBe(button)
  })

  it('stays open at an item that does not apply, and closes by its own button', async () => {
    const { press, choose, requests } = await openTools(null)
    await choose('Crash', 'Restart all')
    expect([whyNot('Restart all'), requests]).toEqual(['No server has crashed.', []])
    await press('Crash')
    await seesTexts('[role=menu]', [])
  })

  it.each([
    ['Drop', 'Delay, loss and copies…', 'settings'],
    ['More', 'Load…', 'settings'],
    ['More', 'Disk faults…', 'disks'],
    ['More', 'Members…', 'members'],
    ['More', 'Settings…', 'settings'],
    ['More', 'New cluster…', 'newCluster'],
  ])('%s, %s opens its dialog', async (menu, item, dialog) => {
    const { choose, dialogs } = await openTools(null, sampleWorld())
    await choose(menu, item)
    expect(dialogs).toEqual([dialog])
  })
})

describe('servers', () => {
  it.each([
    ['Crash', 'Crash or restart a server', ['Crash S4']],
    ['Partition', 'Isolate a server', ['Isolate S4', 'Move S4 to the other side']],
    ['Drop', 'Drop the next message to a server', ['Drop the next message to S4']],
  ])('%s names only the selected server', async (menu, unselected, selected) => {
    const { press, selectServer } = await openTools(null)
    const named = () =>
      attributesOf('[role=menuitem]', 'aria-label').filter((label) => /S\d/u.test(label ?? ''))
    await press(menu)
    await one('[role=menu]')
    expect([named(), whyNot(unselected)]).toEqual([[], 'Select a server first.'])
    selectServer('S4')
    await becomes(named, selected)
  })

  it('the selected server’s item crashes it, and then restarts it', async () => {
    const { choose, crashed, selectServer } = await openTools(null)
    selectServer('S2')
    await choose('Crash', 'Crash S2')
    await becomes(crashed, [serverId('S2')])
    await choose('Crash', 'Restart S2')
    await becomes(crashed, [])
  })

  it('crashes the leader, then all, and restarts all', async () => {
    const { press, choose, crashed } = await openTools(null)
    await choose('Crash', 'Crash leader')
    await becomes(crashed, [serverId('S3')])
    await press('Crash')
    await becomes(() => whyNot('Crash leader'), 'There is no leader.')
    await press('Crash all')
    await becomes(() => crashed().length, 5)
    await press('Crash')
    await becomes(() => whyNot('Crash all'), 'All servers have crashed.')
    await press('Restart all')
    await becomes(crashed, [])
  })

  it('drops the entries with a snapshot, so that a server that is behind needs it', async () => {
    // By default, a scenario's servers keep no entries anyway.
    const keeping = ledByS3.replace('\n', '\nopt tail=1000\n')
    const behind = `${keeping}\ncrash S5\nput c1.b y=1 @S3\nsettle\nheartbeat S3\nsettle`
    const { choose, requests, cluster, world, selectServer } = await openTools(null, behind)
    await choose('More', 'Snapshot, and drop the entries')
    await becomes(
      () => requests,
      [
        { type: 'setOptions', options: { snapshotTail: 0 } },
        ...['S1', 'S2', 'S3', 'S4'].map((server) => ({ type: 'snapshot', server })),
      ],
    )
    selectServer('S5')
    await choose('Crash', 'Restart S5')
    const { at } = world()
    while (world().at < at + 300_000) {
      await cluster.request({ type: 'step' })
      await cluster.caughtUp()
    }
    // S5 began with a snapshot at index 0, which holds the scenario's sessions.
    expect(world().servers[serverId('S5')]?.server?.raft.snapshot?.lastIncludedIndex).toBe(2)
  })

  it('does not offer to drop the entries if the leader would take no new snapshot', async () => {
    const { press } = await openTools(null, `${ledByS3}\nheartbeat S3\nsettle\nsnapshot S3`)
    await press('More', find('[aria-label=Tools]'))
    await one('[role=menu]')
    const offered = textsOf('[role=menuitem]:not([aria-disabled=true], :disabled)').join()
    expect(offered).toContain('Add server')
    expect(offered).not.toContain('Snapshot, and drop the entries')
  })

  it('damages the disk of the chosen server, and closes', async () => {
    const { press, user, requests, dialogs } = await openTools('disks')
    await user.selectOptions(await screen.findByLabelText(/^The disk of/u), 'S4')
    await user.selectOptions(screen.getByLabelText('Disk fault'), 'tearLast')
    await press('Crash with this fault')
    expect(requests).toEqual([{ type: 'crash', server: 'S4', fault: { type: 'tearLast' } }])
    await becomes(() => dialogs, ['closed'])
  })
})

describe('partitions', () => {
  it.each([
    [ledByS3, ['S1 S2 S5', 'S3 S4']],
    ['cluster S1 S2 S3 S4 S5\ntimeout S5\nsettle', ['S1 S5', 'S2 S3 S4']],
    ['cluster S1 S2 S3 S4\ntimeout S3\nsettle', ['S1 S2 S4', 'S3']],
    ['cluster S1 S2', ['S1', 'S2']],
  ])('cuts off the leader with a minority, and heals all: %j', async (scenario, split) => {
    const { choose, sides } = await openTools(null, scenario)
    await choose('Partition', 'Cut off the leader with a minority')
    await becomes(sides, split)
    await choose('Partition', 'Heal all')
    await becomes(sides, [])
  })

  it('makes any sides by isolating and moving the selected server', async () => {
    const { choose, sides, selectServer } = await openTools(null)
    selectServer('S1')
    await choose('Partition', 'Isolate S1')
    await becomes(sides, ['S1', 'S2 S3 S4 S5'])
    selectServer('S3')
    await choose('Partition', 'Move S3 to the other side')
    await becomes(sides, ['S1 S3', 'S2 S4 S5'])
    selectServer('S4')
    await choose('Partition', 'Isolate S4')
    await becomes(sides, ['S1 S3', 'S2 S5', 'S4'])
  })

  it('has no partition for one server', async () => {
    const { press } = await openTools(null, 'cluster S1')
    await press('Partition')
    expect(whyNot('Cut off the leader with a minority')).toBe('There is only one server.')
  })
})

describe('the network', () => {
  it('drops a share of the messages between servers, and marks it in the menu', async () => {
    const { press, choose, requests } = await openTools(null)
    await choose('Drop', 'Drop 25 % of messages')
    const rule = { ...defaultLinkRule, lossPercent: 25 }
    expect(requests).toEqual([{ type: 'link', which: { type: 'servers' }, rule }])
    await press('Drop')
    await becomes(() => textsOf('[aria-checked=true]'), ['Drop 25 % of messages'])
    expect(attributesOf('[aria-checked=true]', 'role')).toEqual(['menuitemradio'])
  })
})

describe('members', () => {
  it('a new learner is not committed at first', async () => {
    const { press } = await openTools('members')
    await sees('5 voters Voters S1 S2 S3 S4 S5: majority 3 of 5. Add server')
    await press('Add learner')
    await sees(
      '5 voters, 1 learner, not committed Voters S1 S2 S3 S4 S5: majority 3 of 5. Learners: S6. Add',
    )
  })

  it('leads to the dialog that changes the voters', async () => {
    const { press, dialogs } = await openTools('members', sampleWorld())
    await press('Change voters…')
    expect(dialogs).toEqual(['voters'])
  })

  it('Add server asks for a voter', async () => {
    const { press, requests } = await openTools('members', sampleWorld())
    await press('Add server')
    expect(requests).toEqual([{ type: 'addServer', as: 'voter' }])
  })

  it('names those who are not members, and adds none without a leader', async () => {
    await openTools('members', 'cluster S1 S2 S3\nspare S4')
    await sees('Voters S1 S2 S3: majority 2 of 3. Not members: S4.')
    expect(whyNot('Add server')).toBe('There is no leader.')
  })

  it('names both halves of a joint configuration', async () => {
    const { cluster } = await openTools('members')
    const voters = ['S3', 'S4', 'S5'].map(serverId)
    await cluster.request({ type: 'changeVoters', server: null, how: 'joint', voters })
    await sees(
      'Joint consensus Old S1 S2 S3 S4 S5: majority 3 of 5. New S3 S4 S5: majority 2 of 3.',
    )
  })

  it('shows the leader’s refusal', async () => {
    const { press } = await openTools('members', 'cluster S1 S2 S3\ntimeout S1\nsettle')
    await press('Add server')
    await sees('S1 refuses: it has not committed an entry of its own term yet.')
  })
})
