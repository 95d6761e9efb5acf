import { useEffect, useMemo, useState } from 'react'

import type { RecordedStep } from '../../../core/world/recorded-step'
import { isWorthASentence, type ClusterState } from '../../../playground/store/cluster-store'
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
  const ofPresent = useWithRecorded(steps.later ?? steps.recent)
  const recent = isLive ? ofPresent : steps.recent
  const later = steps.later && ofPresent
  const { isInside, paneProps } = useFollow(isLive, recent)
  const isHeld = isInside && isRunning && isLive
  if (!isHeld && steps !== latest) setSteps(latest)
  const [most, setMost] = useState(page)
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

/** How many events before a paused present are read from the recording. */
const recordedEvents = 400

/** The page has not seen the events of a run that was replayed or reloaded, so it reads the last ones while time is paused. */
function useWithRecorded(recent: readonly RecordedStep[]): readonly RecordedStep[] {
  const { cluster, clusterStore } = useStores()
  const { run, pausedAt } = useFrameStore(clusterStore, (state) => {
    const { world } = state.present ?? state
    return { run: world?.header.run, pausedAt: world?.perMille === 0 ? world.count : null }
  })
  const [read, setRead] = useState<{ run: unknown; steps: readonly RecordedStep[] } | null>(null)
  useEffect(() => {
    if (pausedAt === null) return
    let isWanted = true
    const keep = (steps: readonly RecordedStep[]) =>
      isWanted && setRead({ run, steps: steps.filter(isWorthASentence) })
    // Old events may no longer be stored. Then the list has only those that the page has seen.
    const first = Math.max(1, pausedAt - recordedEvents + 1)
    cluster.events(first, pausedAt, cluster.state().live).then(keep, () => keep([]))
    return () => {
      isWanted = false
    }
  }, [cluster, run, pausedAt])
  return useMemo(() => {
    if (read === null || read.run !== run) return recent
    const byEvent = new Map([...read.steps, ...recent].map((step) => [step.event, step]))
    return [...byEvent.values()].toSorted((a, b) => a.event - b.event)
  }, [read, run, recent])
}

function isTimeRunning({ present, world }: ClusterState): boolean {
  return ((present?.world ?? world)?.perMille ?? 0) > 0
}
