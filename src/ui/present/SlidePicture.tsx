import type { ReactNode } from 'react'

import { LogGrid } from '../logs/LogGrid'
import { Region } from '../parts/Region'
import { PictureKey } from '../stage/PictureKey'
import { SlideStage } from '../stage/SlideStage'
import styles from './SlidePicture.module.css'

export type PictureView = 'ring' | 'logs' | 'both' | 'none'

interface SlidePictureProps {
  readonly view?: PictureView | undefined
  /** Whether the logs mark the leader's nextIndex and matchIndex. */
  readonly showsProgress?: boolean | undefined
  readonly inset?: ReactNode
}

/** The servers and their logs, as large as their box allows: side by side, or in an upright box one above the other. */
export function SlidePicture({ view = 'both', showsProgress = false, inset }: SlidePictureProps) {
  if (view === 'none') return null
  return (
    <div className={styles.box} data-slide>
      <div className={styles.picture} data-view={view}>
        {view !== 'logs' && (
          <div className={styles.ring}>
            <Region name="The servers">
              <SlideStage />
            </Region>
          </div>
        )}
        {view !== 'ring' && (
          <div className={styles.logs}>
            <Region name="The logs">
              <LogGrid size="slide" showsProgress={showsProgress} />
            </Region>
          </div>
        )}
        {view === 'both' && inset != null && <div className={styles.inset}>{inset}</div>}
      </div>
      <div className={styles.key}>
        <PictureKey showsProgress={showsProgress} />
      </div>
    </div>
  )
}
