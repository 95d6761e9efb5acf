import { expect, type Locator, type Page } from '@playwright/test'

/** The fate of an entry, on the timeline or on a slide. */
export class FateLane {
  readonly lane: Locator
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
    this.lane = page.getByRole('region', { name: 'Fate of the entry' })
  }

  async ask(server: string, command: string): Promise<void> {
    await this.page.locator(`[data-entry^="${server}:"]`, { hasText: command }).first().click()
    await this.page.getByRole('button', { name: 'Will it survive?' }).click()
  }

  async pickFirstMoment(): Promise<void> {
    // After a long run it may be narrower than a pixel.
    await this.lane
      .getByTitle(/^Event/)
      .first()
      .dispatchEvent('click')
  }

  ringHeight(): Promise<number> {
    return this.page.locator('.react-flow').evaluate((stage) => stage.clientHeight)
  }

  async press(name: string): Promise<void> {
    await this.lane.getByRole('button', { name }).click()
  }

  async expectSurvival(share: 'all' | 'some' | 'none'): Promise<void> {
    const count = { all: '100', some: '[1-9]\\d?', none: '0' }[share]
    await expect(this.lane).toContainText(new RegExp(`survives in ${count} of 100 futures`))
  }
}
