import { useEffect, useRef } from 'react'

import { speak } from '../../playground/store/spoken-store'

/** Announces a text to screen readers whenever it changes, but not the first one, which can be read in place. */
export function useSpoken(text: string): void {
  const said = useRef(text)
  useEffect(() => {
    if (said.current === text) return
    said.current = text
    if (text !== '') speak(text)
  }, [text])
}
