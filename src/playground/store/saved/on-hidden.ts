/** Calls the listener when the page is hidden, because it may then be closed without another event. */
export function onHidden(listener: () => void, signal: AbortSignal): void {
  document.addEventListener('visibilitychange', () => document.hidden && listener(), { signal })
}
