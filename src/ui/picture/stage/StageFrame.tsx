import { useMemo, useState, type ReactNode } from 'react'

import { peerName } from '../../../core/explain/words'
import { serverId } from '../../../core/raft/index'
import type { ClusterState } from '../../../playground/store/cluster-store'
import { modeOf } from '../../../route'
import { partitionOf } from '../../../core/world/partition'
import { arrange } from '../layout/arrange'
import { kindFor } from '../layout/ring'
import type { Size } from '../../parts/use-size'
import { StageContext } from '../layout/stage-context'
import { layoutStage } from '../layout/stage-layout'
import { usePicture } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { LinkList } from './LinkList'
import styles from './Stage.module.css'
import { activeClients } from './client-requests'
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
  const { element, size: box, servers, loop } = useStageBox()
  // A lesson has other servers than those that the user has placed.
  const moved = useFrameStore(viewStore, (state) =>
    isOnSlide && modeOf(state.route) === 'learn' ? {} : state.moved,
  )
  const clients = useFrameStore(clusterStore, isOnSlide ? activeClients : sandboxClients)
  const [focusedLink, setFocusedLink] = useState<string | null>(null)
  // The sides as text, so that equal ones compare as equal.
  const named = useFrameStore(clusterStore, ({ world }) =>
    world === null ? [] : partitionOf(world).map((side) => side.join(' ')),
  )
  const zoom = isOnSlide && box !== null ? zoomFor(box) : 1
  const target = useMemo(() => {
    if (box === null) return null
    const size = { width: box.width / zoom, height: box.height / zoom }
    const kind = kindFor(size, false)
    const sides = named.map((side) => side.split(' ').map(serverId))
    return { size, kind, sides, ...arrange({ servers, clients, sides }, size, kind) }
  }, [box, zoom, servers, clients, named])
  const ring = useRingTransition(target?.ring ?? null, box)
  const shared = useMemo(() => {
    if (target === null || ring === null) return null
    const layout = layoutStage(servers, target.clients, target.size, target.kind, moved, ring)
    return { layout, loop, focusedLink, sides: target.sides, isOnSlide }
  }, [servers, target, ring, moved, loop, focusedLink, isOnSlide])
  return (
    <div
      ref={element}
      className={styles.stage}
      data-kind={target?.kind}
      role="group"
      aria-label="Servers"
    >
      {shared !== null && (
        <div className={styles.scaled} style={{ zoom }}>
          <StageContext value={shared}>
            {children}
            {hasLinks && <LinkList links={shared.layout.links} onFocus={setFocusedLink} />}
          </StageContext>
        </div>
      )}
    </div>
  )
}

/** Text and shapes grow with a large box, and shrink a little in a tiny one. */
function zoomFor({ width, height }: Size): number {
  const small = Math.max(0.8, Math.min(1, width / 340, height / 230))
  return Math.max(small, Math.min(2.4, width / 510, height / 340))
}

/** The page's own client is there before its first command, except in a loaded world such as a scenario's. */
function sandboxClients(state: ClusterState): readonly string[] {
  const own = Object.keys(state.world?.clients ?? {})
  const active = activeClients(state)
  if (active.length === 0) return state.world?.header.image === null ? own.slice(0, 1) : []
  return active.map(
    (id) => own.findLast((each) => peerName(each) === peerName(id) && id !== peerName(id)) ?? id,
  )
}
