import { useContext } from 'react'

import { partitionOf } from '../../../core/world/partition'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { divideOf } from '../../picture/layout/divide'
import { StepContext, useStage } from '../../picture/layout/stage-context'
import linkStyles from '../../picture/links/LinkLine.module.css'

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
