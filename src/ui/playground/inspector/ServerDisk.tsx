import { memo, useEffect, useMemo, useRef, useState, type ReactNode } from 'react'

import { describeEntry } from '../../../core/explain/operation-words'
import { count, grouped } from '../../../core/explain/words'
import { entriesOf, entryBytes, lastIndex, logIndex, type Log } from '../../../core/raft/index'
import type { Disk } from '../../../core/server/disk'
import { diskOf, isDiskDamaged } from '../../../core/world/disk-of'
import type { ServerSlot } from '../../../core/world/world'
import type { DiskDump, DiskRow } from '../../../runtime/cluster/cluster'
import { sizeText } from '../../../runtime/recording/size-text'
import { problemText } from '../../parts/problem-text'
import { Problem } from '../../parts/Problem'
import { Fields } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './ServerPanel.module.css'

const limits = {
  /** The page reads and decodes a database whole. It does that for a larger one only on request. */
  entriesToFollow: 1000,
  bytesToFollow: 500_000,
  /** The least time between two reads, in milliseconds. */
  restMs: 500,
  rowsDrawn: 100,
}

interface ServerDiskProps {
  readonly slot: ServerSlot
  readonly isPast: boolean
}

/** What a server keeps in a crash. The heading says whether it comes from the database or from the recording. */
export function ServerDisk({ slot, isPast }: ServerDiskProps) {
  const isLarge = useMemo(() => isTooLargeToFollow(slot.disk), [slot.disk])
  if (isPast) return <Recorded slot={slot} source="as recorded at this moment, not a database" />
  return isLarge ? <LargeDisk slot={slot} /> : <FollowedDisk slot={slot} />
}

function isTooLargeToFollow({ log, snapshot }: Disk): boolean {
  if (log.entries.size > limits.entriesToFollow) return true
  const logBytes = entriesOf(log).reduce((sum, entry) => sum + entryBytes(entry), 0)
  return logBytes + (snapshot?.data.length ?? 0) > limits.bytesToFollow
}

/** Reads the database again after each write, crash and start. */
function FollowedDisk({ slot }: { readonly slot: ServerSlot }) {
  const { cluster } = useStores()
  const { id, disk, writing, status, fault } = slot
  const [dump, setDump] = useState<DiskDump | string | null>(null)
  const readAt = useRef(-Infinity)
  useEffect(() => {
    function read(): void {
      readAt.current = performance.now()
      cluster.readDisk(id).then(setDump, (error: unknown) => setDump(problemText(error)))
    }
    const timer = setTimeout(read, Math.max(0, readAt.current + limits.restMs - performance.now()))
    return () => clearTimeout(timer)
  }, [cluster, id, disk, writing, status, fault])

  if (dump === null) return <Recorded slot={slot} source="as recorded, until it has been read" />
  if (typeof dump === 'string') return <Unreadable slot={slot} problem={dump} />
  return <Database dump={dump} />
}

/** Follows the recording, which costs nothing. A read on request is shown until the user goes back. */
function LargeDisk({ slot }: { readonly slot: ServerSlot }) {
  const { cluster } = useStores()
  const [dump, setDump] = useState<DiskDump | string | null>(null)
  const read = () =>
    cluster.readDisk(slot.id).then(setDump, (error: unknown) => setDump(problemText(error)))
  const isRead = dump !== null
  return (
    <div className={styles.onRequest}>
      {dump === null && (
        <Recorded slot={slot} source="as recorded: too large to read at each write" />
      )}
      {typeof dump === 'string' && <Unreadable slot={slot} problem={dump} />}
      {isRead && typeof dump !== 'string' && <Database dump={dump} verb="read on request" />}
      <button type="button" className="link" onClick={isRead ? () => setDump(null) : read}>
        {isRead ? 'Follow the recording' : 'Read it now'}
      </button>
    </div>
  )
}

function Unreadable({ slot, problem }: { readonly slot: ServerSlot; readonly problem: string }) {
  return (
    <Recorded slot={slot} source="as recorded, because it can’t be read">
      <Problem text={problem} />
    </Recorded>
  )
}

interface RecordedProps {
  readonly slot: ServerSlot
  readonly source: string
  readonly children?: ReactNode
}

function Recorded({ slot, source, children }: RecordedProps) {
  return (
    <Half source={source}>
      {children}
      {isDiskDamaged(slot) && (
        <Problem text="The crash damaged this disk. This is its content before the damage." />
      )}
      <Content disk={diskOf(slot)} />
    </Half>
  )
}

function Database({ dump, verb = 'read' }: { readonly dump: DiskDump; readonly verb?: string }) {
  const { cluster, clusterStore } = useStores()
  const storage = useFrameStore(clusterStore, (state) => state.storage)
  const { name, rows, bytes, recovered } = dump
  const damaged = rows.filter(({ isIntact }) => !isIntact)

  function source(): string {
    if (cluster.isSimulated) return 'a simulated disk'
    return storage === 'memory' ? 'memory, because there is no IndexedDB' : 'IndexedDB'
  }

  const isIndexedDb = !cluster.isSimulated && storage === 'indexedDb'
  const verdict = damaged.length === 0 ? 'all correct' : `${damaged.length} wrong`
  const checksums = (
    <span data-damaged={damaged.length > 0}>
      {count(rows.length, 'record')}, {sizeText(bytes)}, {verdict}
    </span>
  )
  return (
    <Half source={`${verb} from ${source()}`} name={isIndexedDb ? name : undefined}>
      {recovered.type === 'loaded' ? (
        <>
          {recovered.dropped !== undefined && (
            <Problem text="The last write is incomplete. A start ignores it, and reads this:" />
          )}
          <Content disk={recovered.disk} />
        </>
      ) : (
        <>
          <Problem text={recovered.reason} />
          <Records rows={rows} />
        </>
      )}
      {rows.length > 0 && <Fields className={styles.fields} of={[['checksums', checksums]]} />}
    </Half>
  )
}

interface HalfProps {
  readonly source: string
  /** The name of the database, under which the browser's developer tools list it. */
  readonly name?: string | undefined
  readonly children: ReactNode
}

function Half({ source, name, children }: HalfProps) {
  return (
    <section className={styles.half}>
      <h3>
        <b>Disk</b> {source} {name !== undefined && <code translate="no">{name}</code>}
      </h3>
      {children}
    </section>
  )
}

const Content = memo(function Content({ disk }: { readonly disk: Disk }) {
  const { currentTerm, votedFor, log } = disk
  return (
    <>
      <Fields
        className={`${styles.fields} ${styles.hardState}`}
        of={[
          ['currentTerm', currentTerm],
          ['votedFor', votedFor ?? 'none'],
          ['snapshot', snapshotText(disk)],
        ]}
      />
      <Entries log={log} />
    </>
  )
})

function snapshotText({ snapshot }: Disk): string {
  if (snapshot === null) return 'none'
  const { lastIncludedIndex, lastIncludedTerm, data } = snapshot
  const covered =
    lastIncludedIndex === 0
      ? 'initial state'
      : `through ${lastIncludedIndex}, term ${lastIncludedTerm}`
  return `${covered}, ${sizeText(data.length)}`
}

function Entries({ log }: { readonly log: Log }) {
  const { size } = log.entries
  if (size === 0) return <Fields className={styles.fields} of={[['log', 'no entries']]} />
  const first = lastIndex(log) - Math.min(size, limits.rowsDrawn) + 1
  const fields = entriesOf(log, logIndex(first)).map(
    (entry, i) =>
      [
        `entry ${first + i}`,
        <span key="entry" translate="no">{`term ${entry.term}  ${describeEntry(entry)}`}</span>,
      ] as const,
  )
  return <List label="Entries" fields={fields} total={size} />
}

/** The single records of a disk whose content can't be put together. Damaged ones come last, where the list opens. */
function Records({ rows }: { readonly rows: readonly DiskRow[] }) {
  const fields = rows
    .toSorted((a, b) => Number(b.isIntact) - Number(a.isIntact))
    .slice(-limits.rowsDrawn)
    .map(
      (row) =>
        [
          row.store === 'hardState' ? 'hard state' : `record ${row.key}`,
          <span key="record" data-damaged={row.isIntact ? undefined : true}>
            {row.text}
          </span>,
        ] as const,
    )
  return <List label="Records" fields={fields} total={rows.length} />
}

interface ListProps {
  readonly label: 'Entries' | 'Records'
  readonly fields: readonly (readonly [string, ReactNode])[]
  readonly total: number
}

function List({ label, fields, total }: ListProps) {
  return (
    <>
      <div className={styles.list} tabIndex={0} role="group" aria-label={label}>
        <Fields className={styles.fields} of={fields} />
      </div>
      {total > fields.length && (
        <p className={styles.note}>
          {label === 'Entries' && 'The last '}
          {fields.length} of {grouped(total)} {label.toLowerCase()} are shown.
        </p>
      )}
    </>
  )
}
