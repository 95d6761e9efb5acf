export const tooOld =
  'This browser is too old for the Raft playground, which needs Chrome or Edge 125, Firefox 126, Safari 17, or later.'

/** Whether the browser has the newest features without which the page fails. Those that only refine its looks don't count. */
export function isBrowserSupported(): boolean {
  return (
    'toSorted' in Array.prototype &&
    'popover' in HTMLElement.prototype &&
    CSS.supports('selector(:has(a))')
  )
}
