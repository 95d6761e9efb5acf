import { expect, type Locator, type Page } from '@playwright/test'

import { openDebuggerTab } from './tabs'

/** The scenario editor of the debugger, and the results of its runs. */
export class Scenario {
  readonly text: Locator
  /** The underlined words of the text. */
  readonly underlined: Locator
  /** The matches of the search. */
  readonly found: Locator
  /** The words that the editor offers at the caret. */
  readonly choices: Locator
  /** The run's progress, or the first error in the text. */
  readonly state: Locator
  readonly errors: Locator
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
    this.text = page.getByRole('textbox', { name: 'Scenario' })
    this.underlined = this.text.locator('.cm-lintRange-error')
    this.found = this.text.locator('.cm-searchMatch')
    this.choices = page.getByRole('listbox', { name: 'Completions' }).getByRole('option')
    this.state = page.locator('#scenario-state')
    this.errors = page.getByRole('region', { name: 'Errors in the text' }).getByRole('listitem')
  }

  async show(): Promise<void> {
    await openDebuggerTab(this.page, 'Scenario')
    await this.text.waitFor()
  }

  /** `fill` would select in the DOM, and CodeMirror may restore its own selection before the text arrives. */
  async replaceText(text: string): Promise<void> {
    await this.text.press('ControlOrMeta+a')
    await this.page.keyboard.insertText(text)
  }

  /** The editor shows this text. Only the lines in sight can be checked. */
  async expectText(expected: string | RegExp): Promise<void> {
    const lines = this.text.locator('.cm-line')
    const shown = expect.poll(async () => (await lines.allTextContents()).join('\n'))
    await (typeof expected === 'string' ? shown.toBe(expected) : shown.toMatch(expected))
  }

  /** Opens one of the examples by its title. */
  async open(title: string): Promise<void> {
    await this.button('Examples').click()
    await this.page.getByRole('menuitem', { name: title, exact: true }).click()
  }

  /** Opens the first of the drafts that have this title. */
  async openDraft(title: string): Promise<void> {
    await this.page.getByRole('button', { name: 'Your drafts' }).click()
    await this.page
      .getByRole('menuitem', { name: `${title}, ` })
      .first()
      .click()
  }

  button(name: string): Locator {
    return this.page.getByRole('button', { name, exact: true })
  }

  async run(): Promise<void> {
    await this.button('Run').click()
  }

  /** Presses "Copy link" and returns the clipboard's text. */
  async copyLink(): Promise<string> {
    await this.page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await this.button('Copy link').click()
    await this.button('Link copied').waitFor()
    return this.page.evaluate(() => navigator.clipboard.readText())
  }
}
