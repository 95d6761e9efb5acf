import { createContext, useContext } from 'react'

import type { Side } from '../../../core/world/partition'
import type { InFlight, World } from '../../../core/world/world'
import type { Subject } from '../../../playground/story/story-step'
import type { Divide } from './divide'
import type { FrameLoop } from './frame-loop'
import type { RingStore } from './ring-model'
import type { StageLayout } from './stage-layout'

/** The context that all parts of one stage share. */
interface StageShared {
  readonly ring: RingStore
  /** Whether the picture has to speak for itself: it names roles, votes and messages. */
  readonly isOnSlide: boolean
  readonly layout: StageLayout
  readonly loop: FrameLoop
  /** The link whose button has the focus, such as `S1-S2`. */
  readonly focusedLink: string | null
  /** The sides of the network while it is partitioned. */
  readonly sides: readonly Side[]
  readonly divide: Divide | null
}

export const StageContext = createContext<StageShared | null>(null)

/** The current step of the story. */
export interface Step {
  /** Its first event. */
  readonly from: number
  /** The world before it, against which its changes are marked. Null if it is not known. */
  readonly before: World | null
  readonly subject?: Subject | undefined
  /** Whether the picture shows the step's own moment or the way there, and not a later one. */
  readonly isAtMoment?: boolean
  /** The messages that have just arrived, while the user moves by message. */
  readonly delivered?: readonly InFlight[] | undefined
  /** Whether it is a slide of a demo, which shows no message that its sentence is not about. */
  readonly isDemoSlide?: boolean
}

/** The default is for a stage without a story: it marks no server, and turns no client's line grey. */
export const StepContext = createContext<Step>({ from: 0, before: null })

export function useStage(): StageShared {
  const stage = useContext(StageContext)
  if (stage === null) throw new Error('useStage outside a stage')
  return stage
}
