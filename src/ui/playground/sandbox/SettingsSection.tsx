import { count } from '../../../core/explain/words'
import { allRules } from '../../../core/raft/index'
import { offerOf } from '../../actions/action'
import { clusterActions, isProduction } from '../../actions/cluster-actions'
import { pageActions } from '../../actions/page-actions'
import { usePerform, useWorldOffer } from '../../actions/use-perform'
import styles from '../../parts/Controls.module.css'
import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { ClusterButton } from './ClusterButton'
import { KeptLine } from '../../controls/time/KeptLine'
import { TimingSection } from './TimingSection'

/** The kind of Raft, its timeouts, the way to options and rules, and where the cluster is stored. */
export function SettingsSection() {
  const { clusterStore } = useStores()
  const { perform, problem } = usePerform()
  const off = useFrameStore(
    clusterStore,
    ({ world }) =>
      Object.keys(allRules).length - Object.values(world?.rules ?? allRules).filter(Boolean).length,
  )
  const isOn = useFrameStore(clusterStore, ({ world }) => world !== null && isProduction(world))
  const toggle = useWorldOffer((subject) => offerOf(clusterActions.production, subject))
  if (toggle === null) return null
  return (
    <div className={styles.form}>
      <h3>{off === 0 ? 'All rules are on' : `! ${count(off, 'rule')} off`}</h3>
      <label className={styles.check}>
        <input
          type="checkbox"
          role="switch"
          aria-describedby="production"
          checked={isOn}
          onChange={() => perform(toggle)}
        />
        {toggle.label}
      </label>
      <p id="production" className={styles.say}>
        Adds to the paper’s Raft: a server asks whether it could win before it starts a new term
        (pre-vote), and a leader that no longer reaches a majority steps down (check quorum).
      </p>
      <Problem text={problem} />
      <div className={styles.row}>
        <ClusterButton action={pageActions.options} perform={perform} />
      </div>
      <TimingSection />
      <StorageNote />
    </div>
  )
}

function StorageNote() {
  const { clusterStore } = useStores()
  const storage = useFrameStore(clusterStore, (state) => state.storage)
  return (
    <>
      <h3>Storage</h3>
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
