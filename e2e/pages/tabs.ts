import type { Page } from '@playwright/test'

/** Chooses a tab of the debugger, and opens the debugger first if it is closed. */
export async function openDebuggerTab(page: Page, name: string): Promise<void> {
  const tab = page.getByRole('tab', { name, exact: true })
  const debug = page.getByRole('tab', { name: 'Debug', exact: true, selected: false })
  await tab.or(debug).first().waitFor()
  if (await debug.isVisible()) await debug.click()
  await tab.click()
}
