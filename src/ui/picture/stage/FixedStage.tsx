import type { ReactNode } from 'react'

import { usePicture } from '../../parts/picture-context'
import { useStage } from '../layout/stage-context'
import { Flights, type FlightsProps } from '../links/Flights'
import { Links } from '../links/Links'
import { Partition } from '../links/Partition'
import { Halves } from './Halves'
import { FixedServers } from './server/ServerNode'
import styles from './Stage.module.css'

interface FixedStageProps extends FlightsProps {
  /** What stands at the rims of the servers: their clients' letters, or their captions. */
  readonly children?: ReactNode
}

/** The layers of a stage on which nothing is dragged: in lessons, frames, the workshop and Check. It does without React Flow. */
export function FixedStage({ Card, children }: FixedStageProps) {
  const { divide } = useStage()
  const { parts } = usePicture()
  return (
    <>
      <div className={styles.below}>
        <Partition divide={divide} />
        {parts.has('links') && <Links />}
        {parts.has('members') && <Halves />}
      </div>
      <FixedServers />
      {children}
      <Flights Card={Card} />
    </>
  )
}
