import { useSyncExternalStore } from 'react'

/** A frame presents exactly while it fills the screen: inside its page, it has no more room to take. */
export function useIsFullScreen(): boolean {
  return useSyncExternalStore(subscribe, isFullScreen)
}

export function isFullScreen(): boolean {
  return document.fullscreenElement != null
}

/** Does nothing unless the page around the frame allows full screen. */
export function toggleFullScreen(): void {
  if (isFullScreen()) void document.exitFullscreen()
  else if (document.fullscreenEnabled) void document.documentElement.requestFullscreen()
}

function subscribe(onChange: () => void): () => void {
  document.addEventListener('fullscreenchange', onChange)
  return () => document.removeEventListener('fullscreenchange', onChange)
}
