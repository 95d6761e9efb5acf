import { Links } from '../../links/Links'
import { Captions } from '../server/Captions'
import { FixedServers } from '../server/ServerNode'
import { StageFrame } from '../StageFrame'
import { MiniLog } from './MiniLog'
import { BusyLinks, HeroFlights } from './Traffic'
import { usePlainRing } from './world-ring'

/** The stage of the first page: the cluster as a picture, without anything to move. It does without React Flow. */
export function HeroStage() {
  const ring = usePlainRing()
  return (
    <StageFrame ring={ring} isOnSlide={false} hasCaptions>
      <BusyLinks />
      <Links />
      <FixedServers />
      <Captions after={(id) => <MiniLog server={id} />} />
      <HeroFlights />
    </StageFrame>
  )
}
