import { useMemo } from 'react'

import { serverId } from '../../../../core/raft/index'
import { Notes } from '../../layout/Notes'
import { Links } from '../../links/Links'
import { Region, lazy } from '../../../parts/Region'
import { roleWord, serverView } from '../../../parts/server/server-view'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { ServerLabel } from '../server/ServerLabel'
import { FixedServers } from '../server/ServerNode'
import { StageFrame } from '../StageFrame'
import { worldRing } from './world-ring'

// No message is sent before the first election timeout, and no command either.
const BusyLinks = lazy(async () => (await import('./Traffic')).BusyLinks)
const Flights = lazy(async () => (await import('./Traffic')).HeroFlights)
const MiniLog = lazy(async () => (await import('./MiniLog')).MiniLog)

/** The stage of the first page: the cluster as a picture, without anything to move. It does without React Flow. */
export function HeroStage() {
  const stores = useStores()
  const ring = useMemo(() => worldRing(stores), [stores])
  const servers = useFrameStore(ring, (model) => model.servers)
  return (
    <StageFrame ring={ring} isOnSlide={false}>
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
    </StageFrame>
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
