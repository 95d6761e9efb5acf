import { describe, expect, it } from 'vitest'
import { page, userEvent } from 'vitest/browser'

import {
  actOn,
  button,
  choose,
  openSite,
  server,
  showsTexts,
  type OpenedSite,
} from '../../app/testing/open-site'
import { runFor } from '../../app/testing/run-for'
import staleLink from '../../../playground/testing/stale-read.link.txt?raw'

const headline = page.getByTestId('headline')
const sentence = page.getByTestId('sentence')
const link = (ends: string) => button(new RegExp(`^Link ${ends}`, 'u'))
const card = (command: string) => button(new RegExp(`^Client \\w+, ${command}`, 'u'))
const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)]
const holding = (selector: string, words: string) =>
  all(selector).filter(({ textContent }) => textContent.includes(words))
const entriesWith = (id: string, command: string) => holding(`[data-entry^="${id}:"]`, command)

/** Waits until the first of these elements is wholly in view. */
async function isWhole(find: () => readonly HTMLElement[]): Promise<void> {
  await expect.poll(() => find()[0]).toBeInViewport({ ratio: 1 })
}

async function openWithLeader(): Promise<OpenedSite> {
  const site = await openSite('#/sandbox')
  await site.raft.timeout('S1', 'election')
  await runFor(site, 200)
  await expect.element(server('S1')).toHaveAttribute('data-role', 'leader')
  return site
}

/** The visible controls. The ring, the logs, the story, the tabs and the timeline count once each. */
function visibleControls(): readonly string[] {
  const groups =
    '[aria-label=Servers], [role=grid], [aria-label=Story], [role=tablist], [role=slider]'
  const visible = all(
    'button, a[href], input, select, textarea, summary, [role=slider], [role=grid]',
  ).filter((one) => one.checkVisibility({ visibilityProperty: true }))
  const counted = new Set(visible.map((one) => one.closest(groups) ?? one))
  return [...counted].map((one) => one.ariaLabel ?? one.textContent)
}

/** Clicks Back until the large sentence has these words. Returns the number of clicks. */
async function backTo({ raft }: OpenedSite, words: RegExp): Promise<number> {
  for (let clicks = 0; ; clicks++) {
    await raft.settled()
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame)
    if (words.test(sentence.element().textContent)) return clicks
    const { event } = raft.where()
    await button('Previous step').click()
    await expect.poll(() => raft.where().event).toBeLessThan(event)
  }
}

describe('the main actions', () => {
  it('are in view among at most 28 controls', async () => {
    const site = await openWithLeader()
    const tools = page.getByRole('group', { name: 'Tools' })
    await isWhole(() => all('#command-line'))
    for (const name of ['Crash', 'Partition', 'Drop'])
      await expect.element(tools.getByRole('button', { name })).toBeInViewport({ ratio: 1 })
    const controls = visibleControls()
    expect(controls).toContain('Send')
    expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(28)

    await button('Send').click()
    await runFor(site, 400)
    await expect.element(button(/^Client C1, put x=1 at S\d, done, index \d+$/u)).toBeVisible()
    await showsTexts('[data-values]', Array<string>(5).fill('x=1'))
    await isWhole(() => entriesWith('S3', 'x=1'))

    await choose('Drop', 'Drop 10 % of messages')
    await expect.element(button('10 % dropped between servers: heal')).toBeVisible()
  })

  it('are on the server, the link and the message', async () => {
    await openSite('#/sandbox')
    const flights = page.getByRole('list', { name: 'Messages in flight' })
    const message = flights.getByRole('button', { name: 'S1 to S2' })
    const faults = () => holding('[data-fault]', 'S3–S4').map(({ textContent }) => textContent)
    async function openLinkMenu(): Promise<void> {
      ;(link('S3–S4').element() as HTMLElement).focus()
      await userEvent.keyboard('{Enter}')
    }
    await actOn('S1', 'Time out')
    await message.click()
    await button('Drop this message').click()
    await expect.element(message).not.toBeInTheDocument()

    await openLinkMenu()
    await button('Drop half: this link').click()
    await expect.poll(faults).toEqual(['S3–S4: 50 % dropped'])
    await openLinkMenu()
    await expect.element(button('Drop none: this link')).toBeVisible()
    await choose('Partition', 'Heal all')
    await expect.element(link('S3–S4')).toMatchTextContent(/^Link S3–S4$/u)
    await expect.poll(faults).toEqual([])
    await button('Cut: this link').click()
    await expect.element(headline).toMatchTextContent('S3–S4 cut')

    await actOn('S2', 'Isolate')
    await expect.element(headline).toMatchTextContent('5 links are cut')
    await actOn('S2', 'Reconnect')
    await expect.element(headline).toMatchTextContent('S3–S4 cut')
    await actOn('S2', 'Put here')
    await expect.element(button(/^Client C1, put x=1 at S2, waits/u)).toBeVisible()
    await actOn('S2', 'Crash')
    await expect.element(button('S2 crashed: restart')).toBeVisible()
    await actOn('S2', 'Restart')
    await expect.element(server('S2')).toHaveAttribute('data-role', 'follower')
  })
})

it('in Present: partition, a write on each side, heal, the replaced entry, and back', async () => {
  const site = await openWithLeader()
  const lost = () => entriesWith('S1', 'x=2')
  await button('Present').click()
  await expect.element(button('Stop presenting')).toBeVisible()
  await button('Send').click()
  await runFor(site, 400)
  await expect.element(card('put x=1')).toMatchTextContent('done')

  await choose('Partition', 'Cut off the leader with a minority')
  await site.cluster.runUntil({ type: 'predicate', text: 'leaders == 2' })
  await runFor(site, 100)
  const rival = site.raft.state().servers.findLast(({ role }) => role === 'leader')?.id
  await actOn('S1', 'Put here')
  await runFor(site, 100)
  await isWhole(lost)
  await button(/^Send: to /u).click()
  await page.getByRole('menu').getByText(`${rival} only`).click()
  await button('Send').click()
  await runFor(site, 200)
  await expect.element(card(`put x=3 at ${rival}`)).toMatchTextContent('done')
  await expect.element(card('put x=2 at S1')).toHaveAttribute('data-state', 'waiting')

  await button(/^partition .*: heal$/u).click()
  await runFor(site, 200)
  await isWhole(() => entriesWith('S1', 'x=3'))
  expect(lost()).toEqual([])
  await expect.element(card('put x=2')).toMatchTextContent('replaced')
  const { clientWidth, clientHeight, scrollWidth, scrollHeight } = document.documentElement
  expect([scrollWidth, scrollHeight]).toEqual([clientWidth, clientHeight])

  let steps = await backTo(site, /S1.* replaces? x=2 /u)
  await isWhole(() => holding('[data-aside=S1] [data-mark=gone]', 'x=2'))
  steps += await backTo(site, new RegExp(`${rival} stores x=3 .* committed`, 'u'))
  await isWhole(lost)
  steps += await backTo(site, /^A partition splits the network/u)
  await expect.poll(lost).toEqual([])
  expect(steps).toBeLessThanOrEqual(10)
})

it('all servers are wholly on the stage of a small laptop', async () => {
  await openWithLeader()
  for (const id of ['S1', 'S2', 'S3', 'S4', 'S5'])
    await expect.element(server(id)).toBeInViewport({ ratio: 0.99 })
})

it('the votes of an election in detail open in view on a small laptop', async () => {
  await openSite('#/demo/election?panel=story')
  await button('Stop presenting').click()
  const tables = () => all('[aria-label=Story] table')
  await button('Votes').first().click()
  await isWhole(tables)
  await button('Votes').first().click()
  await expect.poll(tables).toEqual([])

  // At the story's lower edge, there is no room for the votes unless it scrolls.
  button('Votes').last().element().scrollIntoView({ block: 'end' })
  await button('Votes').last().click()
  await isWhole(tables)
})

describe('on a phone', () => {
  it('no menu covers its server', async () => {
    await openSite('#/sandbox', { size: [390, 844] })
    for (const id of ['S1', 'S2', 'S3', 'S4', 'S5']) {
      await server(id).click()
      await expect.element(button(`More: ${id}`)).toBeVisible()
      // A trial fails if another element would get the click.
      await server(id).click({ trial: true })
      await button(`More: ${id}`).click()
      await expect.element(button(`Freeze: ${id}`)).toBeVisible()
      await server(id).click()
      await expect.element(button(`Freeze: ${id}`)).not.toBeInTheDocument()
    }
  })

  it('the way back from a “what if” shares one row with the time controls', async () => {
    await openSite('#/demo/split-vote?panel=story', { size: [390, 844] })
    function middleOf(name: string): number {
      const { y, height } = button(name).element().getBoundingClientRect()
      return y + height / 2
    }
    await actOn('S3', 'Crash')
    await expect.element(button('Back to the demo')).toBeVisible()
    expect(middleOf('Next step')).toBe(middleOf('Back to the demo'))
  })

  it.each([844, 700])('a long verdict leaves room for the menu, %i pixels wide', async (width) => {
    const { raft } = await openSite('#/sandbox', { size: [width, 390] })
    await raft.open(staleLink)
    await raft.goTo(1)
    await showsTexts('[data-testid=verdict-invariants]', ['later: a read was wrong'])
    const menu = page.getByRole('banner').getByRole('button').last()
    await expect.element(menu).toBeInViewport({ ratio: 0.99 })
  })
})

describe('the logs at 1280×720', () => {
  it.each([2, 9])('show all eight commands after %i elections, also beside Why', async (terms) => {
    const { raft } = await openSite('#/sandbox')
    const commands = Array.from({ length: 8 }, (_, i) => `${'xyz'[i % 3]}=${i}`)
    const lines = [
      'cluster S1 S2 S3 S4 S5',
      'opt noop=true',
      'ready',
      ...Array.from({ length: terms }, (_, i) => `timeout S${((terms - i - 1) % 5) + 1}\nsettle`),
      ...commands.map((command, i) => `put A${i} ${command} @S1\nsettle`),
    ]
    await raft.scenario(lines.join('\n'))
    const texts = 'td[data-server=S1] [data-quiet=false]'
    await showsTexts(texts, commands)
    await button('Why').first().click()
    await showsTexts(texts, commands)
  })

  it('of nine servers fit beside the ring, however long they are', async () => {
    const site = await openSite('#/sandbox')
    await site.raft.scenario(
      'cluster S1 S2 S3 S4 S5 S6 S7 S8 S9\nopt noop=true\ntimeout S1\nsettle',
    )
    for (let i = 0; i < 30; i++) void site.raft.ask.put(`k${i}`, `${170 + i}`)
    await runFor(site, 400)
    expect(Object.keys(site.raft.state().servers[8]?.values ?? {})).toHaveLength(30)
    await isWhole(() => all(`[data-entry="S9:${site.raft.state().servers[8]?.lastIndex}"]`))
    await isWhole(() => all('[data-entry^="S9:"]').slice(8))
    await isWhole(() => all('[data-entry^="S9:"]'))
    const clipped = all('[data-entry] > span > :is(b, span), [data-values] span').filter((text) => {
      const cell = text.closest('[data-entry] > *, [data-values] > *')?.getBoundingClientRect()
      const { left, right } = text.getBoundingClientRect()
      return cell === undefined || left < cell.left || right > cell.right
    })
    expect(clipped.map(({ textContent }) => textContent)).toEqual([])
    await page.getByTitle('Show the older entries').first().click()
    await isWhole(() => all('[data-entry="S9:1"]'))
  })
})
