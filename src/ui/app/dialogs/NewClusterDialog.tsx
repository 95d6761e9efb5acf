import { useState, type SubmitEvent } from 'react'

import { serversOf } from '../../../core/world/queries'
import { loadOf } from '../../../playground/store/load-store'
import { dialogOf, type FormProps } from '../../parts/Dialog'
import styles from '../../parts/Dialog.module.css'
import { hasOwnRun } from '../../../route'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'

const presets = [3, 5, 7]

/** Asks for the number of servers, and says what will be deleted. */
export const NewClusterDialog = dialogOf('New cluster', NewClusterForm)

function NewClusterForm({ onClose }: FormProps) {
  const { cluster, clusterStore, viewStore } = useStores()
  const { send: ask } = useRequest('notice')
  const [chosen, setChosen] = useState<string | null>(null)
  const now = serversOf(clusterStore.getState().world).length
  const text = chosen ?? String(now)
  const onSubmit = (event: SubmitEvent) => {
    event.preventDefault()
    // A write that is sent while the servers start would go to the new cluster.
    void loadOf(cluster).setRate(0)
    ask({ type: 'newCluster', servers: Number(text) })
    viewStore.setState({ moved: {} })
    onClose()
  }
  return (
    <form onSubmit={onSubmit}>
      <p className={styles.text}>
        {hasOwnRun(viewStore.getState().route)
          ? 'This begins a new cluster on this page. Your sandbox stays as it is.'
          : 'This deletes your cluster with its data, unless you have named its branch. Other branches stay. The new one has the options and rules that you have set, and none from a scenario or an opened run.'}
      </p>
      <div className={styles.row}>
        <label htmlFor="new-servers">Servers, 1 to 9</label>
        <input
          id="new-servers"
          className="field mono"
          type="number"
          min="1"
          max="9"
          required
          value={text}
          onChange={(event) => setChosen(event.target.value)}
        />
        {presets.map((n) => (
          <button key={n} type="button" className="btn" onClick={() => setChosen(String(n))}>
            {n}
          </button>
        ))}
      </div>
      <div className={styles.row}>
        <button type="submit" className="btn ink">
          Delete and start over
        </button>
        <button type="button" className="btn" onClick={onClose}>
          Cancel
        </button>
      </div>
    </form>
  )
}
