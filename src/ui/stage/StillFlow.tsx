import type { ReactNode } from 'react'

import { useStage } from '../layout/stage-context'
import { BusyLinks } from '../links/BusyLinks'
import { Flights } from '../links/Flights'
import { Links } from '../links/Links'
import { ServerNode } from './ServerNode'
import styles from './Stage.module.css'

/** Links, servers and messages without React Flow, where nothing is dragged. Children are drawn below the servers. */
export function StillFlow({ children }: { readonly children?: ReactNode }) {
  const { servers, disc } = useStage().layout
  return (
    <>
      <BusyLinks />
      <Links />
      {children}
      {[...servers].map(([server, { x, y, side }]) => {
        const box = { left: x - disc / 2, top: y - disc / 2, width: disc, height: disc }
        return (
          <div key={server} className={styles.still} style={box} data-place={server}>
            <ServerNode data={{ server, side }} />
          </div>
        )
      })}
      <Flights />
    </>
  )
}
