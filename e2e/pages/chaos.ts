import type { Page } from '@playwright/test'

/** The chaos panel of the sandbox with its tab, and the chart's caption once something is committed. */
export function chaosIn(page: Page) {
  const section = page.getByRole('region', { name: 'Chaos' })
  return {
    tab: page.getByRole('tab', { name: 'Chaos' }),
    section,
    button: (name: string) => section.getByRole('button', { name }),
    commitRate: page.getByText(/up to [1-9]\d* commits\/s/),
  }
}
