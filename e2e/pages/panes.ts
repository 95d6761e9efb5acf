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
    // `evaluateAll` finds and measures in two steps, between which React may remove a text.
    return this.page.evaluate(() =>
      [...document.querySelectorAll('[data-entry] :is(b, small), [data-values] span')].flatMap(
        (text) => {
          const cell = text.closest('[data-entry] > *, [data-values] > *')?.getBoundingClientRect()
          const { left, right } = text.getBoundingClientRect()
          const fits = cell !== undefined && left >= cell.left && right <= cell.right
          return fits ? [] : [text.textContent]
        },
      ),
    )
  }
}
