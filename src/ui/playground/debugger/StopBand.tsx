import { count, grouped } from '../../../core/explain/words'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import styles from './StopBand.module.css'

/**
 * Says why time has been paused and where the user can go from there, or else that a stop may come late. Usually
 * empty. Screen readers hear it from the page's announcer.
 */
export function StopBand() {
  const { cluster, debugStore } = useStores()
  const stop = useFrameStore(debugStore, (state) => state.stop)
  const shown = useFrameStore(debugStore, ({ moment }) => moment?.event ?? null)
  const behind = useFrameStore(debugStore, (state) => state.behind, 100)
  const unread = useFrameStore(debugStore, (state) => state.unread)
  const { run } = useRequest('notice')
  const late = lateText(behind, unread)
  if (stop === null)
    return late === null ? null : (
      <div className={styles.band} role="group" aria-label="Breakpoints">
        <p>{late}</p>
      </div>
    )
  return (
    <div className={styles.band} role="group" aria-label="Paused at breakpoint">
      <p>
        Paused at event {grouped(stop.event)}: {stop.sentence}.
      </p>
      {shown !== null && shown !== stop.event && (
        <button
          type="button"
          className={styles.way}
          onClick={() => run(() => cluster.goTo(stop.event))}
        >
          Show event {grouped(stop.event)}
        </button>
      )}
    </div>
  )
}

/** How far the breakpoints are behind a cluster that runs faster than the page can check it. */
function lateText(behind: number, unread: number): string | null {
  if (behind > 0)
    return `Breakpoints still have ${count(behind, 'event')} to check: the cluster is faster than the page, so it may stop late.`
  return unread > 0
    ? `Breakpoints could not check ${count(unread, 'event')}, because they are no longer stored.`
    : null
}
