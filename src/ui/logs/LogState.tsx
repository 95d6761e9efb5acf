import type { ServerId } from '../../raft/index'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import styles from './LogGrid.module.css'
import { valueTexts, voterTexts } from './log-texts'
import { logRestMs } from './log-view'

/** The state machine at the end of a server's log. A value's key is its text, so that a new one lights up. */
export function LogValues({ id, room }: { readonly id: ServerId; readonly room: number }) {
  const { clusterStore } = useStores()
  const texts = useFrameStore(
    clusterStore,
    ({ world }) => {
      const server = world?.servers[id]?.server
      return server == null ? null : valueTexts(server, room)
    },
    logRestMs,
  )
  const none = texts === null ? 'down' : 'empty'
  return (
    <td
      role="gridcell"
      className={styles.values}
      aria-label={`Values of ${id}: ${texts?.join(', ') || none}`}
      data-row={id}
      data-values={id}
    >
      <div>
        {texts?.length ? (
          [...new Set(texts)].map((text) => <span key={text}>{text}</span>)
        ) : (
          <small>{none}</small>
        )}
      </div>
    </td>
  )
}

/** The voters of the last configuration in a server's own log. */
export function LogVoters({ id }: { readonly id: ServerId }) {
  const { clusterStore } = useStores()
  const lines = useFrameStore(clusterStore, ({ world }) => {
    const slot = world?.servers[id]
    return slot === undefined ? [] : voterTexts(slot)
  })
  return (
    <td role="gridcell" className={styles.voters}>
      <div>
        {lines.map((line) => (
          <span key={line}>{line}</span>
        ))}
      </div>
    </td>
  )
}
