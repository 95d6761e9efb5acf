import type { Locator, Page } from '@playwright/test'

/** The final test, and the sliders of the timing lesson. */
export class Exam {
  private readonly page: Page
  readonly score: Locator
  readonly repeatLinks: Locator
  /** What the runs of the timing lesson found. */
  readonly elections: Locator
  readonly randomExtra: Locator

  constructor(page: Page) {
    this.page = page
    this.score = page.getByRole('heading', { name: /of 12 right/ })
    this.repeatLinks = page.getByRole('link', { name: /^Repeat/ })
    this.elections = page.locator('[data-timing]').getByRole('status')
    this.randomExtra = page.getByRole('slider', { name: 'Random extra' })
  }

  /** A question in the list of results. */
  questionLink(number: number): Locator {
    return this.page.getByRole('link', { name: new RegExp(`^${number}\\. `) })
  }

  /** A server in the picture. */
  server(id: string): Locator {
    return this.page.locator(`button[data-server="${id}"]`)
  }
}
