import { createContext, useContext, useLayoutEffect, useRef, useState, type RefObject } from 'react'
import { flushSync } from 'react-dom'

import { textScale } from './text-scale'

export interface Size {
  readonly width: number
  readonly height: number
}

export interface FirstSize extends Size {
  readonly ring?: Size
}

/** The size that elements have before the first layout, where a picture is drawn without a browser. */
export const FirstSizeContext = createContext<FirstSize | null>(null)

/** The size of an element in whole pixels, or null before the first layout. */
export function useSize<E extends HTMLElement>(): Measured<E> {
  return useMeasured(false, useContext(FirstSizeContext))
}

/** The same for a ring, which may be drawn for another size than the rest. */
export function useRingSize<E extends HTMLElement>(): Measured<E> {
  const first = useContext(FirstSizeContext)
  return useMeasured(false, first?.ring ?? first)
}

/** The same in pixels that grow with the browser's font size, for a drawing whose lengths go through `rem`. */
export function useScaledSize<E extends HTMLElement>(): Measured<E> {
  return useMeasured(true, useContext(FirstSizeContext))
}

type Measured<E> = readonly [RefObject<E | null>, Size | null]

function useMeasured<E extends HTMLElement>(isScaled: boolean, first: Size | null): Measured<E> {
  const element = useRef<E>(null)
  const [size, setSize] = useState(first)
  useLayoutEffect(() => {
    const { current } = element
    if (current === null) return
    const measure = () => {
      const scale = isScaled ? textScale() : 1
      const width = Math.floor(current.clientWidth / scale)
      const height = Math.floor(current.clientHeight / scale)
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
  }, [isScaled])
  return [element, size]
}
