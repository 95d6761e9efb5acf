import { count } from '../../../core/explain/words'
import { allRules, defaultRaftOptions, fromMs } from '../../../core/raft/index'
import { ruleNames } from '../../../core/raft/rule-table'
import { offerOf } from '../../actions/action'
import { clusterActions, isProduction } from '../../actions/cluster-actions'
import { pageActions } from '../../actions/page-actions'
import { usePerform, useWorldOffer } from '../../actions/use-perform'
import { KeptLine } from '../../controls/time/KeptLine'
import styles from '../../parts/Controls.module.css'
import { Dial } from '../../parts/Dial'
import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { ClusterButton } from './ClusterButton'

/** The kind of Raft, its timeouts, the way to options and rules, and where the cluster is stored. */
export function SettingsSection() {
  const { clusterStore } = useStores()
  const { perform, problem } = usePerform()
  const rules = useFrameStore(clusterStore, ({ world }) => world?.rules ?? allRules)
  const off = ruleNames.filter((name) => !rules[name]).length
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
        (pre-vote), ignores candidates while it hears from a leader (stickiness), and steps down as
        leader if it no longer reaches a majority (check quorum).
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

/** Raft's timeouts, as measured by each server's own clock (§5.2, §5.6). */
function TimingSection() {
  const { clusterStore } = useStores()
  const { send, problem } = useRequest()
  const options = useFrameStore(clusterStore, ({ world }) => world?.options ?? defaultRaftOptions)
  const min = options.electionTimeoutMin / 1000
  const max = options.electionTimeoutMax / 1000
  const heartbeat = options.heartbeatInterval / 1000
  const setRange = (from: number, to: number) =>
    send({
      type: 'setOptions',
      options: { electionTimeoutMin: fromMs(from), electionTimeoutMax: fromMs(to) },
    })
  return (
    <>
      <h3>Timing</h3>
      <Dial
        label="Election from"
        unit="ms"
        min={50}
        max={2000}
        value={min}
        onCommit={(ms) => setRange(ms, Math.max(ms, max))}
      />
      <Dial
        label="Election to"
        unit="ms"
        min={50}
        max={2000}
        value={max}
        onCommit={(ms) => setRange(Math.min(ms, min), ms)}
      />
      <Dial
        label="Heartbeat"
        unit="ms"
        min={10}
        max={500}
        value={heartbeat}
        onCommit={(ms) => send({ type: 'setOptions', options: { heartbeatInterval: fromMs(ms) } })}
      />
      {heartbeat * 2 > min && (
        <p className={styles.warn}>
          ! Heartbeats this rare let election timers run out: leaders will not last.
        </p>
      )}
      <Problem text={problem} />
    </>
  )
}
