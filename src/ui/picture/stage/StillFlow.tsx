import type { ReactNode } from 'react'

import { useStage } from '../layout/stage-context'
import { BusyLinks } from '../links/BusyLinks'
import { Flights } from '../links/Flights'
import { Links } from '../links/Links'
import { usePicture } from '../../parts/picture-context'
import { ServerNode } from './ServerNode'
import { SlideServer } from './SlideServer'
import { StillServers } from './StillServers'

/** Links, servers and messages without React Flow, where nothing is dragged. Children are drawn below the servers. */
export function StillFlow({ children }: { readonly children?: ReactNode }) {
  const { isOnSlide } = useStage()
  const hasLinks = usePicture().parts.has('links')
  return (
    <>
      {hasLinks && <BusyLinks />}
      {hasLinks && <Links />}
      {children}
      <StillServers Node={isOnSlide ? SlideServer : ServerNode} />
      <Flights />
    </>
  )
}
