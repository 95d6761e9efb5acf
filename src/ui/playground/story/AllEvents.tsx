import { useMemo, useState } from 'react'

import type { ClusterState } from '../../../playground/store/cluster-store'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { EventList } from './EventList'
import { eventRows } from './event-rows'
import styles from './Story.module.css'
import { useFollow } from './use-follow'

/** The number of rows up to the shown event at first, and added by each press of the button. */
const page = 40
/** The most events after the shown one. */
const maxLaterEvents = 200
/** How often the list may change while time runs, in milliseconds. */
const runningRestMs = 250

/**
 * Every sentence of the latest events, or of those around the shown moment, oldest first. While time runs, the list
 * stops changing as long as the pointer or the focus is in it, so that a row can be read and clicked.
 */
export function AllEvents() {
  const { cluster, clusterStore, debugStore } = useStores()
  const { run } = useRequest('notice')
  const isRunning = useFrameStore(clusterStore, isTimeRunning)
  const isLive = useFrameStore(clusterStore, ({ present }) => present === null)
  const isLiveBranch = useFrameStore(debugStore, ({ shown, live }) => shown === live)
  const cursor = useFrameStore(clusterStore, ({ world, present }) =>
    present !== null || world?.perMille === 0 ? (world?.count ?? null) : null,
  )
  const latest = useFrameStore(
    clusterStore,
    ({ recent, present }) => ({ recent, later: isLiveBranch ? (present?.recent ?? null) : null }),
    isRunning ? runningRestMs : 0,
  )
  const [steps, setSteps] = useState(latest)
  const { isInside, paneProps } = useFollow(isLive, steps.recent)
  const isHeld = isInside && isRunning && isLive
  if (!isHeld && steps !== latest) setSteps(latest)
  const [most, setMost] = useState(page)
  const { recent, later } = steps
  const before = useMemo(() => eventRows(recent, () => true, most), [recent, most])
  const after = useMemo(() => {
    const coming = later?.filter(({ event }) => event > (recent.at(-1)?.event ?? 0)) ?? []
    return eventRows(coming.slice(0, maxLaterEvents), () => true, Infinity)
  }, [recent, later])
  return (
    <div className={styles.pane} data-events {...paneProps}>
      {before.length >= most && (
        <button type="button" className={styles.more} onClick={() => setMost(most + page)}>
          Show older
        </button>
      )}
      {before.length + after.length === 0 && <p className={styles.empty}>No events yet.</p>}
      <EventList
        rows={[...after, ...before]}
        isOfOne={false}
        isOldestFirst
        cursor={cursor}
        onChoose={(event) => run(() => cluster.goTo(event))}
      />
    </div>
  )
}

function isTimeRunning({ present, world }: ClusterState): boolean {
  return ((present?.world ?? world)?.perMille ?? 0) > 0
}
