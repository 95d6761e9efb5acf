import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { paperOptions } from '../../../core/raft/index'
import { ruleNames } from '../../../core/raft/rule-table'
import { plainHeader } from '../../../core/world/testing/header'
import { loadOf } from '../../../playground/store/load-store'
import { speak } from '../../../playground/store/spoken-store'
import type { DialogName } from '../../../playground/store/selection-store'
import { controls, openApp, screen, sees, textOf } from '../testing/open-app'
import { all, becomes, one, seesTexts, textsOf } from '../testing/read-page'
import { Dialogs } from './Dialogs'

async function open(dialog: DialogName, scenario?: string) {
  const cluster = scenario === undefined ? { header: plainHeader } : { scenario }
  const app = await openApp('#/sandbox', { ...cluster, only: createElement(Dialogs) })
  app.viewStore.setState({ dialog })
  await one('dialog[open] h2')
  return app
}

const field = (label: string) => screen.getByLabelText<HTMLInputElement>(label)
const isClosed = () => becomes(() => all('dialog[open], dialog h2'), [])

describe('a dialog', () => {
  it('announces only what is said while it is open, and has a button that closes it', async () => {
    speak('Before.')
    const app = await open('real')
    await seesTexts('dialog h2, dialog h3', [
      'What is real here, and what is not',
      'Real',
      'Not real',
    ])
    expect(textsOf('dialog li')[0]).toEqual(
      'The algorithm. Each server runs all of Raft: elections, replication, snapshots, changes of members, and reads.',
    )
    expect(textsOf('[role=status]')).toEqual([''])
    speak('Now.')
    await seesTexts('[role=status]', ['Now.'])
    await app.press('Close')
    await isClosed()
  })
})

describe('New cluster', () => {
  it('starts from the present size, and asks for the chosen one', async () => {
    const app = await open('newCluster')
    app.viewStore.setState({ moved: { S1: { x: 0, y: 0 } } })
    expect(field('Servers, 1 to 9').value).toBe('3')
    await app.press('7')
    await app.press('Delete and start over')
    await isClosed()
    expect(app.requests).toEqual([{ type: 'newCluster', servers: 7 }])
    expect(app.viewStore.getState().moved).toEqual({})
  })

  it('stops a load at once, so that no write waits for the new cluster', async () => {
    const app = await open('newCluster')
    const load = loadOf(app.cluster)
    await load.setRate(10)
    screen.getByText('Delete and start over').click()
    expect(load.store.getState().rate).toBe(0)
  })

  it('asks for nothing and forgets the number when it is cancelled', async () => {
    const app = await open('newCluster')
    await app.user.clear(field('Servers, 1 to 9'))
    await app.user.keyboard('4')
    expect(field('Servers, 1 to 9').value).toBe('4')
    await app.press('Cancel')
    await isClosed()
    app.viewStore.setState({ dialog: 'newCluster' })
    await becomes(() => field('Servers, 1 to 9').value, '3')
    expect(app.requests).toEqual([])
  })
})

describe('Options', () => {
  function valueOf(control: HTMLInputElement): string {
    if (control.type === 'checkbox') return control.checked ? 'on' : 'off'
    const unit = control.type === 'number' ? ` ${textOf(control.parentElement as HTMLElement)}` : ''
    return control.value + unit
  }

  it('shows each option of the cluster in its group', async () => {
    await open('options')
    const rows = all('section h3, section label').map((each) =>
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
    await press('Reset to defaults')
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

  it('leads to the run that shows what breaks without a rule', async () => {
    const { press, viewStore } = await open('rules')
    expect(all('[role=switch]')).toEqual([])
    expect([all('dialog > ul a').length, all('dialog a').length]).toEqual([6, ruleNames.length])
    await press(/^A server votes for at most one candidate a term Without it, Election Safety/u)
    expect(viewStore.getState().route).toEqual({
      page: 'link',
      kind: 'rule',
      link: '#/run?rule=oneVotePerTerm',
      isPresenting: false,
    })
  })
})

it('Help lists ten keys, and the others one click further', async () => {
  await open('help')
  expect(all('dialog > dl dt')).toHaveLength(10)
  expect(textsOf('details dt')).toContain('Delete')
})

describe('Change voters', () => {
  const scenario = 'cluster S1 S2 S3\nspare S4 S5\ntimeout S1\nsettle'
  const how = () => all('[type=radio]').map((radio) => (radio as HTMLInputElement).checked)
  const canChange = () => controls('Change')[0]?.matches(':disabled') === false

  it('changes one voter at a time, and several by joint consensus', async () => {
    const { press, requests } = await open('voters', scenario)
    await seesTexts('fieldset:first-child label', [
      'S1 voter',
      'S2 voter',
      'S3 voter',
      'S4 not a member',
      'S5 not a member',
    ])
    expect([textsOf('[role=note]'), canChange()]).toEqual([
      ['These are the current voters.'],
      false,
    ])
    await press(/^S4/u)
    expect([textsOf('[role=note]'), how()]).toEqual([
      ['This adds S4. A majority is 2 of 3 now, and 3 of 4 voters afterwards.'],
      [false, true],
    ])
    await press(/^S2/u)
    expect([textsOf('[role=note]'), how()]).toEqual([
      ['This adds S4 and removes S2. A majority is 2 of 3 now, and 2 of 3 voters afterwards.'],
      [true, false],
    ])
    await press('Change')
    await isClosed()
    expect(requests).toEqual([
      { type: 'changeVoters', server: null, how: 'joint', voters: ['S1', 'S3', 'S4'] },
    ])
  })

  it('warns of changes that will be refused, and takes no empty set', async () => {
    const { press, requests } = await open(
      'voters',
      `${scenario}\nput c1.a x=1 @S1\nsettle\njoint S1 S1,S2`,
    )
    await seesTexts('fieldset:first-child label', [
      'S1 voter',
      'S2 voter',
      'S3 voter until the change is complete',
      'S4 not a member',
      'S5 not a member',
    ])
    await press(/^S4/u)
    expect(textsOf('[role=note]')).toEqual([
      'Another change is in progress, so a new one will be refused. This adds S4. A majority is 2 of 2 now, and 2 of 3 voters afterwards.',
    ])
    await press(/^Joint/u)
    await press(/^One at a time/u)
    await press(/^S1/u)
    expect(textsOf('[role=note]')).toEqual([
      'Another change is in progress, so a new one will be refused. This adds S4 and removes S1. A majority is 2 of 2 now, and 2 of 2 voters afterwards. This changes several voters, so one at a time will be refused.',
    ])
    await press(/^S2/u)
    await press(/^S4/u)
    expect(canChange()).toBe(false)
    await press('Cancel')
    await isClosed()
    expect(requests).toEqual([])
  })
})
