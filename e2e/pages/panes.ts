import type { Locator, Page } from '@playwright/test'

/** The panes around the picture, and what the logs show in theirs. */
export class Panes {
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  splitter(title: string): Locator {
    return this.page.getByRole('separator', { name: `Size of ${title}`, exact: true })
  }

  /** The distance of a splitter from the left edge of the window. */
  async placeOf(title: string): Promise<number> {
    const box = await this.splitter(title).boundingBox()
    return Math.round(box?.x ?? Number.NaN)
  }

  async drag(title: string, by: number): Promise<void> {
    const x = (await this.placeOf(title)) + 4
    await this.page.mouse.move(x, 120)
    await this.page.mouse.down()
    await this.page.mouse.move(x + by, 120, { steps: 3 })
    await this.page.mouse.up()
  }

  /** The cells that are drawn of a server's log. */
  entriesOf(server: string): Locator {
    return this.page.locator(`[data-entry^="${server}:"]`)
  }

  /** The texts in the logs that don't fit into their cells. */
  clippedTexts(): Promise<readonly string[]> {
    return this.page
      .locator('[data-entry] > span > span, [data-values] > div')
      .evaluateAll((texts) =>
        texts.filter((text) => text.scrollWidth > text.clientWidth).map((text) => text.textContent),
      )
  }
}
