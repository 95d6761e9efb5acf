import { expect, type Locator, type Page } from '@playwright/test'

import type { RaftPage } from './raft-page'

/** The window of a server, which runs in it. */
export class ServerWindow {
  readonly page: Page
  readonly values: Locator

  constructor(page: Page) {
    this.page = page
    this.values = page.getByRole('list', { name: 'Values' })
  }

  /** Pops a server out as a person does, and waits until it runs in its window. */
  static async popOut({ page, screen }: RaftPage, server: string): Promise<ServerWindow> {
    // The last window is in front of it.
    await page.bringToFront()
    await screen.server(server).click()
    await screen.unfold('More')
    const opening = page.context().waitForEvent('page')
    await screen.button('Pop out').click()
    const opened = new ServerWindow(await opening)
    await opened.expectRunning(server)
    return opened
  }

  /** Pops all servers out at once. Their windows come in any order. */
  static async popOutAll({ page, screen }: RaftPage, count: number): Promise<ServerWindow[]> {
    await page.bringToFront()
    await expect(screen.servers).toHaveCount(count)
    await screen.press('Control+k')
    await screen.wanted.fill('pop out all')
    const opened: Page[] = []
    page.context().on('page', (each) => opened.push(each))
    await screen.press('Enter')
    await expect.poll(() => opened).toHaveLength(count)
    return opened.map((each) => new ServerWindow(each))
  }

  /** Expects that the server's thread belongs to this window, and that the window shows it. */
  async expectRunning(server = 'S\\d'): Promise<void> {
    const running = new RegExp(`^${server} (follower|(pre-)?candidate|leader)$`)
    await expect.poll(() => this.page.workers()).toHaveLength(1)
    await expect(this.page).toHaveTitle(running)
  }

  async expectWords(words: string | RegExp): Promise<void> {
    await expect(this.page.getByText(words)).toBeVisible()
  }
}
