import { useEffect, useMemo, type ReactNode } from 'react'

import { divideOf } from '../layout/divide'
import { createFrameLoop } from '../layout/frame-loop'
import { fontFor } from '../layout/ring'
import type { RingStore } from '../layout/ring-model'
import { StageContext } from '../layout/stage-context'
import { layoutStage, type Moved } from '../layout/stage-layout'
import { useDataStore } from '../../parts/use-data-store'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRingSize } from '../../parts/use-size'
import styles from './Stage.module.css'

interface StageFrameProps {
  readonly ring: RingStore
  readonly isOnSlide: boolean
  readonly moved?: Moved | undefined
  /** Whether the ring leaves room for a word above and below it. */
  readonly hasCaptions?: boolean | undefined
  readonly focusedLink?: string | null
  /** One line of text above the ring. Its room is kept while it is empty, so that the ring doesn't move. */
  readonly note?: ReactNode
  readonly children: ReactNode
}

/** Lays out a cluster in its box, for the children that draw it. */
export function StageFrame(props: StageFrameProps) {
  const { ring, isOnSlide, moved, hasCaptions, focusedLink = null, note, children } = props
  const servers = useFrameStore(ring, (model) => model.servers)
  const sides = useDataStore(ring, (model) => model.sides?.() ?? [])
  const [element, size] = useRingSize<HTMLDivElement>()
  const loop = useMemo(() => createFrameLoop(ring), [ring])
  useEffect(() => (element.current ? loop.start(element.current) : undefined), [loop, element])
  const noteHeight = size === null || note === undefined ? 0 : Math.round(1.3 * fontFor(size))
  const layout = useMemo(
    () =>
      size &&
      layoutStage(servers, { ...size, height: size.height - noteHeight }, moved, hasCaptions),
    [servers, size, noteHeight, moved, hasCaptions],
  )
  const shared = useMemo(
    () =>
      layout && {
        ring,
        layout,
        sides,
        divide: divideOf(sides, layout),
        loop,
        focusedLink,
        isOnSlide,
      },
    [ring, layout, sides, loop, focusedLink, isOnSlide],
  )
  return (
    <div
      ref={element}
      className={styles.stage}
      style={{ fontSize: layout?.font }}
      data-stage
      role="group"
      aria-label="Servers"
    >
      {noteHeight > 0 && (
        <div className={styles.note} style={{ height: noteHeight }}>
          {note}
        </div>
      )}
      {shared !== null && (
        <div className={styles.inside} style={noteHeight > 0 ? { top: noteHeight } : undefined}>
          <StageContext value={shared}>{children}</StageContext>
        </div>
      )}
    </div>
  )
}
