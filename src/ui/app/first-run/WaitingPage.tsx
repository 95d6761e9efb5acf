import { createStore } from 'zustand/vanilla'

import { serverId } from '../../../core/raft/index'
import type { RingModel } from '../../picture/layout/ring-model'
import { Links } from '../../picture/links/Links'
import { FixedServers } from '../../picture/stage/server/ServerNode'
import { StageFrame } from '../../picture/stage/StageFrame'
import styles from './FirstRunPage.module.css'

export const openingText = 'Opening the run…'

/** The servers have no role and no term, because the run is not known yet. */
const ring = createStore<RingModel>(() => ({
  servers: ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId),
  now: () => 0,
  perMille: 0,
  discOf: (id) => ({ name: id, spoken: id, role: null, status: 'starting', term: null }),
}))

/**
 * Stands for a run that can't be shown yet: five servers where the sandbox has them, and what the visitor waits for.
 * The HTML has it too (`first-frame-html.tsx`). `done` is a number from 0 to 1, if the progress is known.
 */
export function WaitingPage({ done = null }: { readonly done?: number | null }) {
  return (
    <main className={styles.page} data-waiting>
      <div className={styles.stage} aria-hidden="true">
        <StageFrame ring={ring} isOnSlide={false}>
          <Links />
          <FixedServers />
        </StageFrame>
      </div>
      <div className={styles.words}>
        <div className={styles.heading}>
          <h1>{openingText}</h1>
          <progress className={styles.progress} aria-label="Progress" value={done ?? undefined} />
        </div>
      </div>
    </main>
  )
}
