import { memo } from 'react'

import type { ServerId } from '../../../core/raft/index'
import { offerOf } from '../../actions/action'
import { isDown, serverActions } from '../../actions/server-actions'
import { useWorldOffer, type Perform } from '../../actions/use-perform'
import styles from '../../parts/Controls.module.css'
import { RoleGlyph } from '../../parts/RoleGlyph'
import { drawnRole } from '../../parts/server-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

interface ServerControlProps {
  readonly id: ServerId
  readonly perform: Perform
}

/** Crashes a server, or restarts it if it is down. */
export const ServerControl = memo(function ServerControl({ id, perform }: ServerControlProps) {
  const { clusterStore } = useStores()
  const offer = useWorldOffer(({ world }) => {
    const slot = world.servers[id]
    return slot === undefined ? null : offerOf(serverActions.crashOrRestart, { world, slot })
  })
  const look = useFrameStore(clusterStore, ({ world }) => {
    const slot = world?.servers[id]
    if (world === null || slot === undefined) return null
    return { isDown: isDown(slot), role: drawnRole(world, slot) }
  })
  if (offer === null || look === null) return null
  return (
    <button
      type="button"
      className={styles.server}
      aria-label={`${offer.label} ${id}`}
      data-down={look.isDown}
      onClick={() => perform(offer)}
    >
      <small>{offer.label}</small>{' '}
      <b>
        <RoleGlyph role={look.isDown ? 'down' : look.role} size={14} />
        {id}
      </b>
    </button>
  )
})
