import { usePicture } from '../../parts/picture-context'
import { FaultChip } from '../faults/FaultChip'
import { useStage } from '../layout/stage-context'
import { BusyLinks } from '../links/BusyLinks'
import { Flights } from '../links/Flights'
import { Links } from '../links/Links'
import { Halves } from './Halves'
import { SlideServer } from './SlideServer'
import { StageFrame } from './StageFrame'
import { StageNotes } from './StageNotes'
import { StillServers } from './StillServers'

/** The stage of lessons, slides and frames, where nothing is dragged. It does without React Flow. */
export function SlideStage() {
  return (
    <StageFrame isOnSlide>
      <Layers />
    </StageFrame>
  )
}

function Layers() {
  const { sides } = useStage()
  const { parts } = usePicture()
  return (
    <>
      {parts.has('links') && <BusyLinks />}
      {parts.has('links') && <Links />}
      {parts.has('members') && <Halves />}
      <StillServers Node={SlideServer} />
      <StageNotes sides={sides} Chip={FaultChip} />
      <Flights />
    </>
  )
}
