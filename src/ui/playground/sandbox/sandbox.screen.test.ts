import { fireEvent } from '@testing-library/dom'
import { createElement } from 'react'
import { describe, expect, it, vi } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { defaultLinkRule } from '../../../core/server/links'
import { partitionOf } from '../../../core/world/partition'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import type { World } from '../../../core/world/world'
import type { RequestResult } from '../../../runtime/cluster/cluster'
import { controls, openApp, screen, sees, textOf } from '../../app/testing/open-app'
import { becomes } from '../../app/testing/read-page'
import { DialogContext } from '../../parts/Dialog'
import { Controls } from './Sandbox'

const ledByS3 = 'cluster S1 S2 S3 S4 S5\ntimeout S3\nsettle\nput c1.a x=1 @S3\nsettle'

/** The Sandbox panel alone, over a scenario's cluster or over a world that never changes. */
async function openPanel(start: string | World = ledByS3) {
  const dialogs: string[] = []
  const open = (name: string) => void dialogs.push(name)
  const only = createElement(DialogContext, { value: open }, createElement(Controls))
  const cluster = typeof start === 'string' ? { scenario: start } : { world: start }
  const app = await openApp('#/sandbox', { ...cluster, only })
  await sees('Members:')
  const world = () => app.clusterStore.getState().world ?? sampleWorld()
  /** Types a number into the field of a slider. Of several with one label, `place` chooses. */
  const enter = async (label: string, value: number, place = 0) => {
    const field = screen.getAllByLabelText(label)[place] ?? document.body
    await app.user.clear(field)
    await app.user.type(field, `${value}{Enter}`)
  }
  const crashed = () =>
    Object.values(world().servers).flatMap(({ id, status }) => (status === 'down' ? [id] : []))
  const sides = () => partitionOf(world()).map((side) => side.join(' '))
  return { ...app, dialogs, world, enter, crashed, sides }
}

/** Why the button is disabled, or null if it can be pressed. */
function whyNot(name: string): string | null {
  const [button] = controls(name)
  if (button === undefined) throw new Error(`There is no button ${name}.`)
  return button.matches(':disabled') ? button.title : null
}

describe('servers', () => {
  it('a server’s button crashes it, and then restarts it', async () => {
    const { press, crashed } = await openPanel()
    await press('Crash S2')
    await becomes(crashed, [serverId('S2')])
    await becomes(() => controls('Restart S2')[0]?.dataset['down'], 'true')
    expect(controls('Crash S1')[0]?.dataset['down']).toBe('false')
    await press('Restart S2')
    await becomes(crashed, [])
  })

  it('crashes the leader, then all, and restarts all', async () => {
    const { press, crashed } = await openPanel()
    expect(whyNot('Restart all')).toBe('No server has crashed.')
    await press('Crash leader')
    await becomes(crashed, [serverId('S3')])
    await becomes(() => whyNot('Crash leader'), 'There is no leader.')
    await press('Crash all')
    await becomes(() => crashed().length, 5)
    await becomes(() => whyNot('Crash all'), 'All servers have crashed.')
    await press('Restart all')
    await becomes(crashed, [])
  })
})

describe('partitions', () => {
  it('Halves puts the leader on the smaller side, and Heal all is there until it is pressed', async () => {
    const { press, sides } = await openPanel()
    expect(controls('Heal all')).toEqual([])
    await press('Halves')
    await becomes(sides, ['S1 S3', 'S2 S4 S5'])
    await press('Heal all')
    await becomes(sides, [])
    await becomes(() => controls('Heal all'), [])
  })

  it('applies the chosen sides once both have a server', async () => {
    const { press, user, world } = await openPanel()
    await user.click(screen.getByLabelText('S1 on side A'))
    expect(whyNot('Apply partition')).not.toBeNull()
    await user.click(screen.getByLabelText('S4 on side B'))
    await press('Apply partition')
    await becomes(() => world().links.cuts.toSorted(), ['S1>S4', 'S4>S1'])
    await press('Heal all')
    await becomes(() => screen.getByLabelText<HTMLInputElement>('S1 keeps all links').checked, true)
  })

  it('Leader alone replaces the choice, and the table shows the new sides', async () => {
    const { press, user, sides } = await openPanel()
    await user.click(screen.getByLabelText('S2 on side B'))
    await press('Leader alone')
    await becomes(sides, ['S1 S2 S4 S5', 'S3'])
    const checked = () =>
      [...document.querySelectorAll<HTMLInputElement>('[type=radio]')]
        .filter((radio) => radio.checked)
        .map((radio) => radio.getAttribute('aria-label')?.replace(' on side', ''))
    await becomes(checked, ['S1 A', 'S2 A', 'S4 A', 'S5 A', 'S3 B'])
  })

  it.each([
    ['cluster S1', 0],
    ['cluster S1 S2', 1],
  ])('%s has %i of each button', async (scenario, count) => {
    await openPanel(scenario)
    expect(controls('Halves')).toHaveLength(count)
    expect(controls('Apply partition')).toHaveLength(count)
  })
})

describe('the network', () => {
  it.each([
    ['Doubled', 30, 0, 'servers', { duplicatePercent: 30 }],
    ['Delay to', 90, 0, 'servers', { delayMaxMs: 90 }],
    ['Delay from', 90, 0, 'servers', { delayMinMs: 90, delayMaxMs: 90 }],
    ['Dropped', 40, 0, 'clients', { lossPercent: 40 }],
    ['Delay from', 1, 1, 'clients', { delayMinMs: 1 }],
    ['Delay to', 1, 1, 'clients', { delayMinMs: 1, delayMaxMs: 1 }],
  ])('%s %i in field %i changes the links of %s', async (label, value, place, type, change) => {
    const { enter, requests } = await openPanel(sampleWorld())
    await enter(label, value, place)
    const rule = { ...defaultLinkRule, ...change }
    expect(requests).toEqual([{ type: 'link', which: { type }, rule }])
  })

  it('shows the rules of servers and of clients apart, and resets both', async () => {
    const { press, enter, world } = await openPanel()
    const copies = () =>
      screen.getAllByLabelText<HTMLInputElement>('Doubled').map(({ value }) => value)
    await press('Unreliable network')
    await enter('Doubled', 3, 1)
    await becomes(copies, ['10', '3'])
    await sees('Drop messages 20 %')
    await press('Reset to defaults')
    await becomes(copies, ['0', '0'])
    expect(world().links).toMatchObject({ servers: defaultLinkRule, clients: defaultLinkRule })
  })

  it('Drop messages sets the loss between servers when the slider is let go', async () => {
    const { requests } = await openPanel(sampleWorld())
    const slider = screen.getByLabelText('Drop messages')
    fireEvent.pointerUp(slider)
    fireEvent.change(slider, { target: { value: '35' } })
    await sees('Drop messages 35 %')
    expect(requests).toEqual([])
    fireEvent.pointerUp(slider)
    const rule = { ...defaultLinkRule, lossPercent: 35 }
    expect(requests).toEqual([{ type: 'link', which: { type: 'servers' }, rule }])
  })
})

describe('members', () => {
  it('a new learner is not committed at first', async () => {
    const { press } = await openPanel()
    await sees('Members: 5 voters Voters S1 S2 S3 S4 S5: majority 3 of 5. Add server')
    await press('Add learner')
    await sees(
      'Members: 5 voters, 1 learner, not committed Voters S1 S2 S3 S4 S5: majority 3 of 5. Learners: S6. Add',
    )
  })

  it('Add server asks for a voter', async () => {
    const { press, requests } = await openPanel(sampleWorld())
    await press('Add server')
    expect(requests).toEqual([{ type: 'addServer', as: 'voter' }])
  })

  it('names those who are not members, and adds none without a leader', async () => {
    await openPanel('cluster S1 S2 S3\nspare S4')
    await sees('Voters S1 S2 S3: majority 2 of 3. Not members: S4.')
    expect(whyNot('Add server')).toBe('There is no leader.')
  })

  it('names both halves of a joint configuration', async () => {
    const { cluster } = await openPanel()
    const voters = ['S3', 'S4', 'S5'].map(serverId)
    await cluster.request({ type: 'changeVoters', server: null, how: 'joint', voters })
    await sees(
      'Members: joint consensus Old S1 S2 S3 S4 S5: majority 3 of 5. New S3 S4 S5: majority 2 of 3.',
    )
  })

  it('shows the leader’s refusal', async () => {
    const { press } = await openPanel('cluster S1 S2 S3\ntimeout S1\nsettle')
    await press('Add server')
    await sees('S1 refuses: it has not committed an entry of its own term yet.')
  })
})

describe('settings', () => {
  it('opens the dialogs', async () => {
    const { press, dialogs } = await openPanel(sampleWorld())
    for (const name of ['Change voters…', 'Options and rules…', 'New cluster…']) await press(name)
    expect(dialogs).toEqual(['voters', 'options', 'newCluster'])
  })

  it('switches between the paper’s Raft and that of production', async () => {
    const { press, world } = await openPanel()
    const box = screen.getByLabelText<HTMLInputElement>('Raft as in production (etcd)')
    const state = () => [box.checked, world().options.preVote, world().options.checkQuorum]
    await press('Raft as in production (etcd)')
    await becomes(state, [true, true, true])
    await press('Raft as in production (etcd)')
    await becomes(state, [false, false, false])
  })

  it('pre-vote alone is not the Raft of production', async () => {
    await openPanel('cluster S1\nopt prevote=true checkQuorum=false')
    const box = screen.getByLabelText<HTMLInputElement>('Raft as in production (etcd)')
    expect(box.checked).toBe(false)
  })

  it('counts the rules that are off, and says where the disks are', async () => {
    const { cluster, clusterStore } = await openPanel()
    await sees('Settings and members all rules on')
    await cluster.request({ type: 'setRule', rule: 'oneVotePerTerm', isOn: false })
    await sees('Settings and members ! 1 rule off')
    clusterStore.setState({ storage: 'memory' })
    await sees('the disks are only in memory')
    clusterStore.setState({ storage: 'indexedDb' })
    await sees('your cluster survives a reload')
  })

  it.each([
    ['Election from', 200, { electionTimeoutMin: 200_000, electionTimeoutMax: 300_000 }],
    ['Election from', 400, { electionTimeoutMin: 400_000, electionTimeoutMax: 400_000 }],
    ['Election to', 400, { electionTimeoutMin: 150_000, electionTimeoutMax: 400_000 }],
    ['Election to', 120, { electionTimeoutMin: 120_000, electionTimeoutMax: 120_000 }],
    ['Heartbeat', 20, { heartbeatInterval: 20_000 }],
  ])('%s %i ms', async (label, ms, options) => {
    const { enter, requests } = await openPanel(sampleWorld())
    await enter(label, ms)
    expect(requests).toEqual([{ type: 'setOptions', options }])
  })

  it('warns once two heartbeats no longer fit into the shortest election timeout', async () => {
    const { enter, world } = await openPanel()
    const heartbeat = screen.getByLabelText<HTMLInputElement>('Heartbeat')
    await enter('Heartbeat', 75)
    await becomes(() => [world().options.heartbeatInterval, heartbeat.value], [75_000, '75'])
    expect(textOf()).not.toContain('leaders will not last')
    await enter('Heartbeat', 76)
    await sees('leaders will not last')
  })

  it('a fold remembers that it is open, and that it is closed again', async () => {
    const { viewStore } = await openPanel(sampleWorld())
    const fold = controls(/^More faults/)[0]?.closest('details')
    const count = () => viewStore.getState().unfolded.length
    expect(fold?.open).toBe(false)
    fold?.toggleAttribute('open', true)
    await becomes(count, 1)
    fold?.toggleAttribute('open', false)
    await becomes(count, 0)
  })
})

describe('load', () => {
  it('100 puts go to twenty keys', async () => {
    const { press, requests } = await openPanel(sampleWorld())
    await press('100 puts')
    await sees(/Load: 100 puts sent .* 100 acknowledged Rules/)
    expect(requests).toHaveLength(100)
    expect(requests[21]).toEqual({
      type: 'put',
      key: 'k1',
      value: '21',
      server: null,
      mode: null,
      as: null,
    })
  })

  it('at most 32 puts wait, and those without an answer are counted apart', async () => {
    const { press, cluster } = await openPanel(sampleWorld())
    vi.spyOn(cluster, 'requestLive')
      .mockReturnValue(new Promise(() => {}))
      .mockResolvedValueOnce({ type: 'accepted' })
      .mockResolvedValueOnce({ type: 'unknown' } as RequestResult)
      .mockResolvedValueOnce({ type: 'overloaded' } as RequestResult)
      .mockRejectedValueOnce(new Error('closed'))
    await press('100 puts')
    await sees('1 acknowledged, 32 waiting, 1 unknown, 2 refused')
  })

  it.each([
    ['2 puts/s', 50, 2],
    ['10 puts/s', 50, 10],
    ['10 puts/s', 0, 0],
  ])(
    '%s at the speed %i sends %i a second, until it is pressed again',
    async (name, perMille, n) => {
      const { press, requests } = await openPanel({ ...sampleWorld(), perMille })
      await press(name)
      expect(controls(name)[0]?.getAttribute('aria-pressed')).toBe('true')
      vi.advanceTimersByTime(1000)
      await press(name)
      vi.advanceTimersByTime(1000)
      expect(requests).toHaveLength(n)
    },
  )
})
