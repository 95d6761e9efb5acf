import type { Page } from '@playwright/test'

/** The chaos section of the sandbox, and the chart's caption once something is committed. */
export function chaosIn(page: Page) {
  const section = page.getByRole('region', { name: 'Chaos' })
  return {
    section,
    button: (name: string) => section.getByRole('button', { name }),
    commitRate: page.getByText(/up to [1-9]\d* commits\/s/),
  }
}
