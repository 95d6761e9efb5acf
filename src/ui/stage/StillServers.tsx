import { useStage } from '../layout/stage-context'
import { ServerNode } from './ServerNode'
import styles from './Stage.module.css'

/** The servers at their places, where nothing is dragged. */
export function StillServers() {
  const { servers, disc } = useStage().layout
  return [...servers].map(([server, { x, y, side }]) => {
    const box = { left: x - disc / 2, top: y - disc / 2, width: disc, height: disc }
    return (
      <div key={server} className={styles.still} style={box} data-place={server}>
        <ServerNode data={{ server, side }} />
      </div>
    )
  })
}
