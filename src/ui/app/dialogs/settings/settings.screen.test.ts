import { createElement } from 'react'
import { describe, expect, it, vi } from 'vitest'

import { paperOptions } from '../../../../core/raft/index'
import { ruleNames } from '../../../../core/raft/rule-table'
import { defaultLinkRule } from '../../../../core/server/links'
import { plainHeader } from '../../../../core/world/testing/header'
import { sampleWorld } from '../../../../core/world/testing/sample-world'
import type { World } from '../../../../core/world/world'
import type { SettingsTab } from '../../../../playground/store/selection-store'
import type { RequestResult } from '../../../../runtime/cluster/cluster'
import { controls, openApp, screen, sees, textOf } from '../../testing/open-app'
import { all, becomes, one, seesTexts, textsOf } from '../../testing/read-page'
import { SettingsDialog } from './SettingsDialog'

const ledByS3 = 'cluster S1 S2 S3 S4 S5\ntimeout S3\nsettle\nput c1.a x=1 @S3\nsettle'

/** The dialog at one tab, over a scenario's cluster, one that goes on from a world, or else a new cluster. */
async function open(settingsTab: SettingsTab, start?: string | World) {
  const only = createElement(SettingsDialog, { isOpen: true, onClose: () => {} })
  const app = await openApp('#/sandbox', { ...clusterOf(start), only })
  app.viewStore.setState({ settingsTab })
  await one(`#settings-${settingsTab}[aria-selected=true]`)
  await becomes(() => app.clusterStore.getState().world === null, false)
  const world = () => app.clusterStore.getState().world ?? sampleWorld()
  /** Types a number into the field of a slider. Of several with one label, `place` chooses. */
  const enter = async (label: string, value: number, place = 0) => {
    const field = screen.getAllByLabelText(label)[place] ?? document.body
    await app.user.clear(field)
    await app.user.type(field, `${value}{Enter}`)
  }
  return { ...app, world, enter }
}

function clusterOf(start: string | World | undefined) {
  if (start === undefined) return { header: plainHeader }
  return typeof start === 'string' ? { scenario: start } : { world: start }
}

const field = (label: string) => screen.getByLabelText<HTMLInputElement>(label)

describe('presets', () => {
  const seesMarked = (...names: string[]) =>
    seesTexts('[aria-label=Presets] [aria-pressed=true]', names)

  it('each sets its options, and is marked until one of them changes', async () => {
    const { press, world } = await open('options')
    await press('Production')
    await seesMarked('Production')
    expect(world().options).toMatchObject({ preVote: true, checkQuorum: true, sticky: true })
    await press('Figure 2')
    await seesMarked('Figure 2')
    expect(all('[role=switch]:checked')).toEqual([])
    expect(world().options).toMatchObject({
      backtrack: 'naive',
      reads: 'log',
      snapshotThreshold: 0,
      snapshotThresholdBytes: 0,
    })
    await press('Default')
    await seesMarked('Default')
    expect(world().options).toEqual(paperOptions)
    await press('Pre-vote')
    await seesMarked()
  })

  it('a scenario runs Figure 2, and a rule that is off is counted on its tab', async () => {
    await open('network', 'cluster S1\nopt oneVotePerTerm=false')
    await seesMarked('Figure 2')
    await sees('Rules (1 off)')
  })
})

it('says where the disks are', async () => {
  const { clusterStore } = await open('storage')
  clusterStore.setState({ storage: 'memory' })
  await sees('the disks are only in memory')
  clusterStore.setState({ storage: 'indexedDb' })
  await sees('your cluster survives a reload')
})

describe('Options', () => {
  function valueOf(control: HTMLInputElement): string {
    if (control.type === 'checkbox') return control.checked ? 'on' : 'off'
    const unit = control.type === 'number' ? ` ${textOf(control.parentElement as HTMLElement)}` : ''
    return control.value + unit
  }

  it('shows each option of the cluster in its group', async () => {
    await open('options')
    const rows = all('[role=tabpanel] > div :is(h3, label)').map((each) =>
      each.tagName === 'H3' ? textOf(each) : `${textOf(each)}: ${valueOf(field(textOf(each)))}`,
    )
    expect(rows).toEqual([
      'Elections',
      'Pre-vote: off',
      'Check quorum: off',
      'Leader stickiness: off',
      'No-op on election: on',
      'Reads',
      'Read mode: readIndex',
      'Safe leases: on',
      'Follower reads: on',
      'Replication and flow',
      'Backtracking: fast',
      'Flow control: on',
      'Window: 256 messages',
      'Window, bytes: 1048576 B',
      'Batch: 1000000 entries',
      'Batch, bytes: 262144 B',
      'Uncommitted entries: 8388608 B',
      'Snapshots',
      'Snapshot after: 10000 entries',
      'Snapshot after, bytes: 1048576 B',
      'Keep entries: 1000 entries',
      'Snapshot piece: 65536 characters',
    ])
  })

  it('applies a switch, a choice and a number at once, and resets them', async () => {
    const { user, press, requests } = await open('options')
    await press('Pre-vote')
    await becomes(() => field('Pre-vote').checked, true)
    await user.selectOptions(field('Backtracking'), 'one entry')
    await user.clear(field('Window'))
    await user.keyboard('3{Enter}')
    await user.clear(field('Batch'))
    await user.keyboard('5')
    // Leaving a field applies it. An empty field changes nothing.
    await user.clear(field('Keep entries'))
    await press('Default')
    const changes = [
      { preVote: true },
      { backtrack: 'naive' },
      { maxInflight: 3 },
      { maxEntries: 5 },
      paperOptions,
    ]
    expect(requests).toEqual(changes.map((options) => ({ type: 'setOptions', options })))
  })

  it('says why a value is refused, and leads to the rules by an arrow key', async () => {
    const { user } = await open('options')
    await user.clear(field('Window'))
    await user.keyboard('0{Enter}')
    await seesTexts('[role=tabpanel] > p:nth-child(2)', [
      '“options.maxInflight” must be a whole number from 1 to 100000, not 0.',
    ])
    all('[role=tab]')[0]?.focus()
    await user.keyboard('{ArrowRight}')
    await seesTexts('[role=tab][aria-selected=true]', ['Rules'])
    await sees('If you turn a rule off')
  })
})

describe('Rules', () => {
  const summary = () => textsOf('[role=tabpanel] > p')[0]?.replace(/^.* broken\. /u, '')

  it('switches rules off, counts them, and switches all on again', async () => {
    const { user, press, requests } = await open('options')
    await press('Rules')
    expect(summary()).toBe(`All ${ruleNames.length} rules are on.`)
    expect(textsOf('[data-type=rule]')[0]).toEqual(
      'A server votes for at most one candidate a term §5.2 · Election Safety · Show what breaks',
    )
    const [first, second] = all('[role=switch]')
    await user.click(first as HTMLElement)
    await becomes(summary, '1 rule is off. All on')
    await user.click(second as HTMLElement)
    await becomes(summary, '2 rules are off. All on')
    expect(textsOf('h3')).toEqual([
      'Elections 2 of 10 off',
      'Replication all on',
      'Durability all on',
      'Snapshots all on',
      'Reads all on',
      'Members all on',
      'Clients all on',
    ])
    expect(textsOf('[data-off=true] label')).toEqual([
      'A server votes for at most one candidate a term',
      'A vote is given only to a candidate whose log is at least as up-to-date',
    ])
    await press('All on')
    await seesTexts('[data-off=true]', [])
    expect(requests).toEqual([
      { type: 'setRule', rule: 'oneVotePerTerm', isOn: false },
      { type: 'setRule', rule: 'voteOnlyForUpToDateLog', isOn: false },
      { type: 'setRule', rule: 'oneVotePerTerm', isOn: true },
      { type: 'setRule', rule: 'voteOnlyForUpToDateLog', isOn: true },
    ])
  })
})

describe('the network', () => {
  it.each([
    ['Doubled', 30, 0, 'servers', { duplicatePercent: 30 }],
    ['Delay to', 90, 0, 'servers', { delayMaxMs: 90 }],
    ['Delay from', 90, 0, 'servers', { delayMinMs: 90, delayMaxMs: 90 }],
    ['Dropped', 35, 0, 'servers', { lossPercent: 35 }],
    ['Dropped', 40, 1, 'clients', { lossPercent: 40 }],
    ['Delay from', 1, 1, 'clients', { delayMinMs: 1 }],
    ['Delay to', 1, 1, 'clients', { delayMinMs: 1, delayMaxMs: 1 }],
  ])('%s %i in field %i changes the links of %s', async (label, value, place, type, change) => {
    const { enter, requests } = await open('network', sampleWorld())
    await enter(label, value, place)
    const rule = { ...defaultLinkRule, ...change }
    expect(requests).toEqual([{ type: 'link', which: { type }, rule }])
  })

  it('shows the rules of servers and of clients apart, and resets both', async () => {
    const { press, enter, world } = await open('network', ledByS3)
    const copies = () =>
      screen.getAllByLabelText<HTMLInputElement>('Doubled').map(({ value }) => value)
    await press('Unreliable network')
    await enter('Doubled', 3, 1)
    await becomes(copies, ['10', '3'])
    expect(world().links.servers.lossPercent).toBe(20)
    await press('Reset to defaults')
    await becomes(copies, ['0', '0'])
    expect(world().links).toMatchObject({ servers: defaultLinkRule, clients: defaultLinkRule })
  })
})

describe('timing', () => {
  it.each([
    ['Election from', 200, { electionTimeoutMin: 200_000, electionTimeoutMax: 300_000 }],
    ['Election from', 400, { electionTimeoutMin: 400_000, electionTimeoutMax: 400_000 }],
    ['Election to', 400, { electionTimeoutMin: 150_000, electionTimeoutMax: 400_000 }],
    ['Election to', 120, { electionTimeoutMin: 120_000, electionTimeoutMax: 120_000 }],
    ['Heartbeat', 20, { heartbeatInterval: 20_000 }],
  ])('%s %i ms', async (label, ms, options) => {
    const { enter, requests } = await open('options', sampleWorld())
    await enter(label, ms)
    expect(requests).toEqual([{ type: 'setOptions', options }])
  })

  it('warns once two heartbeats no longer fit into the shortest election timeout', async () => {
    const { enter, world } = await open('options', ledByS3)
    const heartbeat = screen.getByLabelText<HTMLInputElement>('Heartbeat')
    await enter('Heartbeat', 75)
    await becomes(() => [world().options.heartbeatInterval, heartbeat.value], [75_000, '75'])
    expect(textOf()).not.toContain('leaders will not last')
    await enter('Heartbeat', 76)
    await sees('leaders will not last')
  })
})

describe('load', () => {
  const done = { type: 'done', reply: { type: 'ok', value: null }, mode: 'log' } as RequestResult

  it('100 puts go to twenty keys', async () => {
    const { press, cluster } = await open('load', sampleWorld())
    const requestLive = vi.spyOn(cluster, 'requestLive').mockResolvedValue(done)
    await press('100 puts')
    await sees('100 puts sent: 100 done')
    expect(requestLive).toHaveBeenCalledTimes(100)
    expect(requestLive).toHaveBeenNthCalledWith(22, {
      type: 'put',
      key: 'k1',
      value: '21',
      server: null,
      mode: null,
      as: null,
    })
  })

  it('at most 32 puts wait, and those without an answer are counted apart', async () => {
    const { press, cluster } = await open('load', sampleWorld())
    vi.spyOn(cluster, 'requestLive')
      .mockReturnValue(new Promise(() => {}))
      .mockResolvedValueOnce(done)
      .mockResolvedValueOnce({ type: 'unknown' } as RequestResult)
      .mockResolvedValueOnce({ type: 'overloaded' } as RequestResult)
      .mockRejectedValueOnce(new Error('closed'))
    await press('100 puts')
    await sees('1 done, 32 waiting, 1 unknown, 2 refused')
  })

  it.each([
    ['2 puts/s', 50, 2],
    ['10 puts/s', 50, 10],
    ['10 puts/s', 0, 0],
  ])(
    '%s at the speed %i sends %i a second, until it is pressed again',
    async (name, perMille, n) => {
      const { press, requests } = await open('load', { ...sampleWorld(), perMille })
      await press(name)
      expect(controls(name)[0]?.getAttribute('aria-pressed')).toBe('true')
      vi.advanceTimersByTime(1000)
      await press(name)
      vi.advanceTimersByTime(1000)
      expect(requests).toHaveLength(n)
    },
  )
})
