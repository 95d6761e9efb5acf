import { createContext, useContext, useLayoutEffect, useRef, useState, type RefObject } from 'react'
import { flushSync } from 'react-dom'

export interface Size {
  readonly width: number
  readonly height: number
}

/** The size that elements have before the first layout, where a picture is drawn without a browser. */
export const FirstSizeContext = createContext<Size | null>(null)

/** The size of an element in whole pixels, or null before the first layout. */
export function useSize<E extends HTMLElement>(): readonly [RefObject<E | null>, Size | null] {
  const element = useRef<E>(null)
  const [size, setSize] = useState(useContext(FirstSizeContext))
  useLayoutEffect(() => {
    const { current } = element
    if (current === null) return
    const measure = () => {
      const [width, height] = [current.clientWidth, current.clientHeight]
      setSize((old) => (old?.width === width && old.height === height ? old : { width, height }))
    }
    const observer = new ResizeObserver(measure)
    observer.observe(current)
    measure()
    // No observer reports the layout for paper. A picture that is drawn aside, and so is inert, has its size already.
    const print = matchMedia('print')
    const measureForPrint = () => {
      if (current.clientWidth > 0 && current.closest('[inert]') === null) flushSync(measure)
    }
    print.addEventListener('change', measureForPrint)
    return () => {
      observer.disconnect()
      print.removeEventListener('change', measureForPrint)
    }
  }, [])
  return [element, size]
}
