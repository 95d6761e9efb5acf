import { useEffect, useMemo, useState, type ReactNode } from 'react'
import { createStore } from 'zustand/vanilla'

import { createFrameLoop } from '../layout/frame-loop'
import type { Box } from '../layout/place-notes'
import type { RingStore } from '../layout/ring-model'
import { StageContext } from '../layout/stage-context'
import { layoutStage, type Moved } from '../layout/stage-layout'
import { useDataStore } from '../../parts/use-data-store'
import { useFrameStore } from '../../parts/use-frame-store'
import { useSize } from '../../parts/use-size'
import styles from './Stage.module.css'

interface StageFrameProps {
  readonly ring: RingStore
  readonly isOnSlide: boolean
  readonly moved?: Moved | undefined
  readonly focusedLink?: string | null
  readonly children: ReactNode
}

/** Lays out a cluster in its box, for the children that draw it. */
export function StageFrame(props: StageFrameProps) {
  const { ring, isOnSlide, moved, focusedLink = null, children } = props
  const servers = useFrameStore(ring, (model) => model.servers)
  const sides = useDataStore(ring, (model) => model.sides?.() ?? [])
  const [element, size] = useSize<HTMLDivElement>()
  const loop = useMemo(() => createFrameLoop(ring), [ring])
  useEffect(() => (element.current ? loop.start(element.current) : undefined), [loop, element])
  const [notes] = useState(() => createStore<readonly Box[]>(() => []))
  const layout = useMemo(() => size && layoutStage(servers, size, moved), [servers, size, moved])
  const shared = useMemo(
    () => layout && { ring, layout, sides, loop, notes, focusedLink, isOnSlide },
    [ring, layout, sides, loop, notes, focusedLink, isOnSlide],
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
      {shared !== null && (
        <div className={styles.inside}>
          <StageContext value={shared}>{children}</StageContext>
        </div>
      )}
    </div>
  )
}
