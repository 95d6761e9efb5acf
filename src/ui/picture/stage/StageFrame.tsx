import { useMemo, useState, type ReactNode } from 'react'

import { serverId } from '../../../core/raft/index'
import { modeOf } from '../../../route'
import { partitionOf } from '../../../core/world/partition'
import { arrangeRing } from '../layout/arrange'
import { divideOf } from '../layout/divide'
import { StageContext } from '../layout/stage-context'
import { layoutStage } from '../layout/stage-layout'
import { usePicture } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { LinkList } from './LinkList'
import styles from './Stage.module.css'
import { useRingTransition } from './use-ring-transition'
import { useStageBox } from './use-stage-box'

interface StageFrameProps {
  readonly isOnSlide: boolean
  readonly children: ReactNode
}

/** Lays out the cluster in its box, for the children that draw it. */
export function StageFrame({ isOnSlide, children }: StageFrameProps) {
  const { clusterStore, viewStore } = useStores()
  const hasLinks = usePicture().parts.has('links')
  const { element, size, servers, loop, notes } = useStageBox()
  // A lesson has other servers than those that the user has placed.
  const moved = useFrameStore(viewStore, (state) =>
    isOnSlide && modeOf(state.route) === 'learn' ? {} : state.moved,
  )
  const [focusedLink, setFocusedLink] = useState<string | null>(null)
  // The sides as text, so that equal ones compare as equal.
  const named = useFrameStore(clusterStore, ({ world }) =>
    world === null ? [] : partitionOf(world).map((side) => side.join(' ')),
  )
  const target = useMemo(() => {
    const sides = named.map((side) => side.split(' ').map(serverId))
    return { sides, ring: size && arrangeRing(servers, sides, size) }
  }, [size, servers, named])
  const ring = useRingTransition(target.ring, size)
  const shared = useMemo(() => {
    if (size === null || ring === null) return null
    const layout = layoutStage(servers, size, moved, ring)
    const { sides } = target
    return { layout, loop, notes, focusedLink, sides, divide: divideOf(sides, layout), isOnSlide }
  }, [servers, size, target, ring, moved, loop, notes, focusedLink, isOnSlide])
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
          <StageContext value={shared}>
            {children}
            {hasLinks && <LinkList links={shared.layout.links} onFocus={setFocusedLink} />}
          </StageContext>
        </div>
      )}
    </div>
  )
}
