import { useEffect } from 'react'

import { useStores } from './stores'
import { useFrameStore } from './use-frame-store'

/** Applies the chosen theme to the page. */
export function useTheme(): void {
  const { viewStore } = useStores()
  const theme = useFrameStore(viewStore, (state) => state.theme)
  useEffect(() => {
    const { dataset } = document.documentElement
    if (theme === 'auto') delete dataset['theme']
    else dataset['theme'] = theme
  }, [theme])
}
