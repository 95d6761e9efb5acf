import type { ComponentProps, ComponentType } from 'react'

import { useStage } from '../layout/stage-context'
import { ServerNode } from './server/ServerNode'
import styles from './Stage.module.css'

/** The servers at their places, where nothing is dragged. */
export function StillServers({
  Node = ServerNode,
}: {
  readonly Node?: ComponentType<ComponentProps<typeof ServerNode>>
}) {
  const { servers, disc } = useStage().layout
  return [...servers].map(([server, { x, y }]) => {
    const box = { left: x - disc / 2, top: y - disc / 2, width: disc, height: disc }
    return (
      <div key={server} className={styles.still} style={box} data-place={server}>
        <Node data={{ server }} />
      </div>
    )
  })
}
