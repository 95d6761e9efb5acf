import { expect, type Locator, type Page } from '@playwright/test'

import type { RaftPage } from './raft-page'
import { openDebuggerTab } from './tabs'

/** The panel in which the user, while time is paused, chooses what happens next. */
export class ByHand {
  readonly next: Locator
  readonly stopWhen: Locator
  readonly stopped: Locator
  private readonly page: Page
  private readonly raft: RaftPage

  constructor(raft: RaftPage) {
    this.raft = raft
    this.page = raft.page
    this.next = this.page.getByRole('list', { name: 'Next events' })
    this.stopWhen = this.page.getByRole('region', { name: 'Breakpoints' })
    this.stopped = this.page.getByRole('group', { name: 'Paused at breakpoint' })
  }

  async open(): Promise<void> {
    await openDebuggerTab(this.page, 'Step')
  }

  row(words: string | RegExp): Locator {
    return this.next.getByRole('button', { name: words })
  }

  /**
   * Opens a row and presses one of its buttons. Resolves once the event has happened. Uses the keyboard: on a
   * busy machine the browser sometimes doesn't turn a press and a release on the same button into a click.
   */
  async act(words: string | RegExp, action: string): Promise<void> {
    await this.listStands()
    const row = this.row(words).first()
    if ((await row.getAttribute('aria-expanded')) !== 'true') await row.press('Enter')
    await this.happens(async () => {
      await this.next.getByRole('button', { name: action, exact: true }).press('Enter')
    })
  }

  /** Takes the first event of the list, whatever it is, until the condition is true. */
  async stepUntil(isReached: () => Promise<boolean>): Promise<void> {
    for (let steps = 0; steps < 200; steps++) {
      if (await isReached()) return
      await this.listStands()
      await this.act(/, the next step$/, await this.firstAction())
    }
    throw new Error('Not so after 200 events.')
  }

  async stopWhenLeader(server: string): Promise<void> {
    await openDebuggerTab(this.page, 'Breakpoints')
    await this.stopWhen.getByRole('button', { name: 'Add…' }).click()
    await this.stopWhen
      .getByLabel('When', { exact: true })
      .selectOption({ label: 'a server becomes …' })
    await this.stopWhen.getByLabel('Server').selectOption(server)
    await this.stopWhen.getByLabel('Role').selectOption('leader')
    await this.stopWhen.getByRole('button', { name: 'Add breakpoint' }).click()
    await expect(this.stopWhen).toContainText(`${server} becomes leader`)
    await this.open()
  }

  /** From now on, the test decides when each write completes or is lost. */
  async holdWrites(): Promise<void> {
    await this.page.getByRole('button', { name: 'manual', exact: true }).click()
    await expect(this.page.getByRole('button', { name: 'manual', exact: true })).toHaveAttribute(
      'aria-pressed',
      'true',
    )
  }

  /**
   * Waits until the list stops changing. The page draws once a frame, so a click could hit a row that is gone.
   */
  private async listStands(): Promise<void> {
    // While time is paused, a request waits for the step in progress.
    if ((await this.raft.state()).mode === 'paused') await this.raft.pause()
    await this.page.evaluate(async () => {
      for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame)
    })
  }

  private async firstAction(): Promise<string> {
    const row = this.row(/, the next step$/)
    if ((await row.getAttribute('aria-expanded')) !== 'true') await row.click()
    const item = this.next
      .getByRole('listitem')
      .filter({ has: this.page.getByRole('button', { name: /, the next step$/ }) })
    return item.getByRole('button').nth(1).innerText()
  }

  private async happens(what: () => Promise<void>): Promise<void> {
    const { event } = await this.raft.debug.where()
    await what()
    await expect.poll(() => this.hasHappenedSince(event), { intervals: [20] }).toBe(true)
  }

  /**
   * Whether an event happened that isn't only bookkeeping: a new branch begins with a record of its speed and
   * with hashes.
   */
  private async hasHappenedSince(event: number): Promise<boolean> {
    const now = await this.raft.debug.where()
    return this.page.evaluate(
      async ([from, to]) => {
        const steps = await window.raft.debug.events(from + 1, to)
        return steps.some(({ record }) => record.type !== 'speed' && record.type !== 'hash')
      },
      [event, now.event] as const,
    )
  }
}
