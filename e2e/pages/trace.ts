import { readFileSync } from 'node:fs'

import type { Locator, Page } from '@playwright/test'

export const sampleTrace = readFileSync(
  new URL('../../src/lab/judge/trace-run/sample.jsonl', import.meta.url),
  'utf8',
)

/** The page of a foreign Raft's trace. */
export class TracePage {
  readonly verdict: Locator
  readonly proof: Locator
  readonly line: Locator
  readonly mapping: Locator
  readonly servers: Locator
  readonly body: Locator
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
    this.verdict = page.getByTestId('trace-verdict')
    this.proof = page.getByRole('list', { name: 'Proof' }).getByRole('button')
    this.line = page.getByLabel('Go to line')
    this.mapping = page.getByRole('textbox', { name: 'Mapping' })
    this.servers = page.getByRole('group', { name: 'Servers' }).getByRole('img')
    this.body = page.locator('body')
  }

  /** Presses a button or follows a link. */
  async press(name: string | RegExp): Promise<void> {
    const named = { name, exact: true }
    await this.page.getByRole('button', named).or(this.page.getByRole('link', named)).press('Enter')
  }
}
