import { usePicture } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { FaultChip, FaultCount } from '../faults/FaultChip'
import { useStage } from '../layout/stage-context'
import { BusyLinks } from '../links/BusyLinks'
import { Flights } from '../links/Flights'
import { Links } from '../links/Links'
import { ChangesSince } from './ChangesSince'
import { Halves } from './Halves'
import { SlideServer } from './SlideServer'
import { StageFrame } from './StageFrame'
import { StageNotes } from './StageNotes'
import { StillServers } from './StillServers'

/** The stage of lessons, slides and frames, where nothing is dragged. It does without React Flow. */
export function SlideStage() {
  // A lesson names the world that its changes are marked against. In a frame, the story around the stage does.
  const { before: ofStep, isAsking, isLikeSandbox = false } = usePicture()
  const { before = ofStep } = useStores()
  return (
    <StageFrame isOnSlide={!isLikeSandbox}>
      {before === undefined ? (
        <Layers />
      ) : (
        <ChangesSince before={isAsking ? null : before} from={(before?.count ?? -1) + 1}>
          <Layers />
        </ChangesSince>
      )}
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
      <StageNotes sides={sides} Chip={FaultChip} Summary={FaultCount} />
      <Flights />
    </>
  )
}
