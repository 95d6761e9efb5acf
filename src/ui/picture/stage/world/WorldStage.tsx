import { useContext, useMemo, useState, type PropsWithChildren, type ReactNode } from 'react'

import { usePicture, isLesson } from '../../../parts/picture-context'
import { ClientLetters } from '../../commands/ClientLetters'
import { StepContext } from '../../layout/stage-context'
import { useScene } from '../../scene/SceneProvider'
import { FixedStage } from '../FixedStage'
import { Captions } from '../server/Captions'
import { StageFrame } from '../StageFrame'
import { LinkList } from './LinkList'
import { BusyLinks, CardLoader } from './Traffic'
import { useWorldRing } from './use-world-ring'

interface WorldStageProps extends PropsWithChildren {
  readonly isOnSlide: boolean
  readonly hasCaptions: boolean
  readonly note?: ReactNode
}

/** The stage of the scene. Its children draw it. */
export function WorldStage({ isOnSlide, hasCaptions, note, children }: WorldStageProps) {
  const ring = useWorldRing(isOnSlide)
  const spec = usePicture()
  const hasLinks = spec.parts.has('links')
  // A lesson has other servers than those that the user has placed.
  const moved = useScene((scene) => (isOnSlide && isLesson(spec) ? {} : scene.moved))
  const [focusedLink, setFocusedLink] = useState<string | null>(null)
  return (
    <StageFrame {...{ ring, isOnSlide, moved, hasCaptions, focusedLink, note }}>
      {children}
      {hasLinks && <LinkList onFocus={setFocusedLink} />}
    </StageFrame>
  )
}

/** The stage of lessons, slides and frames. Without rows beside it, each server has a caption. */
export function SlideStage({ hasRows }: { readonly hasRows: boolean }) {
  const { kind, parts } = usePicture()
  return (
    <WorldStage isOnSlide={kind !== 'framedSandbox'} hasCaptions={!hasRows}>
      {parts.has('links') && <BusyLinks />}
      <FixedStage Card={CardLoader}>{hasRows ? <ClientLetters /> : <Captions />}</FixedStage>
    </WorldStage>
  )
}

/** Gives the ring and the rows in it the step of their slide. */
export function SlideStep({ children }: PropsWithChildren) {
  // A lesson names the world that its changes are marked against. In a frame, the story around the stage does.
  const { before: ofStep, isAsking } = usePicture()
  const { before = ofStep, story } = useScene((scene) => ({
    before: scene.before,
    story: scene.story,
  }))
  const around = useContext(StepContext)
  const ofStory = story ?? around
  const ofLesson = useMemo(
    () => ({
      ...ofStory,
      before: isAsking ? null : (before ?? null),
      from: (before?.count ?? -1) + 1,
    }),
    [ofStory, before, isAsking],
  )
  return <StepContext value={before === undefined ? ofStory : ofLesson}>{children}</StepContext>
}
