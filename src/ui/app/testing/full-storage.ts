import { onTestFinished, vi, type MockInstance } from 'vitest'

import type { OpenedApp } from './open-app'
import { one } from './read-page'

export const notice = '[aria-label="Not saved"] [role=alert]'
export const reason = 'The browser’s storage is full or blocked.'

export function fillStorage(): MockInstance {
  const full = vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
    throw new DOMException('Full', 'QuotaExceededError')
  })
  onTestFinished(() => full.mockRestore())
  return full
}

export async function paste({ user }: OpenedApp, selector: string, text: string): Promise<void> {
  const field = await one(selector)
  await user.clear(field)
  await user.paste(text)
}
