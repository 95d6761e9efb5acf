import { useContext, useMemo, useState, type PropsWithChildren } from 'react'

import { modeOf } from '../../../../route'
import { usePicture } from '../../../parts/picture-context'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { CommandCards } from '../../commands/CommandCards'
import { StepContext } from '../../layout/stage-context'
import { FixedStage } from '../FixedStage'
import { StageFrame } from '../StageFrame'
import { LinkList } from './LinkList'
import { BusyLinks, CardLoader } from './Traffic'
import { useWorldRing } from './use-world-ring'

/** The stage of the cluster in the stores. Its children draw it. */
export function WorldStage({ isOnSlide, children }: PropsWithChildren<{ isOnSlide: boolean }>) {
  const ring = useWorldRing(isOnSlide)
  const hasLinks = usePicture().parts.has('links')
  // A lesson has other servers than those that the user has placed.
  const moved = useFrameStore(useStores().viewStore, (state) =>
    isOnSlide && modeOf(state.route) === 'learn' ? {} : state.moved,
  )
  const [focusedLink, setFocusedLink] = useState<string | null>(null)
  return (
    <StageFrame {...{ ring, isOnSlide, moved, focusedLink }}>
      {children}
      {hasLinks && <LinkList onFocus={setFocusedLink} />}
    </StageFrame>
  )
}

/** The stage of lessons, slides and frames. */
export function SlideStage() {
  // A lesson names the world that its changes are marked against. In a frame, the story around the stage does.
  const { before: ofStep, isAsking, kind, parts } = usePicture()
  const { before = ofStep } = useStores()
  const ofStory = useContext(StepContext)
  const ofLesson = useMemo(
    () => ({
      ...ofStory,
      before: isAsking ? null : (before ?? null),
      from: (before?.count ?? -1) + 1,
    }),
    [ofStory, before, isAsking],
  )
  return (
    <StepContext value={before === undefined ? ofStory : ofLesson}>
      <WorldStage isOnSlide={kind !== 'framedSandbox'}>
        {parts.has('links') && <BusyLinks />}
        <FixedStage commands={<CommandCards />} Card={CardLoader} />
      </WorldStage>
    </StepContext>
  )
}
