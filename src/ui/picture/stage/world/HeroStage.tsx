import { useMemo } from 'react'

import { serverId } from '../../../../core/raft/index'
import { Notes } from '../../layout/Notes'
import { StageContext } from '../../layout/stage-context'
import { layoutStage } from '../../layout/stage-layout'
import { Links } from '../../links/Links'
import { Region, lazy } from '../../../parts/Region'
import { roleWord, serverView } from '../../../parts/server/server-view'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { ServerLabel } from '../server/ServerLabel'
import styles from '../Stage.module.css'
import { FixedServers } from '../server/ServerNode'
import { useStageBox } from '../use-stage-box'
import { worldRing } from './world-ring'

// No message is sent before the first election timeout, and no command either.
const BusyLinks = lazy(async () => (await import('./Traffic')).BusyLinks)
const Flights = lazy(async () => (await import('./Traffic')).HeroFlights)
const MiniLog = lazy(async () => (await import('./MiniLog')).MiniLog)

/** The stage of the first page: the cluster as a picture, without anything to move. It does without React Flow. */
export function HeroStage() {
  const stores = useStores()
  const ring = useMemo(() => worldRing(stores), [stores])
  const { element, size, servers, loop, notes } = useStageBox(ring)
  const shared = useMemo(() => {
    if (size === null) return null
    const layout = layoutStage(servers, size)
    return {
      ring,
      layout,
      loop,
      notes,
      focusedLink: null,
      sides: [],
      divide: null,
      isOnSlide: false,
    }
  }, [ring, servers, size, loop, notes])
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
        <StageContext value={shared}>
          <Region name="The traffic" isSmall>
            <BusyLinks />
          </Region>
          <Links />
          <FixedServers />
          <Notes>
            {servers.map((id) => (
              <Label key={id} id={id} />
            ))}
          </Notes>
          <Region name="The messages" isSmall>
            <Flights />
          </Region>
        </StageContext>
      )}
    </div>
  )
}

/** The role of a server, and its newest commands. */
function Label({ id }: { readonly id: string }) {
  const word = useFrameStore(useStores().clusterStore, ({ world }) => {
    const view = serverView(world, serverId(id))
    return view === null ? '' : roleWord(view)
  })
  return (
    <ServerLabel id={id} word={word}>
      <Region name="The log" isSmall>
        <MiniLog server={id} />
      </Region>
    </ServerLabel>
  )
}
