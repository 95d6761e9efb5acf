import { useContext, useMemo } from 'react'

import { usePicture } from '../../../parts/picture-context'
import { useStores } from '../../../parts/stores'
import { CommandCards } from '../../commands/CommandCards'
import { StepContext } from '../../layout/stage-context'
import { FixedStage } from '../FixedStage'
import { BusyLinks, CardLoader } from './Traffic'
import { WorldStage } from './WorldStage'

/** The stage of lessons, slides and frames. */
export function SlideStage() {
  // A lesson names the world that its changes are marked against. In a frame, the story around the stage does.
  const { before: ofStep, isAsking, isLikeSandbox = false, parts } = usePicture()
  const { before = ofStep } = useStores()
  const ofStory = useContext(StepContext)
  const ofLesson = useMemo(
    () => ({ before: isAsking ? null : (before ?? null), from: (before?.count ?? -1) + 1 }),
    [before, isAsking],
  )
  return (
    <StepContext value={before === undefined ? ofStory : ofLesson}>
      <WorldStage isOnSlide={!isLikeSandbox} hasSlideDiscs>
        {parts.has('links') && <BusyLinks />}
        <FixedStage commands={<CommandCards />} Card={CardLoader} />
      </WorldStage>
    </StepContext>
  )
}
