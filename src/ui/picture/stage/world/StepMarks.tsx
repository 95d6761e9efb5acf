import { useContext, useMemo, type ReactNode } from 'react'

import { partitionOf } from '../../../../core/world/partition'
import { useChangesFrom, useMessageStep, useSubject } from '../../../actions/playback/use-story'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { divideOf } from '../../layout/divide'
import { StepContext, useStage, type Step } from '../../layout/stage-context'
import linkStyles from '../../links/LinkLine.module.css'
import { useWorldBefore } from '../../logs/world/use-world-before'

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

/** A faint line where a partition was before the current step. */
export function HealedDivide() {
  const { layout } = useStage()
  const { before } = useContext(StepContext)
  const isWhole = useFrameStore(
    useStores().clusterStore,
    ({ world }) => world?.links.cuts.length === 0,
  )
  const divide = isWhole && before !== null ? divideOf(partitionOf(before), layout) : null
  if (divide === null) return null
  return (
    <svg className={`${linkStyles.layer} ${linkStyles.healed}`} aria-hidden="true">
      <path className={linkStyles.divide} d={divide.path} />
    </svg>
  )
}
