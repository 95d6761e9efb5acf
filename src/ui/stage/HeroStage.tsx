import { useMemo } from 'react'

import { kindFor } from '../layout/ring'
import { StageContext } from '../layout/stage-context'
import { layoutStage } from '../layout/stage-layout'
import styles from './Stage.module.css'
import { StillFlow } from './StillFlow'
import { useStageBox } from './use-stage-box'

/** The stage of the first page: the cluster as a picture, without anything to move. It does without React Flow. */
export function HeroStage() {
  const { element, size, servers, loop } = useStageBox()
  const shared = useMemo(() => {
    if (size === null) return null
    const layout = layoutStage(servers, [], size, kindFor(size, true))
    return { layout, loop, focusedLink: null, sides: [], isOnSlide: false }
  }, [servers, size, loop])
  return (
    <div
      ref={element}
      className={styles.stage}
      data-kind={shared?.layout.kind}
      role="group"
      aria-label="Servers"
    >
      {shared !== null && (
        <StageContext value={shared}>
          <StillFlow />
        </StageContext>
      )}
    </div>
  )
}
