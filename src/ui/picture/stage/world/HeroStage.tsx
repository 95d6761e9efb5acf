import { useMemo } from 'react'

import { serverId } from '../../../../core/raft/index'
import { Notes } from '../../layout/Notes'
import { Links } from '../../links/Links'
import { roleWord, serverView } from '../../../parts/server/server-view'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { ServerLabel } from '../server/ServerLabel'
import { FixedServers } from '../server/ServerNode'
import { StageFrame } from '../StageFrame'
import { MiniLog } from './MiniLog'
import { BusyLinks, HeroFlights } from './Traffic'
import { worldRing } from './world-ring'

/** The stage of the first page: the cluster as a picture, without anything to move. It does without React Flow. */
export function HeroStage() {
  const stores = useStores()
  const ring = useMemo(() => worldRing(stores), [stores])
  const servers = useFrameStore(ring, (model) => model.servers)
  return (
    <StageFrame ring={ring} isOnSlide={false}>
      <BusyLinks />
      <Links />
      <FixedServers />
      <Notes>
        {servers.map((id) => (
          <Label key={id} id={id} />
        ))}
      </Notes>
      <HeroFlights />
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
      <MiniLog server={id} />
    </ServerLabel>
  )
}
