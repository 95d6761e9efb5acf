import { memo } from 'react'

import type { ServerId } from '../../../core/raft/index'
import type { Request } from '../../../core/world/request'
import styles from '../../parts/Controls.module.css'
import { RoleGlyph } from '../../parts/RoleGlyph'
import { drawnRole } from '../../parts/server-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

interface ServerControlProps {
  readonly id: ServerId
  readonly send: (...requests: readonly Request[]) => void
}

/** Crashes a server, or restarts it if it is down. */
export const ServerControl = memo(function ServerControl({ id, send }: ServerControlProps) {
  const { clusterStore } = useStores()
  const { status, role } = useFrameStore(clusterStore, ({ world }) => {
    const slot = world?.servers[id]
    return slot === undefined || world === null
      ? { status: 'starting' as const, role: 'down' as const }
      : { status: slot.status, role: drawnRole(world, slot) }
  })
  const isDown = status === 'down' || status === 'refused'
  const verb = isDown ? 'Restart' : 'Crash'
  return (
    <button
      type="button"
      className={styles.server}
      aria-label={`${verb} ${id}`}
      data-down={isDown}
      onClick={() =>
        send(isDown ? { type: 'restart', server: id } : { type: 'crash', server: id, fault: null })
      }
    >
      <small>{verb}</small>{' '}
      <b>
        <RoleGlyph role={isDown ? 'down' : role} size={14} />
        {id}
      </b>
    </button>
  )
})
