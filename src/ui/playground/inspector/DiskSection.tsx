import { useCallback, useEffect, useRef, useState } from 'react'

import type { DiskDump, DiskRow } from '../../../runtime/cluster/cluster'
import { count } from '../../../core/explain/words'
import type { ServerId } from '../../../core/raft/index'
import type { ServerSlot } from '../../../core/world/world'
import panel from '../../parts/Panel.module.css'
import { Section, Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { problemText } from '../../parts/use-request'
import { sizeText } from '../../../runtime/recording/size-text'

const most = 6

/** The server's real database, while the present is shown. */
export function DiskSection({ slot }: { readonly slot: ServerSlot }) {
  const isPast = useFrameStore(useStores().debugStore, ({ moment }) => moment !== null)
  if (!isPast) return <Database slot={slot} />
  return (
    <Section title="Database">
      <p className={panel.note}>The database can only be read in the live run.</p>
    </Section>
  )
}

/** The worker's name and the current rows of its database. */
function Database({ slot }: { readonly slot: ServerSlot }) {
  const { id, disk, incarnation } = slot
  const { clusterStore } = useStores()
  const kind = useFrameStore(clusterStore, ({ storage }) =>
    storage === 'memory' ? 'memory' : 'IndexedDB',
  )
  const { dump, problem, readAgain } = useDisk(id, disk.serial)
  const started = incarnation === 1 ? 'once' : `${incarnation} times`
  return (
    <Section
      title="Database"
      note={
        <button type="button" className="link" onClick={readAgain}>
          Refresh
        </button>
      }
    >
      {dump !== null && <Rows rows={dump.rows} />}
      <Problem text={problem} />
      <p className={panel.real}>
        worker raft-server-{id}, started {started}
        <br />
        {kind} {dump === null ? '…' : summary(dump)}
      </p>
    </Section>
  )
}

function Rows({ rows }: { readonly rows: readonly DiskRow[] }) {
  const others = rows.filter(({ store }) => store !== 'segments')
  const segments = rows.filter(({ store }) => store === 'segments')
  const shown = [...others, ...segments.slice(-most)]
  const hidden = rows.length - shown.length
  return (
    <table className={panel.table}>
      <tbody>
        {shown.map(({ store, key, text, bytes, isIntact }) => (
          <tr key={`${store} ${key}`}>
            <td className={panel.number}>{nameOf(store, key)}</td>
            <td>{text}</td>
            <td className={panel.end}>{bytes} B</td>
            <td className={`${panel.end} ${isIntact ? '' : panel.damaged}`}>
              {isIntact ? 'ok' : 'damaged'}
            </td>
          </tr>
        ))}
        {hidden > 0 && (
          <tr>
            <td colSpan={4}>and {count(hidden, 'older record')}</td>
          </tr>
        )}
      </tbody>
    </table>
  )
}

function nameOf(store: DiskRow['store'], key: DiskRow['key']): string {
  if (store === 'segments') return `segment ${key}`
  return store === 'hardState' ? 'hard state' : 'snapshot'
}

function summary({ name, rows, bytes }: DiskDump): string {
  const damaged = rows.filter(({ isIntact }) => !isIntact).length
  const crc = damaged === 0 ? 'CRC ok' : `${count(damaged, 'record')} damaged`
  return `${name}: ${count(rows.length, 'record')}, ${sizeText(bytes)}, ${crc}`
}

/** A larger database is read only on request, because reading all of it takes a while. */
const maxRowsToFollow = 2000
const restMs = 1500

/**
 * A server's database as the browser has stored it. It is read again after writes, but at most every 1.5
 * seconds.
 */
function useDisk(id: ServerId, serial: number) {
  const { cluster } = useStores()
  const [dump, setDump] = useState<DiskDump | null>(null)
  const [problem, setProblem] = useState<string | null>(null)
  const readAt = useRef(0)

  const readAgain = useCallback(() => {
    readAt.current = performance.now()
    cluster.readDisk(id).then(
      (read) => {
        setDump(read)
        setProblem(null)
      },
      (error: unknown) => setProblem(problemText(error)),
    )
  }, [cluster, id])

  const isTooLong = (dump?.rows.length ?? 0) > maxRowsToFollow
  const wanted = isTooLong ? -1 : serial
  useEffect(() => {
    if (wanted < 0) return
    const wait = Math.max(0, readAt.current + restMs - performance.now())
    const timer = setTimeout(readAgain, readAt.current === 0 ? 0 : wait)
    return () => clearTimeout(timer)
  }, [readAgain, wanted])

  return { dump, problem, readAgain }
}
