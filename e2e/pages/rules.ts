import type { Locator, Page } from '@playwright/test'

/** The list of rules, and the run that shows what one of them protects. */
export class RuleRun {
  readonly page: Page
  readonly band: Locator
  /** The name of the left branch in Compare. */
  readonly firstCompared: Locator

  constructor(page: Page) {
    this.page = page
    this.band = page.getByRole('group', { name: 'What this rule protects' })
    this.firstCompared = page.getByLabel('First branch').locator(':checked')
  }

  /** In the open dialog of settings. */
  async showWhatBreaks(rule: string): Promise<void> {
    await this.page.getByRole('tab', { name: 'Rules' }).click()
    await this.page.getByRole('link', { name: `Show what breaks without: ${rule}` }).click()
  }

  async choose(name: string): Promise<void> {
    await this.band.getByRole('button', { name }).click()
  }
}
