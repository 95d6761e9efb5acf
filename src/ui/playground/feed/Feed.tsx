import { useMemo, useState, type ReactNode } from 'react'

import type { DebugState } from '../../../playground/debug/debugger'
import type { ClusterState } from '../../../playground/store/cluster-store'
import { shownBranch } from '../../../playground/store/debug-store'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import styles from './Feed.module.css'
import { FeedList } from './FeedList'
import { feedRows, type FeedRow } from './feed-rows'
import { keyOf, summaryOf } from './row-sentences'
import { runRows, type RunRow } from './run-rows'
import { useDetails } from './use-details'

/** The number of rows up to the cursor at first, and added by each press of a button. */
const page = 40
/** The same for the rows after the cursor. */
const laterPage = 200
/** How often the list may change while time runs, in milliseconds. */
const runningRestMs = 250

/**
 * The events of the whole run, newest first, with a cursor at the moment that is shown. While time runs, the list
 * stops changing as long as the pointer or the focus is in it, so that a row can be read and clicked.
 */
export function Feed() {
  const { clusterStore } = useStores()
  const [isAll, setAll] = useState(false)
  const [isInside, setInside] = useState(false)
  const isRunning = useFrameStore(clusterStore, isTimeRunning)
  const cursor = useFrameStore(clusterStore, ({ world, present }) =>
    present !== null || world?.perMille === 0 ? (world?.count ?? null) : null,
  )
  const List = isAll ? AllEvents : MainEvents
  return (
    <section className={styles.feed} aria-labelledby="feed-title">
      <div className={styles.top}>
        <h2 id="feed-title">Events</h2>
        <button
          type="button"
          title="List the latest votes, appends and answers too"
          aria-pressed={isAll}
          onClick={() => setAll(!isAll)}
        >
          Details
        </button>
      </div>
      <div
        className={styles.scroller}
        onPointerEnter={(event) => setInside(event.pointerType === 'mouse')}
        onPointerLeave={() => setInside(false)}
        onFocus={({ target }) => target.matches(':focus-visible') && setInside(true)}
        onBlur={({ currentTarget }) => currentTarget.matches(':hover') || setInside(false)}
      >
        <List
          cursor={cursor}
          restMs={isRunning ? runningRestMs : 0}
          isHeld={isInside && isRunning}
        />
      </div>
    </section>
  )
}

function isTimeRunning({ present, world }: ClusterState): boolean {
  return ((present?.world ?? world)?.perMille ?? 0) > 0
}

interface ListProps {
  /** The event that is shown; null while that is the present and time runs. */
  readonly cursor: number | null
  readonly restMs: number
  readonly isHeld: boolean
}

/** Commands, commits, faults, elections and replaced entries. */
function MainEvents({ cursor, restMs, isHeld }: ListProps) {
  const { debugStore } = useStores()
  const latest = useFrameStore(debugStore, sourceOf, restMs)
  const source = useHeld(latest, isHeld)
  const [older, setOlder] = useState(page)
  const [later, setLater] = useState(laterPage)
  const [unfolded, setUnfolded] = useState<ReadonlyMap<number, number>>(new Map())
  const [opened, setOpened] = useState<readonly string[]>([])
  const { rows, hasLater, hasOlder } = useMemo(() => {
    const window = { last: source.last, cursor: cursor ?? Infinity, later, older, unfolded }
    return runRows(source, window)
  }, [source, cursor, later, older, unfolded])
  const toRead = useMemo(
    () => rows.filter((row) => row.type === 'mark' || opened.includes(keyOf(row))),
    [rows, opened],
  )
  const detailsOf = useDetails(source.branch, toRead)

  const linesOf = (row: RunRow): readonly FeedRow[] => {
    const summary = summaryOf(row)
    if (row.type === 'mark') return detailsOf(row).length > 0 ? detailsOf(row) : [summary]
    const { from } = row
    if (row.type === 'fold') {
      const toggle = () =>
        setUnfolded(new Map(unfolded).set(from, (unfolded.get(from) ?? 0) + page))
      return [{ ...summary, group: { from, label: 'Show', isOpen: false, toggle } }]
    }
    const isOpen = opened.includes(summary.key)
    const toggle = () =>
      setOpened(isOpen ? opened.filter((key) => key !== summary.key) : [...opened, summary.key])
    const votes = isOpen ? detailsOf(row).map((vote) => ({ ...vote, isNested: true })) : []
    return [{ ...summary, group: { from, label: 'Votes', isOpen, toggle } }, ...votes]
  }

  return (
    <>
      {hasLater && <More onClick={() => setLater(later + laterPage)}>Show later</More>}
      <Rows rows={rows.flatMap(linesOf)} cursor={cursor} />
      {hasOlder && <More onClick={() => setOlder(older + page)}>Show older</More>}
    </>
  )
}

/** Only the parts of the timeline that make rows, so that heartbeats don't draw the list again. */
function sourceOf(state: DebugState) {
  const { id, timeline } = shownBranch(state)
  const { marks, commits, asked, violations } = timeline
  return {
    branch: id,
    last: (id === state.live ? state.pausedAt : null) ?? Infinity,
    marks,
    commits,
    asked,
    violations,
  }
}

/** Every sentence of the latest steps, and of those before the shown moment. */
function AllEvents({ cursor, restMs, isHeld }: ListProps) {
  const { clusterStore, debugStore } = useStores()
  const isLive = useFrameStore(debugStore, ({ shown, live }) => shown === live)
  const latest = useFrameStore(
    clusterStore,
    ({ recent, present }) => ({
      shown: recent,
      present: isLive ? (present?.recent ?? null) : null,
    }),
    restMs,
  )
  const { shown, present } = useHeld(latest, isHeld)
  const [older, setOlder] = useState(page)
  const before = useMemo(() => feedRows(shown, () => true, older), [shown, older])
  const after = useMemo(() => {
    const steps = present?.filter(({ event }) => event > (shown.at(-1)?.event ?? 0)) ?? []
    return feedRows(steps.slice(0, laterPage), () => true, Infinity)
  }, [shown, present])
  return (
    <>
      <Rows rows={[...after, ...before]} cursor={cursor} />
      {before.length >= older && <More onClick={() => setOlder(older + page)}>Show older</More>}
    </>
  )
}

/** The latest value, or the last one from before it was held. */
function useHeld<T>(value: T, isHeld: boolean): T {
  const [kept, setKept] = useState(value)
  if (!isHeld && kept !== value) setKept(value)
  return isHeld ? kept : value
}

function Rows({ rows, cursor }: Pick<ListProps, 'cursor'> & { readonly rows: readonly FeedRow[] }) {
  const { cluster } = useStores()
  const { run } = useRequest('notice')
  if (rows.length === 0) return <p className="kicker">No commands, faults or elections yet.</p>
  const goTo = (event: number) => run(() => cluster.goTo(event))
  return <FeedList rows={rows} isOfOne={false} cursor={cursor} onChoose={goTo} />
}

function More({
  onClick,
  children,
}: {
  readonly onClick: () => void
  readonly children: ReactNode
}) {
  return (
    <button type="button" className={styles.older} onClick={onClick}>
      {children}
    </button>
  )
}
