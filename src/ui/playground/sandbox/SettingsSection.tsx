import type { ReactNode } from 'react'

import { count } from '../../../core/explain/words'
import { allRules, paperOptions, productionElections } from '../../../core/raft/index'
import { pageActions } from '../../actions/page-actions'
import { usePerform } from '../../actions/use-perform'
import styles from '../../parts/Controls.module.css'
import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { ClusterButton } from './ClusterButton'
import { KeptLine } from '../../controls/time/KeptLine'
import { Fold } from './Fold'
import { TimingSection } from './TimingSection'

/** Below its children: the kind of Raft, its timeouts, the way to options and rules, and where the cluster is stored. */
export function SettingsSection({ children }: { readonly children: ReactNode }) {
  const { clusterStore } = useStores()
  const { perform, send, problem } = usePerform()
  const off = useFrameStore(
    clusterStore,
    ({ world }) =>
      Object.keys(allRules).length - Object.values(world?.rules ?? allRules).filter(Boolean).length,
  )
  const isProduction = useFrameStore(clusterStore, ({ world }) => {
    const { preVote, checkQuorum } = world?.options ?? paperOptions
    return preVote && checkQuorum
  })
  return (
    <Fold
      id="settings"
      title="Settings and members"
      note={off === 0 ? 'all rules on' : `! ${count(off, 'rule')} off`}
    >
      {children}
      <h4>Rules</h4>
      <label className={styles.check}>
        <input
          type="checkbox"
          role="switch"
          aria-describedby="production"
          checked={isProduction}
          onChange={() =>
            send({
              type: 'setOptions',
              options: isProduction ? { preVote: false, checkQuorum: false } : productionElections,
            })
          }
        />
        Raft as in production (etcd)
      </label>
      <p id="production" className={styles.say}>
        Adds to the paper’s Raft: a server asks whether it could win before it starts a new term
        (pre-vote), and a leader that no longer reaches a majority steps down (check quorum).
      </p>
      <Problem text={problem} />
      <div className={styles.row} style={{ marginTop: 8 }}>
        <ClusterButton action={pageActions.options} perform={perform} />
        <ClusterButton action={pageActions.newCluster} perform={perform} />
      </div>
      <TimingSection />
      <StorageNote />
    </Fold>
  )
}

function StorageNote() {
  const { clusterStore } = useStores()
  const storage = useFrameStore(clusterStore, (state) => state.storage)
  return (
    <>
      <h4>Storage</h4>
      {storage === 'memory' ? (
        <p className={styles.warn}>
          ! This browser provides no database, so the disks are only in memory. They survive
          crashes, but not a reload.
        </p>
      ) : (
        <p className={styles.say}>
          Each server has its own IndexedDB database, so your cluster survives a reload.
        </p>
      )}
      <KeptLine />
    </>
  )
}
