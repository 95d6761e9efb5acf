import { createElement } from 'react'
import { createRoot, type Root } from 'react-dom/client'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { patiently } from '../../../core/lib/testing/patiently'
import type { MessageId } from '../../../core/server/messages'
import { s1, s2, s3 } from '../../../core/server/testing/servers'
import { select } from '../../../playground/store/selection-store'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { Request } from '../../../core/world/request'
import { plainHeader } from '../../../core/world/testing/header'
import { Inspector } from './Inspector'
import '../../parts/base.css'
import { StoresContext, openStores, type Stores } from '../../parts/stores'
import '../../parts/tokens.css'

let root: Root
let stores: Stores

beforeEach(async () => {
  stores = openStores(openSimulatedCluster(plainHeader), {})
  const element = document.createElement('div')
  document.body.append(element)
  root = createRoot(element)
  root.render(createElement(StoresContext, { value: stores }, createElement(Inspector)))
  await ask({ type: 'timeout', server: s1, timer: 'election' })
  await settle()
})

afterEach(() => {
  root.unmount()
  document.body.replaceChildren()
})

async function ask(request: Request): Promise<void> {
  await stores.cluster.request(request)
}

/** Delivers all messages and completes all writes until S1 leads. */
async function settle(): Promise<void> {
  for (let i = 0; i < 12; i++) await ask({ type: 'step' })
  await ask({ type: 'timeout', server: s3, timer: 'election' })
  for (let i = 0; i < 6; i++) await ask({ type: 'step' })
}

async function events(): Promise<readonly RecordedStep[]> {
  return stores.cluster.events(1, 1000)
}

async function eventWhere(isIt: (step: RecordedStep) => boolean): Promise<RecordedStep> {
  const found = (await events()).find(isIt)
  if (found === undefined) throw new Error('no such event in this run')
  return found
}

function look(event: number): void {
  select(stores.viewStore, { type: 'event', event })
}

const text = () => document.body.textContent ?? ''
const rows = (selector: string) =>
  [...document.querySelectorAll<HTMLElement>(selector)].map(({ textContent }) => textContent ?? '')

async function click(name: string): Promise<void> {
  const find = () => {
    const found = [...document.querySelectorAll('button')].find(
      (button) => button.textContent?.trim() === name || button.ariaLabel?.startsWith(name),
    )
    if (found === undefined) throw new Error(`no ${name}`)
    return found
  }
  const button = await patiently(find)
  button.click()
}

const selection = () => stores.viewStore.getState().selection

describe('the panel of an event', () => {
  it('says what happened, which line of Figure 2 decided, and what changed', async () => {
    const vote = await eventWhere(({ applied }) =>
      applied.decisions.some(({ type }) => type === 'voteGranted'),
    )
    look(vote.event)
    await patiently(() => expect(text()).toContain(`Event ${vote.event}`))
    await patiently(() => expect(text()).toContain('RequestVote RPC'))
    const [decided] = rows('li[data-decides="true"]')
    expect(decided).toContain('The candidate gets the vote')
    expect(decided).toContain('votedFor is null; both logs end at (0, term 0): granted')
    expect(rows('li[data-state="false"]')[0]).toContain('1 < 1 is false')
    expect(rows('dl > div').map((row) => row.replace(/\s+/g, ' '))).toContain('votedFornull → S1')
    expect(rows('h3').join(' ')).toContain('RequestVote from S1')
  })

  it('leads from a message that arrived to where it was sent, and on from there', async () => {
    const vote = await eventWhere(({ applied }) =>
      applied.decisions.some(({ type }) => type === 'voteGranted'),
    )
    const [taken] = vote.applied.taken
    look(vote.event)
    await click('Go to sending')
    const send = await patiently(() => {
      const chosen = selection()
      if (chosen?.type !== 'event' || chosen.event === vote.event) throw new Error('still there')
      return chosen.event
    })
    const sender = await eventWhere(({ event }) => event === send)
    expect(sender.applied.sent.map(({ id }) => id)).toContain(taken?.id)
    expect(stores.cluster.state().moment?.event).toBe(send)
    await click(`Go to the arrival of RequestVote to ${String(taken?.to)}`)
    await patiently(() => expect(selection()).toEqual({ type: 'event', event: vote.event }))
  })

  it('forks from there, and offers to do without what a person did', async () => {
    const chosen = await eventWhere(({ record }) => record.type === 'step')
    look(chosen.event)
    await patiently(() => expect(text()).toContain('Replay without this event'))
    await click(`Branch at ${chosen.event}`)
    await patiently(() => expect(stores.cluster.state().branches).toHaveLength(2))
    expect(stores.cluster.state().branches[1]?.parent?.event).toBe(chosen.event)
  })

  it('is reached from the list of events, and says so of an event that is not there', async () => {
    await click('Show every event')
    await patiently(() => expect(text()).toContain('Back to the story'))
    await patiently(() => expect(rows('ol [aria-current] button')).toContain('Why'))
    // The servers started before the page was drawn, so the list reads that from the recording.
    await patiently(() => expect(rows('ol li')[0]).toMatch(/S1 starts/))
    const all = [...document.querySelectorAll('ol li')]
    const [oldest] = all
    oldest?.querySelector('button')?.click()
    const event = parseInt(oldest?.textContent ?? '')
    // An event has a row for each of its sentences, and the last one is marked.
    const marked = all.findLast(({ textContent }) => parseInt(textContent) === event)
    await patiently(() => expect(marked?.ariaCurrent).toBe('step'))
    expect(stores.cluster.state().moment?.event).toBe(event)
    await stores.cluster.goTo(0)
    await patiently(() => expect(rows('ol [data-later=true]')).toHaveLength(all.length))
    await stores.cluster.backToPresent()
    await patiently(() => expect(rows('ol [aria-current] button')).toContain('Why'))
    await click('Why')
    await patiently(() => expect(selection()?.type).toBe('event'))
    await patiently(() => expect(text()).toMatch(/Event \d+/))
    look(99_999)
    await patiently(() => expect(text()).toContain('This branch has no such event.'))
  })

  it('is read as soon as it has happened', async () => {
    const { length } = await events()
    look(length + 1)
    await patiently(() => expect(text()).toContain('This branch has no such event.'))
    await ask({ type: 'step' })
    await patiently(() => expect(text()).not.toContain('This branch has no such event.'))
    expect(text()).toContain(`Event ${length + 1}`)
  })
})

describe('the panel of a message', () => {
  it('shows why it came to what it did, once it has arrived', async () => {
    const refused = await eventWhere(({ applied }) =>
      applied.taken.some(({ message, to }) => message.type === 'RequestVote' && to === s2),
    )
    const id: MessageId | undefined = refused.applied.taken[0]?.id
    if (id === undefined) throw new Error('it took a message')
    select(stores.viewStore, { type: 'message', id })
    await patiently(() => expect(text()).toContain('Arrival'))
    await patiently(() => expect(text()).toContain('RequestVote RPC'))
    expect(text()).toContain(`event ${refused.event}`)
  })
})
