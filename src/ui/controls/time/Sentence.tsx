import { useLayoutEffect } from 'react'

import { useSize } from '../../parts/use-size'
import styles from './Transport.module.css'

/** In pixels. A sentence that is too long even at this size scrolls. */
const leastFontSize = 13

/** The large sentence. Its box has a fixed height, so a long sentence is set smaller. */
export function Sentence({ text, role }: { readonly text: string; readonly role?: 'status' }) {
  const [box, size] = useSize<HTMLDivElement>()
  useLayoutEffect(() => {
    if (box.current !== null) shrinkToFit(box.current)
  }, [box, size, text])
  return (
    <div ref={box} className={styles.sentence}>
      <p role={role} data-testid="sentence">
        {text}
      </p>
    </div>
  )
}

function shrinkToFit(box: HTMLElement): void {
  box.style.fontSize = ''
  let size = Number.parseFloat(getComputedStyle(box).fontSize)
  while (box.scrollHeight > box.clientHeight + 1 && size > leastFontSize) {
    size = Math.max(leastFontSize, size - 2)
    box.style.fontSize = `${size}px`
  }
}
