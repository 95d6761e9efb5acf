import { useEffect, useMemo, useState } from 'react'

import { isWorthASentence } from '../../../core/world/recent-steps'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { ClusterState } from '../../../playground/store/cluster-store'
import { shownBranch, shownVersion } from '../../../playground/store/debug-store'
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
  const { clusterStore, debugStore } = useStores()
  const { goTo } = useRequest('notice')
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
  const recorded = useRecorded(cursor, isLive)
  const listed = useMemo(() => {
    if (recorded.steps === null) return steps.recent
    if (cursor === null) return mergeSteps(recorded.steps, steps.recent)
    const seen = mergeSteps(steps.recent, steps.later ?? [])
    // The store's steps cover more of the run, but have gaps if it was replayed, opened or reloaded.
    const events = new Set(seen.map(({ event }) => event))
    return recorded.steps.every(({ event }) => events.has(event)) ? seen : recorded.steps
  }, [steps, recorded.steps, cursor])
  // The list must not scroll back to the shown event when older rows are added.
  const { isInside, paneProps } = useFollow(isLive, `${cursor} ${listed.at(-1)?.event}`)
  const isHeld = isInside && isRunning && isLive
  if (!isHeld && steps !== latest) setSteps(latest)
  const [most, setMost] = useState(page)
  const [before, after, end] = useMemo(() => {
    const split = listed.findLastIndex(({ event }) => event <= (cursor ?? Infinity)) + 1
    const later = listed.slice(split, split + maxLaterEvents)
    const readTo = later.length < maxLaterEvents ? (cursor ?? Infinity) + aroundEvents : 0
    const rows = eventRows(listed.slice(0, split), isAny, most)
    return [rows, eventRows(later, isAny, Infinity), Math.max(readTo, later.at(-1)?.event ?? 0)]
  }, [listed, cursor, most])
  function showOlder(): void {
    if (before.length < most) recorded.readOlder?.()
    setMost(before.length + page)
  }
  return (
    <div className={styles.pane} data-events {...paneProps}>
      {(before.length >= most || recorded.readOlder !== null) && (
        <button type="button" className={styles.more} onClick={showOlder}>
          Show older
        </button>
      )}
      {before.length + after.length === 0 && <p className={styles.empty}>No events yet.</p>}
      <EventList
        rows={[...after, ...before]}
        isOfOne={false}
        isOldestFirst
        cursor={cursor}
        onChoose={goTo}
      />
      <LaterEventsButton end={end} />
    </div>
  )
}

/** Leads to the last event that the list covers, unless the branch ends there. */
function LaterEventsButton({ end }: { readonly end: number }) {
  const { debugStore } = useStores()
  const { goTo } = useRequest('notice')
  const hasLater = useFrameStore(debugStore, (state) => shownBranch(state).length > end)
  if (!hasLater) return null
  return (
    <button type="button" className={styles.more} onClick={() => goTo(end)}>
      Go on to later events
    </button>
  )
}

const isAny = (): boolean => true

function mergeSteps(...lists: readonly (readonly RecordedStep[])[]): readonly RecordedStep[] {
  const byEvent = new Map(lists.flat().map((step) => [step.event, step]))
  return [...byEvent.values()].toSorted((a, b) => a.event - b.event)
}

/** How many events are read on each side of the shown one. */
const aroundEvents = 400
/** How many more are read when the older rows run out. */
const olderEvents = 2000

interface Read {
  readonly version: string
  /** Whether the steps end at the present, so that those of running time follow without a gap. */
  readonly isLive: boolean
  readonly steps: readonly RecordedStep[]
}

interface Recorded {
  /** Null until the branch has been read. While time runs, these are the steps before the last pause. */
  readonly steps: readonly RecordedStep[] | null
  /** Null if no older event is stored. */
  readonly readOlder: (() => void) | null
}

/** The steps around the shown event that are worth a sentence, from the recording and without a gap. */
function useRecorded(cursor: number | null, isLive: boolean): Recorded {
  const { cluster, debugStore } = useStores()
  const { id, version, earliest } = useFrameStore(debugStore, (state) => {
    const branch = shownBranch(state)
    return { id: branch.id, version: shownVersion(state), earliest: branch.earliest }
  })
  const [older, setOlder] = useState({ cursor, events: 0 })
  const more = older.cursor === cursor ? older.events : 0
  const first = Math.max(earliest + 1, (cursor ?? 0) - aroundEvents - more)
  const [read, setRead] = useState<Read | null>(null)
  if (cursor === null && read?.isLive === false) setRead(null)
  useEffect(() => {
    if (cursor === null) return
    let isWanted = true
    const keep = (steps: readonly RecordedStep[]) =>
      isWanted && setRead({ version, isLive, steps: steps.filter(isWorthASentence) })
    // Old events may no longer be stored. Then the list has only those that the page has seen.
    cluster.events(first, cursor + aroundEvents, id).then(keep, () => keep([]))
    return () => {
      isWanted = false
    }
  }, [cluster, id, version, first, cursor, isLive])
  return {
    steps: read?.version === version ? read.steps : null,
    readOlder: first > earliest + 1 ? () => setOlder({ cursor, events: more + olderEvents }) : null,
  }
}

function isTimeRunning({ present, world }: ClusterState): boolean {
  return ((present?.world ?? world)?.perMille ?? 0) > 0
}
