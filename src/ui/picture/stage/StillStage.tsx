import type { ReactNode } from 'react'

import { usePicture } from '../../parts/picture-context'
import { FaultChip, FaultCount } from '../faults/FaultChip'
import { useStage } from '../layout/stage-context'
import { Flights, type FlightsProps } from '../links/Flights'
import { Links } from '../links/Links'
import { Halves } from './Halves'
import { StillServers } from './server/ServerNode'
import { StageNotes } from './StageNotes'

interface StillStageProps extends FlightsProps {
  /** The notes about clients' commands. */
  readonly commands?: ReactNode
}

/** The layers of a stage on which nothing is dragged: in lessons, frames, the workshop and Check. It does without React Flow. */
export function StillStage({ commands, Card }: StillStageProps) {
  const { sides } = useStage()
  const { parts } = usePicture()
  return (
    <>
      {parts.has('links') && <Links />}
      {parts.has('members') && <Halves />}
      <StillServers />
      <StageNotes sides={sides} Chip={FaultChip} Summary={FaultCount} commands={commands} />
      <Flights Card={Card} />
    </>
  )
}
