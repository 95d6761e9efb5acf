import type { Locator, Page } from '@playwright/test'

import { openDebuggerTab } from './tabs'

/** The panel in which the user, while time is paused, chooses what happens next. */
export class ByHand {
  readonly next: Locator
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
    this.next = this.page.getByRole('list', { name: 'Next events' })
  }

  async open(): Promise<void> {
    await openDebuggerTab(this.page, 'Step')
  }

  row(words: string | RegExp): Locator {
    return this.next.getByRole('button', { name: words })
  }
}
