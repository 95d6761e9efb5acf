import type { ReactNode } from 'react'

import { usePicture } from '../../parts/picture-context'
import { FaultChip, FaultCount } from '../faults/FaultChip'
import { useStage } from '../layout/stage-context'
import { Flights, type FlightsProps } from '../links/Flights'
import { Links } from '../links/Links'
import { Halves } from './Halves'
import { FixedServers } from './server/ServerNode'
import { StageNotes } from './StageNotes'

interface FixedStageProps extends FlightsProps {
  /** The notes about clients' commands. */
  readonly commands?: ReactNode
}

/** The layers of a stage on which nothing is dragged: in lessons, frames, the workshop and Check. It does without React Flow. */
export function FixedStage({ commands, Card }: FixedStageProps) {
  const { sides } = useStage()
  const { parts } = usePicture()
  return (
    <>
      {parts.has('links') && <Links />}
      {parts.has('members') && <Halves />}
      <FixedServers />
      <StageNotes sides={sides} Chip={FaultChip} Summary={FaultCount} commands={commands} />
      <Flights Card={Card} />
    </>
  )
}
