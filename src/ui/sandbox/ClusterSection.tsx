import { useState } from 'react'

import { count } from '../../explain/words'
import { allRules, paperOptions, productionElections } from '../../raft/index'
import { serversOf } from '../../world/queries'
import styles from '../parts/Controls.module.css'
import { useDialogs } from '../parts/Dialog'
import { Section, Problem } from '../parts/Section'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { useRequest } from '../parts/use-request'
import { KeptLine } from '../time/KeptLine'

const sizes = [1, 2, 3, 4, 5, 6, 7, 8, 9]

/** A button for a new cluster, which deletes the current one, and where the disks are stored. */
export function ClusterSection() {
  const { clusterStore } = useStores()
  const { send, problem } = useRequest()
  const storage = useFrameStore(clusterStore, (state) => state.storage)
  const size = useFrameStore(clusterStore, ({ world }) => serversOf(world).length)
  const [chosen, setChosen] = useState<number | null>(null)
  const [isAsking, setAsking] = useState(false)
  const servers = chosen ?? size
  return (
    <Section title="Cluster" note={`${size} ${size === 1 ? 'server' : 'servers'}`}>
      <div className={styles.row}>
        <label className={styles.row} style={{ margin: 0 }}>
          Servers
          <select
            className={styles.select}
            value={servers}
            onChange={(event) => setChosen(Number(event.target.value))}
          >
            {sizes.map((n) => (
              <option key={n}>{n}</option>
            ))}
          </select>
        </label>
        {!isAsking && (
          <button type="button" className={styles.small} onClick={() => setAsking(true)}>
            New cluster…
          </button>
        )}
      </div>
      {isAsking && (
        <ConfirmNewCluster
          servers={servers}
          onConfirm={() => {
            setAsking(false)
            setChosen(null)
            send({ type: 'newCluster', servers })
          }}
          onKeep={() => setAsking(false)}
        />
      )}
      <Problem text={problem} />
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
    </Section>
  )
}

interface ConfirmNewClusterProps {
  readonly servers: number
  readonly onConfirm: () => void
  readonly onKeep: () => void
}

function ConfirmNewCluster({ servers, onConfirm, onKeep }: ConfirmNewClusterProps) {
  return (
    <div role="group" aria-label="Confirm the new cluster">
      <p className={styles.say}>This permanently deletes all data of your cluster.</p>
      <div className={styles.row} style={{ marginTop: 6 }}>
        <button type="button" className={styles.small} onClick={onConfirm}>
          Delete and create {servers} {servers === 1 ? 'server' : 'servers'}
        </button>
        <button type="button" className={styles.small} autoFocus onClick={onKeep}>
          Keep
        </button>
      </div>
    </div>
  )
}

/** The kind of Raft, buttons for options and rules, and the number of rules that are off. */
export function SettingsSection() {
  const { clusterStore } = useStores()
  const { send, problem } = useRequest()
  const open = useDialogs()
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
    <Section
      title="Options and rules"
      note={off === 0 ? 'all rules on' : `! ${count(off, 'rule')} off`}
    >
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
      <div className={styles.row}>
        <button type="button" className={styles.small} onClick={() => open('options')}>
          Options…
        </button>
        <button type="button" className={styles.small} onClick={() => open('rules')}>
          Rules…
        </button>
      </div>
    </Section>
  )
}
