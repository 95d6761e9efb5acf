import { expect, type Page } from '@playwright/test'

/** The HTTP interface, as scripts use it. */
export class Http {
  private readonly page: Page

  constructor(page: Page) {
    this.page = page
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
}
