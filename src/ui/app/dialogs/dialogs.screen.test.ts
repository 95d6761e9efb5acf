import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { ruleNames } from '../../../core/raft/rule-table'
import { plainHeader } from '../../../core/world/testing/header'
import { loadOf } from '../../../playground/store/load-store'
import { speak } from '../../../playground/store/spoken-store'
import type { DialogName } from '../../../playground/store/selection-store'
import { controls, openApp, screen } from '../testing/open-app'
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
      'The algorithm. Each server runs all of Raft: elections, replication, snapshots, adding and removing servers, and reads.',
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

describe('What breaks without a rule', () => {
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
