import { useMemo, type ReactNode } from 'react'

import { useChangesFrom, useMessageStep, useSubject } from '../../actions/playback/use-story'
import { StepContext, type Step } from '../../picture/layout/stage-context'

import { useWorldBefore } from './use-world-before'

/** Makes the ring and the rows in it mark what has changed in the current step of the story. */
export function StepMarks({ children }: { readonly children: ReactNode }) {
  return <StepContext value={useStoryStep()}>{children}</StepContext>
}

export function useStoryStep(): Step {
  const from = useChangesFrom()
  const shown = useMessageStep()
  // A dropped message is taken out of the network too.
  const delivered = shown?.record.type === 'discard' ? undefined : shown?.applied.taken
  const before = useWorldBefore() ?? null
  const { subject, isAtMoment } = useSubject()
  return useMemo(
    () => ({ from, before, subject, isAtMoment, delivered }),
    [from, before, subject, isAtMoment, delivered],
  )
}
