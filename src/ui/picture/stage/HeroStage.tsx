import { useMemo } from 'react'

import { kindFor } from '../layout/ring'
import { StageContext } from '../layout/stage-context'
import { layoutStage } from '../layout/stage-layout'
import { Links } from '../links/Links'
import { Region, lazy } from '../../parts/Region'
import styles from './Stage.module.css'
import { StillServers } from './StillServers'
import { useStageBox } from './use-stage-box'

// No message is sent before the first election timeout.
const BusyLinks = lazy(async () => ({ default: (await import('../links/BusyLinks')).BusyLinks }))
const Flights = lazy(async () => ({ default: (await import('../links/Flights')).Flights }))

/** The stage of the first page: the cluster as a picture, without anything to move. It does without React Flow. */
export function HeroStage() {
  const { element, size, servers, loop } = useStageBox()
  const shared = useMemo(() => {
    if (size === null) return null
    const layout = layoutStage(servers, [], size, kindFor(size, true))
    return { layout, loop, focusedLink: null, sides: [], isOnSlide: false }
  }, [servers, size, loop])
  return (
    <div
      ref={element}
      className={styles.stage}
      data-kind={shared?.layout.kind}
      role="group"
      aria-label="Servers"
    >
      {shared !== null && (
        <StageContext value={shared}>
          <Region name="The traffic" isSmall>
            <BusyLinks />
          </Region>
          <Links />
          <StillServers />
          <Region name="The messages" isSmall>
            <Flights />
          </Region>
        </StageContext>
      )}
    </div>
  )
}
