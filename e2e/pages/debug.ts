import { expect, type Locator, type Page } from '@playwright/test'

import type { Whereabouts } from '../../src/playground/api/debug-by-name'
import { serverId, type Timer } from '../../src/core/raft/index'
import { openDebuggerTab } from './tabs'

/** Selects messages by type, sender and receivers. A field that is missing matches everything. */
export interface MessageFilter {
  readonly types: readonly string[]
  readonly from?: string
  readonly to?: readonly string[]
}

/** Controls a cluster whose time is paused: its messages, timers and branches. */
export class Debug {
  readonly list: Locator
  readonly compare: Locator
  readonly first: Locator
  readonly second: Locator
  readonly firstName: Locator
  readonly secondName: Locator
  readonly differencesOnly: Locator
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
    this.list = page.getByRole('list', { name: 'Branches' })
    this.compare = page.getByRole('region', { name: 'Compare' })
    this.first = this.compare.getByRole('combobox', { name: 'First branch' })
    this.second = this.compare.getByRole('combobox', { name: 'Second branch' })
    this.firstName = this.first.locator('option:checked')
    this.secondName = this.second.locator('option:checked')
    this.differencesOnly = this.compare.getByRole('button', { name: 'Differences only' })
  }

  /** Begins a new branch at the moment that is shown, with its key. */
  async branchHere(): Promise<void> {
    const { branch } = await this.where()
    await this.page.getByRole('slider', { name: 'Steps of the story' }).press('f')
    await expect.poll(async () => (await this.where()).branch).not.toBe(branch)
  }

  async where(): Promise<Whereabouts> {
    return this.page.evaluate(() => window.raft.where())
  }

  async goTo(event: number, branch?: string): Promise<void> {
    await this.page.evaluate(([at, id]) => window.raft.goTo(at, id), [event, branch] as const)
  }

  /** Waits until the page shows the present, not a past event. */
  async untilPresent(): Promise<void> {
    await expect.poll(async () => (await this.where()).isPast).toBe(false)
  }

  async fire(server: string, timer: Timer = 'election'): Promise<void> {
    await this.page.evaluate(([id, which]) => window.raft.timeout(id, which), [
      server,
      timer,
    ] as const)
  }

  /** Sends a put to one server, without retries. */
  async give(server: string, key: string, value: string): Promise<void> {
    const as = { client: `${key}-${value}`, serial: 1 }
    const put = { type: 'put', key, value, server: serverId(server), mode: null, as } as const
    await this.page.evaluate((request) => window.raft.request(request), put)
  }

  /** Delivers the messages in flight that match. Messages that they cause are not delivered. */
  async deliver(which: MessageFilter): Promise<void> {
    await this.handle('deliver', which)
  }

  async drop(which: MessageFilter): Promise<void> {
    await this.handle('drop', which)
  }

  /** Delivers messages between servers, and those that they cause, until none are in flight. */
  async settle(): Promise<void> {
    await this.page.evaluate(async () => {
      for (let delivered = 0; delivered < 1000; delivered++) {
        const [oldest] = window.raft
          .state()
          .messages.filter(({ from, to }) => /^S\d$/.test(from) && /^S\d$/.test(to))
          .toSorted((a, b) => a.place - b.place)
        if (oldest === undefined) return
        await window.raft.deliver(oldest.id)
      }
      throw new Error('The servers never stop talking.')
    })
  }

  /** The terms of the entries in each server's log, by server. */
  async logs(): Promise<Readonly<Record<string, string>>> {
    return this.page.evaluate(() =>
      Object.fromEntries(
        window.raft
          .state()
          .servers.map(({ id, log }) => [id, log.map(({ term }) => term).join(',')]),
      ),
    )
  }

  /** Switches the view of the stage with its menu. */
  async show(view: 'Ring' | 'Space-time' | 'Compare'): Promise<void> {
    await this.page.getByRole('button', { name: /^View: / }).click()
    await this.page.getByRole('menuitemradio', { name: view }).click()
  }

  async openBranches(): Promise<void> {
    await openDebuggerTab(this.page, 'Branches')
  }

  branch(name: string): Locator {
    return this.list.getByRole('button', {
      name: new RegExp(`^${name.replaceAll(/[()]/g, String.raw`\$&`)} `),
    })
  }

  /** Renames a branch with the keyboard. */
  async rename(name: string, other: string): Promise<void> {
    await this.branch(name).focus()
    await this.page.keyboard.press('F2')
    await this.list.getByRole('textbox', { name: `Name of ${name}` }).fill(other)
    await this.page.keyboard.press('Enter')
    await expect(this.branch(other)).toBeFocused()
  }

  async showEnd(name: string): Promise<void> {
    await this.branch(name).click()
    await this.action('Show end').click()
  }

  action(name: string): Locator {
    return this.list.getByRole('button', { name })
  }

  verdictOfCompare(): Locator {
    return this.compare.locator('[data-outcome]')
  }

  /** The terms of a server's log at the end of the left or the right branch. */
  endOf(server: string, side: 'left' | 'right'): Locator {
    const place = side === 'left' ? 'a' : 'b'
    return this.compare.locator(`tr[data-server="${server}"] td[data-side="${place}"]`)
  }

  /** The rows of the comparison by kind: events in both branches, in one, or in a different form. */
  rows(kind: 'both' | 'differs' | 'onlyA' | 'onlyB'): Locator {
    return this.compare.locator(`tr[data-row="${kind}"]`)
  }

  /** Presses a key several times. Waits after each press until the page shows another event. */
  async press(key: string, times: number): Promise<void> {
    for (let i = 0; i < times; i++) {
      const { event } = await this.where()
      await this.page.keyboard.press(key)
      await expect.poll(async () => (await this.where()).event, { intervals: [10] }).not.toBe(event)
      // One press may add more than one record.
      await this.page.evaluate(() => window.raft.settled())
    }
  }

  /** The event with this text in the comparison. */
  eventOf(words: string): Locator {
    return this.compare.getByRole('button', { name: words })
  }

  private async handle(
    verb: 'deliver' | 'drop',
    { types, from, to }: MessageFilter,
  ): Promise<void> {
    await this.page.evaluate(
      async ({ what, wanted }) => {
        const found = window.raft
          .state()
          .messages.filter(
            (flying) =>
              wanted.types.includes(flying.message.type) &&
              (wanted.from ?? flying.from) === flying.from &&
              (wanted.to ?? [flying.to]).includes(flying.to),
          )
          .toSorted((a, b) => a.place - b.place)
        if (found.length === 0) throw new Error(`Nothing to ${what}.`)
        for (const { id } of found) await window.raft[what](id)
      },
      { what: verb, wanted: { types, from, to } },
    )
  }
}
