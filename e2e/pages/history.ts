import type { Locator, Page } from '@playwright/test'

/** A history: in the sandbox, in a lesson, or of a file. */
export class HistoryView {
  readonly verdict: Locator
  readonly operations: Locator
  readonly problem: Locator
  readonly firstValue: Locator
  readonly toSandbox: Locator

  constructor(page: Page) {
    this.verdict = page.getByTestId('history-verdict')
    this.operations = page.locator('[data-operation] > title')
    this.problem = page.getByRole('main').getByRole('alert')
    this.firstValue = page.getByLabel('First value of every key')
    this.toSandbox = page.getByRole('link', { name: 'Sandbox' })
  }
}
