let hasAsked = false

/**
 * Asks the browser, once, not to evict the site's data. Chromium and WebKit decide by themselves, and both have
 * `AppleWebKit` in their user agent. Firefox would show a prompt, so it is not asked.
 */
export function requestPersistence(): void {
  if (hasAsked || typeof navigator === 'undefined') return
  // Only a secure context has a storage manager.
  const { storage, userAgent }: Partial<Navigator> = navigator
  if (storage?.persist === undefined || userAgent?.includes('AppleWebKit') !== true) return
  hasAsked = true
  // It rejects if the storage is blocked, which the failed write reports.
  storage.persist().catch(() => {})
}
