import { useMemo, type ReactNode } from 'react'

import { serverId } from '../../../core/raft/index'
import { divideOf } from '../layout/divide'
import type { RingStore } from '../layout/ring-model'
import { StageContext } from '../layout/stage-context'
import { layoutStage, type Moved } from '../layout/stage-layout'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './Stage.module.css'
import { useStageBox } from './use-stage-box'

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
  const { element, size, servers, loop, notes } = useStageBox(ring)
  // The sides as text, so that equal ones compare as equal.
  const named = useFrameStore(ring, ({ sides }) => sides?.().map((side) => side.join(' ')) ?? [])
  const arranged = useMemo(() => {
    if (size === null) return null
    const sides = named.map((side) => side.split(' ').map(serverId))
    const layout = layoutStage(servers, size, moved)
    return { layout, sides, divide: divideOf(sides, layout) }
  }, [servers, size, named, moved])
  const shared = useMemo(
    () => arranged && { ...arranged, ring, loop, notes, focusedLink, isOnSlide },
    [arranged, ring, loop, notes, focusedLink, isOnSlide],
  )
  return (
    <div
      ref={element}
      className={styles.stage}
      style={{ fontSize: shared?.layout.font }}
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
