import { createElement } from 'react'
import { createRoot, type Root } from 'react-dom/client'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { page } from 'vitest/browser'

import { ruleNames } from '../../../core/raft/rule-table'
import { patiently } from '../../../core/lib/testing/patiently'
import { sampleChange } from '../../../core/world/testing/sample-change'
import { continueWorld } from '../../../runtime/cluster/testing/continue-world'
import type { Request } from '../../../core/world/request'
import { App } from '../../app/App'
import '../../parts/base.css'
import { StoresContext, openStores } from '../../parts/stores'
import '../../parts/tokens.css'

let root: Root
const asked: Request[] = []

beforeEach(async () => {
  await page.viewport(1280, 720)
  const simulated = await continueWorld(sampleChange())
  const cluster = {
    ...simulated,
    request: (request: Request) => {
      asked.push(request)
      return simulated.request(request)
    },
  }
  const element = document.createElement('div')
  document.body.append(element)
  root = createRoot(element)
  const stores = openStores(cluster, {})
  root.render(createElement(StoresContext, { value: stores }, createElement(App)))
  const isThere = () => expect(all('button[data-server]')).toHaveLength(7)
  await patiently(isThere)
})

afterEach(() => {
  root.unmount()
  document.body.replaceChildren()
  asked.length = 0
})

function all(selector: string): readonly HTMLElement[] {
  return [...document.querySelectorAll<HTMLElement>(selector)]
}

/** Clicks the element with this name once it exists. */
async function click(name: string, within = 'body'): Promise<void> {
  const find = () => {
    const named = all(`${within} :is(button, label, summary)`).find(
      ({ textContent, ariaLabel }) => textContent.trim() === name || ariaLabel === name,
    )
    if (named === undefined) throw new Error(`no ${name}`)
    return named
  }
  const found = await patiently(find)
  found.click()
}

const tools = '[aria-label=Tools]'
const text = (selector: string) => all(selector).map(({ textContent }) => textContent.trim())

describe('a change of members', () => {
  it('draws a line around each half, and says what each needs', () => {
    expect(all('path[data-half]').map(({ dataset }) => dataset['half'])).toEqual([
      'old',
      'new',
      'old',
      'new',
    ])
    expect(text('[aria-label="Joint consensus"] li')).toEqual([
      'old majority 2 of 3',
      'new majority 2 of 3',
    ])
  })

  it('draws each server by its own log, and says what the leader’s log makes of it', () => {
    const roles = all('button[data-server]').map(({ dataset }) => dataset['role'])
    expect(roles).toEqual([
      'leader',
      'follower',
      'preCandidate',
      'follower',
      'outside',
      'outside',
      'outside',
    ])
    const roleCells = all('[data-field=role]:is([data-row=S5], [data-row=S6])')
    expect(roleCells.map(({ title }) => title)).toEqual([
      expect.stringContaining('voter in S1’s log'),
      expect.stringContaining('learner in S1’s log'),
    ])
  })

  it('adds servers', async () => {
    await click('More', tools)
    await click('Add server')
    await click('More', tools)
    await click('Members…')
    await click('Add learner')
    expect(asked).toEqual([
      { type: 'addServer', as: 'voter' },
      { type: 'addServer', as: 'learner' },
    ])
  })

  it('is chosen in a dialog', async () => {
    await click('More', tools)
    await click('Members…')
    await click('Change voters…')
    await click('S7 not a member', 'dialog')
    await click('S4 voter', 'dialog')
    await patiently(() =>
      expect(text('dialog p').join(' ')).toContain('This adds S7 and removes S4.'),
    )
    await click('Change', 'dialog')
    expect(asked).toEqual([
      { type: 'changeVoters', server: null, how: 'joint', voters: ['S1', 'S5', 'S7'] },
    ])
    await patiently(() => expect(all('dialog[open]')).toEqual([]))
  })

  it('is at hand in the menu of each server', async () => {
    const choices = [
      ['S6', 'Promote'],
      ['S7', 'Add'],
      ['S2', 'Remove'],
      ['S2', 'Make leader'],
      ['S2', 'Take a snapshot'],
      ['S1', 'Make S4 leader'],
    ]
    for (const [server, action] of choices) {
      all(`button[data-server="${server}"]`)[0]?.click()
      await click(`More: ${server}`)
      await click(`${action}: ${server}`)
      await patiently(() => expect(all('[aria-label=Selection]')).toEqual([]))
    }
    expect(asked).toEqual([
      { type: 'promote', server: 'S6' },
      { type: 'promote', server: 'S7' },
      { type: 'removeServer', server: 'S2' },
      { type: 'transfer', server: null, to: 'S2' },
      { type: 'snapshot', server: 'S2' },
      { type: 'transfer', server: 'S1', to: 'S4' },
    ])
  })
})

describe('a disk', () => {
  it('suffers in a crash what was chosen', async () => {
    all('button[data-server="S2"]')[0]?.click()
    await click('More', '[aria-label=Inspector]')
    await click('Crash with this fault')
    const select = all('select[aria-label="Disk fault"]')[0]
    if (!(select instanceof HTMLSelectElement)) throw new Error('no choice')
    select.value = 'loseVote'
    select.dispatchEvent(new Event('change', { bubbles: true }))
    await patiently(() => expect(document.body.textContent).toContain('vote twice in one term'))
    await click('Crash with this fault')
    expect(asked).toEqual([
      { type: 'crash', server: 'S2', fault: { type: 'loseEntries', count: 1 } },
      { type: 'crash', server: 'S2', fault: { type: 'loseVote' } },
    ])
  })
})

describe('options and rules', () => {
  it('are switched in their dialog', async () => {
    await click('More', tools)
    await click('Settings…', tools)
    await click('Pre-vote', 'dialog')
    await click('Rules', 'dialog')
    await click('A restarted server remembers its vote', 'dialog')
    expect(asked).toEqual([
      { type: 'setOptions', options: { preVote: false } },
      { type: 'setRule', rule: 'rememberVote', isOn: false },
    ])
    // A dialog opens right after it is drawn.
    await patiently(() =>
      expect(all('dialog[open] input[role=switch]')).toHaveLength(ruleNames.length),
    )
  })
})
