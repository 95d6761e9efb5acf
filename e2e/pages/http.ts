import { expect, type Locator, type Page } from '@playwright/test'

/** The HTTP interface, as scripts use it, and its console. */
export class Http {
  readonly console: Locator
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
    this.console = page.getByRole('dialog', { name: 'HTTP console' })
  }

  /** Fetches `GET kv/x` in the page. Returns the status and the body. */
  async fetch(request: string, body: string | null = null): Promise<string> {
    return this.page.evaluate(
      async ([[method = '', path], text]) => {
        const response = await fetch(`api/v1/${path}`, { method, body: text })
        return `${response.status} ${await response.text()}`.trim()
      },
      [request.split(' '), body] as const,
    )
  }

  /** Waits until the service worker forwards requests. It starts after the page of the first visit. */
  async untilServed(): Promise<void> {
    await expect.poll(() => this.fetch('GET members')).toMatch(/^200 \[/)
  }

  async openConsole(): Promise<void> {
    await this.page.getByRole('button', { name: 'Menu', exact: true }).click()
    await this.page.getByRole('group', { name: 'Menu' }).getByText('More', { exact: true }).click()
    await this.page.getByRole('button', { name: 'HTTP console…' }).click()
  }

  /** Chooses a request from the list and sends it. */
  async send(request: string): Promise<void> {
    await this.console.getByRole('button', { name: request }).click()
    await this.console.getByRole('button', { name: 'Send' }).click()
  }

  /** Clicks on what happened for the request. */
  async choose(event: string): Promise<void> {
    await this.console.getByRole('button', { name: event }).click()
  }
}
