import { useEffect } from 'react'

import { setPresenting } from '../../../playground/store/navigate'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

/** Fills the screen while the user presents. The browser handles Esc itself then, and that ends Present too. */
export function useFullScreen(isPresenting: boolean): void {
  const { viewStore } = useStores()
  useEffect(() => {
    if (!isPresenting) return
    const ignore = () => {}
    // The page before may still be leaving its full screen.
    let hasFilled = false
    const onChange = () => {
      if (document.fullscreenElement !== null) hasFilled = true
      else if (hasFilled) setPresenting(viewStore, false)
    }
    // Phones may not have it. Refused if no key or button was pressed, as after opening a link.
    const page: Partial<Pick<Element, 'requestFullscreen'>> = document.documentElement
    page.requestFullscreen?.().catch(ignore)
    document.addEventListener('fullscreenchange', onChange)
    return () => {
      document.removeEventListener('fullscreenchange', onChange)
      if (document.fullscreenElement != null) document.exitFullscreen().catch(ignore)
    }
  }, [isPresenting, viewStore])
}

export function useIsPresenting(): boolean {
  return useFrameStore(useStores().viewStore, ({ route }) => route.isPresenting)
}
