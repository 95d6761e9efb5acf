import type { Locator, Page } from '@playwright/test'

/** What the logs show in their part of the screen. */
export class Panes {
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  /** The cells that are drawn of a server's log. */
  entriesOf(server: string): Locator {
    return this.page.locator(`[data-entry^="${server}:"]`)
  }

  /** The texts in the logs that don't fit into their cells. */
  clippedTexts(): Promise<readonly string[]> {
    return this.page
      .locator('[data-entry] > span:not([data-mark]), [data-values] > div')
      .evaluateAll((texts) =>
        texts.filter((text) => text.scrollWidth > text.clientWidth).map((text) => text.textContent),
      )
  }
}
