import type { Page } from '@playwright/test'

/** Chooses a tab of the pane below the table. */
export async function openDebuggerTab(page: Page, name: string): Promise<void> {
  await page.getByRole('tab', { name, exact: true }).click()
}
