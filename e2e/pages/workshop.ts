import type { Locator, Page } from '@playwright/test'

/** The page on which the learner writes a Raft. */
export class Workshop {
  readonly code: Locator
  /** The lines of the code that did or decided the mistake. */
  readonly highlighted: Locator
  readonly headline: Locator
  readonly verdict: Locator
  readonly runButton: Locator
  readonly main: Locator
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
    this.code = page.getByRole('textbox', { name: 'Code' })
    this.highlighted = page.locator('.cm-line.next')
    this.headline = page.getByTestId('workshop-verdict')
    this.verdict = page.getByRole('region', { name: 'Verdict' })
    this.runButton = page.getByTitle('Ctrl Enter')
    this.main = page.getByRole('main')
  }

  /** Presses a button or follows a link. */
  async press(name: string | RegExp): Promise<void> {
    await this.page
      .getByRole('button', { name })
      .or(this.page.getByRole('link', { name }))
      .press('Enter')
  }

  /** Types above the first line. */
  async prepend(text: string): Promise<void> {
    await this.code.press('ControlOrMeta+Home')
    await this.page.keyboard.type(text)
  }

  /** Finds a text with the editor's search, and types over it. */
  async replace(old: string, text: string): Promise<void> {
    await this.code.press('ControlOrMeta+f')
    await this.page.keyboard.type(old)
    await this.page.keyboard.press('Enter')
    await this.page.keyboard.press('Escape')
    await this.page.keyboard.type(text)
  }

  async copyLink(): Promise<string> {
    await this.page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await this.press(/^File$/)
    await this.press('Copy link')
    await this.page.getByRole('button', { name: 'Link copied' }).press('Escape')
    return this.page.evaluate(() => navigator.clipboard.readText())
  }
}
